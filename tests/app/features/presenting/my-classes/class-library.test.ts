import { describe, expect, it, vi } from 'vitest';
import {
  classLibraryOf,
  type ClassLibrary,
} from '../../../../../src/app/features/presenting/my-classes/class-library.js';
import type { StoredClass } from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import { createDrafts } from '../../../../../src/app/store/state/drafts.js';
import type { Raftarium } from '../../../../../src/app/store/store.js';
import { classOf, installStorage, openLibrary, refuseWrites } from './example-classes.js';

installStorage();

const save = (library: ClassLibrary, id: string, after: StoredClass | null) =>
  library.apply(id, { before: library.read(id), after });
const idsOf = (classes: readonly { id: string }[]) => classes.map(({ id }) => id);

const newPage = () => ({ drafts: createDrafts(() => false) }) as Raftarium;

/** Opens a tab, and saves a class with one item under each ID. */
function libraryWith(...ids: string[]): ClassLibrary {
  const library = openLibrary();
  for (const id of ids) save(library, id, classOf('a'));
  return library;
}

describe('A change', () => {
  it('is merged with that of another tab, and returns the versions in storage', () => {
    const library = libraryWith('1');
    save(openLibrary(), '1', classOf('ab'));
    expect(library.apply('1', { before: classOf('a'), after: classOf('xa') })).toEqual({
      before: classOf('ab'),
      after: classOf('xab'),
      hasConflict: false,
    });
    expect(openLibrary().list()).toEqual([{ id: '1', stored: classOf('xab') }]);
  });

  it('brings back the last version of a class that another tab has deleted', () => {
    const [library, other] = [libraryWith('1', '2'), openLibrary()];
    save(other, '1', classOf('ab'));
    for (const id of ['1', '2']) save(other, id, null);
    expect(library.apply('1', { before: classOf('a'), after: classOf('xa') })).toEqual({
      before: null,
      after: classOf('xab'),
      hasConflict: false,
    });
  });

  it('is kept as a conflict if its class has been deleted without a copy', () => {
    expect(openLibrary().apply('1', { before: classOf('a'), after: classOf('xa') })).toEqual({
      before: null,
      after: classOf('xa'),
      hasConflict: true,
    });
  });

  it.each([
    ['adds', null, classOf('x')],
    ['deletes', classOf('x'), null],
  ])('that %s a class ignores its deleted version', (_, before, after) => {
    const library = libraryWith('1');
    save(library, '1', null);
    expect(library.apply('1', { before, after })).toEqual({
      before: null,
      after,
      hasConflict: false,
    });
  });
});

describe('A deleted class', () => {
  it('is listed until it has been restored', () => {
    const library = libraryWith('1');
    save(library, '1', null);
    expect([library.list(), library.listDeleted()]).toEqual([
      [],
      [{ id: '1', stored: classOf('a') }],
    ]);
    save(library, '1', classOf('a'));
    expect(library.listDeleted()).toEqual([]);
  });

  it('is not kept if it was empty, even if it once had items', () => {
    const library = libraryWith('1');
    for (const after of [classOf(''), null]) save(library, '1', after);
    expect(library.listDeleted()).toEqual([]);
  });
});

describe('The current class', () => {
  it('is the newest if none has been chosen', () => {
    expect(openLibrary().current()).toBeUndefined();
    expect(libraryWith('2', '3', '1').current()).toEqual({ id: '3', stored: classOf('a') });
  });

  it('is the newest if the chosen one has been deleted', () => {
    const library = libraryWith('1', '2');
    library.setCurrent('1');
    save(library, '1', null);
    expect(library.current()?.id).toBe('2');
  });

  it('is stored for this tab and for new tabs', () => {
    openLibrary().setCurrent('1');
    expect(sessionStorage.getItem('raftarium.draft.class.current')).toBe('"1"');
    expect(localStorage.getItem('raftarium.last-class')).toBe('"1"');
  });

  it('differs between tabs, and a new tab takes the one that a tab switched to last', () => {
    const [first, second] = [libraryWith('1', '2', '3'), openLibrary()];
    first.setCurrent('1');
    second.setCurrent('2');
    first.setCurrent('1');
    expect([first, second, openLibrary()].map((tab) => tab.current()?.id)).toEqual(['1', '2', '2']);
  });
});

describe('A change that storage refuses', () => {
  it('is seen only in its own tab', () => {
    const library = libraryWith('2');
    refuseWrites();
    save(library, '1', classOf('b'));
    expect(library.listUnsaved()).toEqual([{ id: '1', stored: classOf('b') }]);
    expect([library, openLibrary()].map((tab) => idsOf(tab.list()))).toEqual([['1', '2'], ['2']]);
  });

  it('is merged with each later change of another tab', () => {
    const library = libraryWith('1');
    const makeRoom = refuseWrites();
    save(library, '1', classOf('xa'));
    makeRoom();
    save(openLibrary(), '1', classOf('ab'));
    expect(library.read('1')).toEqual(classOf('xab'));
    save(openLibrary(), '1', classOf('a'));
    expect(library.read('1')).toEqual(classOf('xa'));
  });

  it('is saved with the next change of any class', () => {
    const library = libraryWith('1', '2');
    const makeRoom = refuseWrites();
    save(library, '1', classOf('b'));
    makeRoom();
    save(library, '2', null);
    expect([library.listUnsaved(), openLibrary().read('1')]).toEqual([[], classOf('b')]);
  });

  it('makes the tab ask before it closes, until the change has been saved', () => {
    const tab = new EventTarget();
    for (const name of ['addEventListener', 'removeEventListener'] as const)
      vi.stubGlobal(name, tab[name].bind(tab));
    const closes = () => tab.dispatchEvent(new Event('beforeunload', { cancelable: true }));
    const makeRoom = refuseWrites();
    const library = libraryWith('1');
    expect(closes()).toBe(false);
    makeRoom();
    save(library, '1', classOf('b'));
    expect(closes()).toBe(true);
  });

  it('is seen by all features of its page', () => {
    const page = newPage();
    refuseWrites();
    save(classLibraryOf(page), '1', classOf('a'));
    expect([page, newPage()].map((one) => idsOf(classLibraryOf(one).list()))).toEqual([['1'], []]);
  });
});
