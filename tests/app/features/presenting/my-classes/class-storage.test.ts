import { describe, expect, it } from 'vitest';
import {
  loadChangeTime,
  loadClassIds,
  loadDeletedClasses,
  loadStoredClass,
  saveDeletedClass,
  saveStoredClass,
} from '../../../../../src/app/features/presenting/my-classes/class-storage.js';
import {
  LEADER,
  classOf,
  installStorage,
  refuseWrites,
  setTime,
  store,
} from './example-classes.js';

installStorage();

describe('A stored class', () => {
  it('has a key of its own', () => {
    saveStoredClass('1', classOf('a'));
    expect(JSON.parse(localStorage.getItem('raftarium.classes.1')!)).toEqual(classOf('a'));
  });

  it('is no longer listed after it has been deleted', () => {
    for (const id of ['3', '2', '1']) saveStoredClass(id, classOf('a'));
    saveStoredClass('2', null);
    expect(loadClassIds()).toEqual(['1', '3']);
  });

  it.each([{ name: 1 }, { order: [1] }, { items: [] }, { items: null }])(
    'does not open if it has %j',
    (damage) => {
      store('raftarium.classes.1', { ...classOf('a'), ...damage });
      expect(loadStoredClass('1')).toBeNull();
    },
  );

  it.each([[null], ['run'], [{ lesson: 'unknown' }], [{ run: {} }], [{ title: 1, run: {} }]])(
    'opens without the damaged item %j',
    (item) => {
      const { items } = classOf('a');
      store('raftarium.classes.1', { ...classOf('ab'), items: { ...items, b: item } });
      expect(loadStoredClass('1')).toEqual(classOf('a'));
    },
  );

  it('opens without a check of its runs', () => {
    const stored = { ...classOf('ab'), items: { a: LEADER, b: { title: '', run: 'damaged' } } };
    store('raftarium.classes.1', stored);
    expect(loadStoredClass('1')).toEqual(stored);
  });
});

describe('The time of a change', () => {
  it('is null for a class as it was added, and then that of its last change', () => {
    const times = [100, 200, 300].map((time) => {
      setTime(time);
      saveStoredClass('1', classOf('a', `Name at ${time}`));
      return loadChangeTime('1');
    });
    expect(times).toEqual([null, 200, 300]);
  });

  it('is null if it is damaged', () => {
    store('raftarium.classes.1', { ...classOf('a'), changedAt: 'today' });
    expect(loadChangeTime('1')).toBeNull();
  });

  it('is not part of the class, so that versions can be compared', () => {
    store('raftarium.classes.1', { ...classOf('a'), changedAt: 200 });
    expect([loadStoredClass('1'), loadChangeTime('1')]).toEqual([classOf('a'), 200]);
  });
});

describe('The deleted classes', () => {
  it('are stored as history, with the time in the key', () => {
    setTime(100);
    const deleted = { id: '1', stored: classOf('a') };
    saveDeletedClass(deleted);
    expect(JSON.parse(localStorage.getItem('raftarium.history.100.1')!)).toEqual(deleted);
  });

  it.each([
    ['are listed newest first', 'b a c', 'c a b'],
    ['include a class only once', 'a b a', 'a b'],
    ['tell apart IDs with the same end', '10 0', '0 10'],
    ['are at most ten', 'a b c d e f g h i j k', 'k j i h g f e d c b'],
  ])('%s', (_, deleted, listed) => {
    for (const [i, id] of deleted.split(' ').entries()) {
      setTime(100 + i);
      saveDeletedClass({ id, stored: classOf('a') });
    }
    expect(loadDeletedClasses().map(({ id }) => id)).toEqual(listed.split(' '));
  });

  it('all stay if storage refuses another', () => {
    for (const id of 'abcdefghij') saveDeletedClass({ id, stored: classOf('a') });
    const before = loadDeletedClasses();
    setTime(1);
    refuseWrites('raftarium.history.1.');
    for (const id of 'ak') saveDeletedClass({ id, stored: classOf('b') });
    expect(loadDeletedClasses()).toEqual(before);
  });

  it('leave out a damaged entry', () => {
    store('raftarium.history.100.1', { id: '1', stored: 'damaged' });
    expect(loadDeletedClasses()).toEqual([]);
  });
});
