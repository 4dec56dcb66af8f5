import { describe, expect, it, vi } from 'vitest';
import { classDocumentOf } from '../../../../../src/app/features/presenting/my-classes/stored-class.js';
import {
  deleteClass,
  duplicateClass,
  importClass,
  renameClass,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import type { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import {
  addItem,
  moveItem,
} from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import { deleteStop } from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import { contentOfItem } from '../../../../../src/formats/class-document.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import {
  editRun,
  installEditorStorage,
  openTab,
  reload,
  timesOf,
  typeAt,
  typedHeadlines,
} from './editor-tabs.js';

installEditorStorage();

const storedClasses = ({ library }: ClassEditor) =>
  library.list().map(({ stored }) => classDocumentOf(stored));
const LEADER = { lesson: 'leader' } as const;
const WRITE = { lesson: 'write' } as const;

describe('Two tabs', () => {
  it('keep each other’s text in one item, also through Undo and Redo', async () => {
    const [first, second] = [await editRun(), await openTab()];
    typeAt(first, 1, 'A');
    typeAt(second, 2, 'B');
    await first.step('undo');
    expect(typedHeadlines(first)).toEqual(['B']);
    await first.step('redo');
    expect([typedHeadlines(first), first.entries.length]).toEqual([['A', 'B'], 1]);
  });

  it('keep both versions of an item if they type into the same field', async () => {
    const [first, second] = [await editRun(), await openTab()];
    typeAt(first, 1, 'A');
    typeAt(second, 1, 'B');
    expect(second.state.notice).toBe('conflict');
    expect(
      second.entries.map(
        ({ item }) => contentOfItem(item).document?.runDescription?.stops?.[0]?.title,
      ),
    ).toEqual(['A', 'B']);
  });

  it('never move a text to another stop', async () => {
    const [first, second] = [await editRun(), await openTab()];
    const time = timesOf(first)[2];
    deleteStop(first, 1);
    typeAt(second, 2, 'B');
    const stops = second.entries.flatMap(
      ({ item }) => contentOfItem(item).document?.runDescription?.stops ?? [],
    );
    expect(stops.filter(({ title }) => title)).toMatchObject([{ at: time }]);
  });

  it('keep an item that one has edited when the other undoes its addition', async () => {
    const first = await editRun();
    typeAt(await openTab(), 1, 'B');
    await first.step('undo');
    expect([typedHeadlines(first), first.state.notice]).toEqual([['B'], 'conflict']);
  });

  it('keep one tab’s order when the other adds an item', async () => {
    const first = await openTab();
    for (const item of [LEADER, WRITE]) await addItem(first, item);
    const second = await openTab();
    await moveItem(first, first.class.order[1]!, 0);
    await addItem(second, { comparison: 'no-op' });
    expect(storedClasses(first)[0]?.items).toEqual([WRITE, LEADER, { comparison: 'no-op' }]);
  });

  it('bring a whole class back if one undoes an edit after the other has deleted it', async () => {
    const first = await openTab();
    for (const item of [LEADER, WRITE]) await addItem(first, item);
    await deleteClass(await openTab());
    await first.step('undo');
    expect(storedClasses(first)).toMatchObject([{ items: [LEADER] }]);
  });
});

it('restores a deleted class in another tab', async () => {
  const first = await editRun();
  const classes = storedClasses(first);
  await deleteClass(first);
  expect(first.state.notice).toBe('classDeleted');
  const second = await openTab();
  await second.addClass(second.library.listDeleted()[0]!);
  expect([storedClasses(second), second.library.listDeleted()]).toEqual([classes, []]);
});

it('keeps the ten classes that were deleted last', async () => {
  const editor = await openTab();
  const names = Array.from({ length: 12 }, (_, i) => `Week ${i}`);
  const clock = vi.spyOn(Date, 'now');
  for (const [i, name] of names.entries()) {
    clock.mockReturnValue(Date.UTC(2026, 0, 1 + i));
    await importClass(editor, { name, items: [LEADER] });
    await deleteClass(editor);
  }
  clock.mockRestore();
  expect(editor.library.listDeleted().map(({ stored }) => stored.name)).toEqual(
    names.slice(2).toReversed(),
  );
});

it('adds an opened class beside one of the same name, unless they are identical', async () => {
  const editor = await openTab();
  const versions = [LEADER, WRITE].map((item) => ({ name: 'Week 4', items: [item] }));
  const notices = [];
  for (const version of [...versions, versions[0]!]) {
    await importClass(editor, version);
    notices.push(editor.state.notice);
  }
  expect(notices).toEqual(['classAdded', 'namesakeAdded', 'classFound']);
  expect(storedClasses(editor)).toHaveLength(2);
  expect(classDocumentOf(editor.class)).toEqual(versions[0]);
});

it('undoes a stretch of typing as one change', async () => {
  const editor = await editRun();
  for (const text of ['Who?', 'Oops']) typeAt(editor, 1, text);
  await editor.step('undo');
  expect(typedHeadlines(editor)).toEqual(['Who?']);
});

it('undoes 20 changes after a reload', async () => {
  const editor = await openTab();
  for (let i = 0; i <= 20; i++) renameClass(editor, `Name ${i}`);
  const reloaded = await reload();
  for (let i = 0; i < 20; i++) await reloaded.step('undo');
  expect(reloaded.class.name).toBe('Name 0');
});

it('migrates the shared class and this tab’s class once, and leaves their keys', async () => {
  localStorage.setItem('raftarium.class', '["lesson/leader"]');
  const editor = await openTab(
    new MemoryStorage([['raftarium.draft.playlist', '["lesson/leader","lesson/write"]']]),
  );
  expect(storedClasses(editor)).toEqual([{ name: 'Class 1', items: [LEADER, WRITE] }]);
  await deleteClass(editor);
  expect(storedClasses(await reload())).toEqual([]);
  expect(localStorage.getItem('raftarium.class')).toBe('["lesson/leader"]');
});

/** Makes local storage refuse to grow. Returns a function that lifts the limit. */
function fillStorage(): () => void {
  const storage = localStorage as unknown as MemoryStorage;
  const { length } = String([...storage]);
  const spy = vi.spyOn(storage, 'setItem').mockImplementation((key, value) => {
    if (String([...new Map(storage).set(key, value)]).length > length) throw new Error('full');
    storage.set(key, value);
  });
  return () => spy.mockRestore();
}

describe('If storage is full', () => {
  it('history is dropped before work', async () => {
    const editor = await editRun();
    await duplicateClass(editor);
    await deleteClass(editor);
    fillStorage();
    typeAt(editor, 1, 'Who?');
    expect([typedHeadlines(await reload()), editor.library.listDeleted()]).toEqual([['Who?'], []]);
  });

  it('the notice after deleting offers only Undo, which works', async () => {
    const editor = await editRun();
    const classes = storedClasses(editor);
    fillStorage();
    await deleteClass(editor);
    expect([editor.state.notice, editor.library.listDeleted()]).toEqual([
      'classDeletedWithoutCopy',
      [],
    ]);
    await editor.step('undo');
    expect(storedClasses(editor)).toEqual(classes);
  });

  it('the tab keeps the work, and warns before closing until it has been stored', async () => {
    const tab = new EventTarget();
    for (const name of ['addEventListener', 'removeEventListener'] as const)
      vi.stubGlobal(name, tab[name].bind(tab));
    const closes = () => tab.dispatchEvent(new Event('beforeunload', { cancelable: true }));
    const editor = await editRun();
    const makeRoom = fillStorage();
    typeAt(editor, 1, 'A');
    expect([closes(), editor.library.listUnsaved().length]).toEqual([false, 1]);
    makeRoom();
    typeAt(await openTab(), 2, 'B');
    await addItem(editor, LEADER);
    expect([closes(), typedHeadlines(await openTab())]).toEqual([true, ['A', 'B']]);
  });
});
