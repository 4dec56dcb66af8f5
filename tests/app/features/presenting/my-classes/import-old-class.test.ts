import { describe, expect, it } from 'vitest';
import { ClassLibrary } from '../../../../../src/app/features/presenting/my-classes/class-library.js';
import { importOldClass } from '../../../../../src/app/features/presenting/my-classes/import-old-class.js';
import { classDocumentOf } from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import { createDrafts } from '../../../../../src/app/store/state/drafts.js';
import { LEADER, WRITE, installStorage, refuseWrites, store } from './example-classes.js';

installStorage();

const newLibrary = () => new ClassLibrary(createDrafts(() => false));
const storedClasses = () =>
  newLibrary()
    .list()
    .map(({ stored }) => classDocumentOf(stored));
const migrate = () => importOldClass(newLibrary(), 'First');

function deleteClasses(): void {
  const library = newLibrary();
  for (const { id, stored } of library.list()) library.apply(id, { before: stored, after: null });
}

/** Returns an entry of `raftarium.class-edits` for the item `lesson/leader`. */
const editWith = (fields: object) => ({
  name: 'lesson/leader',
  file: JSON.stringify({ raftarium: 11, seed: 7, agenda: [], ...fields }),
});

describe('The migration', () => {
  it('adds nothing if there is no class', async () => {
    store('raftarium.class', 'damaged');
    await migrate();
    expect([localStorage.length, sessionStorage.length]).toEqual([1, 0]);
  });

  it('gives the class and its items the same IDs in every tab and release', async () => {
    store('raftarium.class', ['lesson/leader', 'lesson/leader', 'lesson/write/A-long-title']);
    await migrate();
    expect(newLibrary().read('0')?.order).toEqual([
      'local 0 lesson/leader',
      'local 1 lesson/leader',
      'local 2 n/write/A-long-title',
    ]);
  });

  it('appends the items that only this tab has', async () => {
    store('raftarium.class', ['lesson/leader']);
    store('raftarium.draft.playlist', ['lesson/write', 'lesson/leader'], sessionStorage);
    await migrate();
    expect(storedClasses()).toEqual([{ name: 'First', items: [LEADER, WRITE] }]);
  });

  it('leaves out damaged items', async () => {
    store('raftarium.class', [1, 'lesson/unknown', 'lesson/write']);
    await migrate();
    expect(JSON.parse(localStorage.getItem('raftarium.classes.0')!).order).toEqual([
      'local 2 lesson/write',
    ]);
  });

  it.each([
    ['localStorage', 'raftarium.class'],
    ['sessionStorage', 'raftarium.draft.playlist'],
  ] as const)('happens once for %s, and leaves %s as it is', async (area, key) => {
    store(key, ['lesson/leader'], globalThis[area]);
    await migrate();
    deleteClasses();
    await migrate();
    expect(storedClasses()).toEqual([]);
    expect(globalThis[area].getItem(key)).toBe('["lesson/leader"]');
    expect(globalThis[area].getItem('raftarium.class-migrated')).toBe('true');
  });

  it('is repeated if storage has refused the class', async () => {
    store('raftarium.class', ['lesson/leader']);
    const makeRoom = refuseWrites();
    await migrate();
    makeRoom();
    await migrate();
    expect(storedClasses()).toEqual([{ name: 'First', items: [LEADER] }]);
  });

  it('keeps later edits when it is repeated', async () => {
    const id = 'local 0 lesson/leader';
    store('raftarium.class', ['lesson/leader']);
    store('raftarium.classes.0', { name: 'Renamed', order: [id], items: { [id]: WRITE } });
    await migrate();
    expect(storedClasses()).toEqual([{ name: 'Renamed', items: [WRITE] }]);
  });

  it.each([
    ['the edited run', editWith({ title: 'Edited' }), { title: 'Edited', run: { seed: 7 } }],
    [
      'the English title of an edit',
      editWith({ title: { zh: '选举', en: 'Votes' } }),
      { title: 'Votes' },
    ],
    ['an edit without a title', editWith({}), { title: '', run: { seed: 7 } }],
    ['the item if the edit is of another item', { ...editWith({}), name: 'lesson/write' }, LEADER],
    ['the item if the edit has no file', { name: 'lesson/leader' }, LEADER],
    ['the item if the file is damaged', { name: 'lesson/leader', file: '{' }, LEADER],
    ['the item if the edit is null', null, LEADER],
  ])('takes %s', async (_, edit, item) => {
    store('raftarium.class', ['lesson/leader']);
    store('raftarium.class-edits', [edit]);
    await migrate();
    expect(storedClasses()).toMatchObject([{ items: [item] }]);
  });
});
