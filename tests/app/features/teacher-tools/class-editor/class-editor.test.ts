import { beforeEach, expect, it, vi } from 'vitest';
import { ClassEditor } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
import { editableStopsOf } from '../../../../../src/app/features/teacher-tools/class-editor/open-entry.js';
import {
  addCurrentRun,
  addStopAtPlayhead,
  continuedEntryOf,
  continueRun,
  deleteStop,
  putRunBack,
  renameItem,
  restoreText,
  saveStop,
  openClassEditor,
  startAtStop,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { itemOfEntry } from '../../../../../src/app/features/teacher-tools/class-editor/class-storage.js';
import {
  redoAddition,
  undoClassChange,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-undo.js';
import { withTypedText } from '../../../../../src/app/features/teacher-tools/class-editor/stop-editing.js';
import { ADDS_CURRENT_RUN } from '../../../../../src/app/features/presenting/class/editor-drafts.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { enScenarios } from '../../../../../src/i18n/en/scenarios.js';
import { loadLanguage } from '../../../../../src/i18n/languages.js';
import type { StoryStop } from '../../../../../src/teaching/scenarios/story-items.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

beforeEach(async () => {
  vi.stubGlobal('localStorage', new MemoryStorage());
  await loadLanguage('en');
});

async function openTab(): Promise<ClassEditor> {
  const editor = new ClassEditor(createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences));
  await editor.load();
  return editor;
}

async function editRun(): Promise<ClassEditor> {
  const editor = await openTab();
  editor.page.seekBy(500);
  editor.page.dispatch({ do: 'kill', node: 'S1' });
  await addCurrentRun(editor);
  return editor;
}

const stopsOf = (editor: ClassEditor): readonly StoryStop[] =>
  editableStopsOf(editor.state.scratch!.store.getState());
const timesOf = (editor: ClassEditor): readonly number[] => stopsOf(editor).map(({ at }) => at);
const type = (
  editor: ClassEditor,
  index: number,
  text: string,
  field: 'title' | 'why' = 'title',
): boolean => saveStop(editor, withTypedText(stopsOf(editor).at(index)!, field, text));

it('names a new run after its actions, and ignores an empty title', async () => {
  const editor = await editRun();
  renameItem(editor, ' ');
  expect(itemOfEntry(editor.state.selected!)).toHaveProperty(
    'title',
    expect.stringContaining('S1'),
  );
});

it.each([false, true])(
  'keeps only the typed text after a reload (link updated: %s)',
  async (isPacked) => {
    const editor = await editRun();
    type(editor, 1, 'Who?');
    type(editor, 1, '', 'why');
    type(editor, 2, '');
    if (isPacked) await editor.pack();
    expect(editor.state.selected?.file === undefined).toBe(isPacked);
    const [, first, second] = stopsOf(await openTab());
    expect([first?.title, first?.why, second?.title]).toEqual(['Who?', '', undefined]);
  },
);

it('keeps text from another tab when this tab adds an item', async () => {
  const editor = await editRun();
  type(await openTab(), 1, 'Who?');
  await editor.add(['lesson/leader']);
  expect(stopsOf(await openTab())[1]?.title).toBe('Who?');
});

it('undoes the removal of an item and of a stop, and keeps text typed in between', async () => {
  const editor = await editRun();
  const times = timesOf(editor);
  deleteStop(editor, 1);
  type(editor, 1, 'Later');
  await editor.remove(editor.state.selected!);
  await undoClassChange(editor);
  await undoClassChange(editor);
  expect([timesOf(editor), stopsOf(editor)[2]?.title]).toEqual([times, 'Later']);
});

it('trims a run when its first stops are deleted, but keeps the last one', async () => {
  const editor = await editRun();
  const times = timesOf(editor);
  for (const _ of times) deleteStop(editor, 0);
  expect([editor.state.notice, timesOf(await openTab())]).toEqual(['lastStop', times.slice(-1)]);
});

it('copies a built-in scenario, whose text can be restored after a reload', async () => {
  const editor = await openTab();
  await editor.add(['scenario/replication']);
  const original = stopsOf(editor)[1]?.title;
  type(editor, 1, 'Wer?');
  await editor.pack();
  const reloaded = await openTab();
  restoreText(reloaded, stopsOf(reloaded)[1]!);
  expect(stopsOf(reloaded)[1]?.title).toEqual(original);
  await undoClassChange(reloaded);
  expect(stopsOf(reloaded)[1]?.title).toBe('Wer?');
});

it('saves stops that are added before the start and after the end', async () => {
  const editor = await openTab();
  await editor.add(['scenario/replication']);
  const { length } = stopsOf(editor);
  for (const ms of [-20.5, 1000]) {
    editor.state.scratch?.seekBy(ms);
    addStopAtPlayhead(editor);
  }
  expect(stopsOf(editor)).toHaveLength(length + 2);
  expect(timesOf(await openTab())).toEqual(timesOf(editor));
});

it('keeps the text before the change when a continued run is put back', async () => {
  const editor = await editRun();
  type(editor, -1, 'After');
  type(editor, 2, 'Before');
  await continueRun(editor);
  editor.page.dispatch({ do: 'kill', node: 'S2' });
  await putRunBack(editor, continuedEntryOf(editor.page, editor.state.entries)!);
  expect(
    stopsOf(editor)
      .map(({ title }) => title)
      .filter(Boolean),
  ).toEqual(['Before']);
  expect(stopsOf(editor).length).toBeGreaterThan(3);
  await undoClassChange(editor);
  expect(stopsOf(editor).at(-1)?.title).toBe('After');
});

it('keeps a run whose text is too long for a link', async () => {
  const editor = await editRun();
  for (let i = 0; i < 16; i++) {
    const why = String.fromCodePoint(
      ...Array.from({ length: 300 }, (_, j) => 0x4e00 + ((i * 300 + j) ** 2 % 20_011)),
    );
    saveStop(editor, {
      kind: 'stop',
      place: 'between',
      number: 0,
      at: i + 1,
      explains: 'event',
      why,
    });
  }
  expect(await editor.pack()).toBe(false);
  expect(timesOf(await openTab())).toEqual(timesOf(editor));
});

it('takes over the class that an earlier release kept in this tab, once', async () => {
  const editor = await openTab();
  const names = () => editor.state.entries.map(({ name }) => name);
  await editor.add(['lesson/leader']);
  const ofTab = ['lesson/leader', 'lesson/write'];
  editor.page.drafts.write({ name: 'playlist', validate: () => ofTab }, ofTab);
  await editor.load();
  expect(names()).toEqual(ofTab);
  await editor.remove(editor.state.entries[1]!);
  await editor.load();
  expect(names()).toEqual(['lesson/leader']);
});

it('adds the current run once when Share asks for it', async () => {
  const editor = await openTab();
  editor.page.drafts.write(ADDS_CURRENT_RUN, true);
  await openClassEditor(editor);
  await openClassEditor(editor);
  expect(editor.state.entries).toHaveLength(1);
});

it('starts a run at a stop, and brings all earlier stops back with one Undo', async () => {
  const editor = await editRun();
  const times = timesOf(editor);
  startAtStop(editor, 3);
  expect(timesOf(await openTab())).toEqual(times.slice(2));
  expect(stopsOf(await openTab())[0]?.place).toBe('start');
  await undoClassChange(editor);
  expect(timesOf(await openTab())).toEqual(times);
});

it('undoes and redoes an added item, but keeps it once it is edited', async () => {
  const editor = await editRun();
  await undoClassChange(editor);
  expect(editor.state.entries).toEqual([]);
  await redoAddition(editor);
  type(editor, 1, 'Who?');
  await undoClassChange(editor);
  expect([editor.state.notice, stopsOf(editor)[1]?.title]).toEqual(['editsKept', 'Who?']);
});

it('adds a stop without an explanation, and undoes that unless it has typed text', async () => {
  const editor = await editRun();
  const times = timesOf(editor);
  editor.state.scratch?.seekBy(5);
  addStopAtPlayhead(editor);
  await undoClassChange(editor);
  expect(timesOf(editor)).toEqual(times);
  await redoAddition(editor);
  type(editor, 1, 'Who?');
  await undoClassChange(editor);
  expect(stopsOf(editor)[1]).toMatchObject({ title: 'Who?', why: '' });
});

it.each(['lesson/leader', 'comparison/pre-vote'])('renames %s', async (name) => {
  const editor = await openTab();
  await editor.add([name]);
  const item = itemOfEntry(editor.state.selected!);
  renameItem(editor, 'A/B, 甲');
  expect(itemOfEntry((await openTab()).state.selected!)).toEqual({ ...item, title: 'A/B, 甲' });
});

it('names runs after their outcome, and numbers equal titles', async () => {
  const editor = await openTab();
  editor.page.seekBy(500);
  await addCurrentRun(editor);
  await addCurrentRun(editor);
  expect(editor.state.entries.map((entry) => itemOfEntry(entry).title)).toEqual([
    'Election',
    'Election (2)',
  ]);
});

it('keeps the opening sentence of a copied scenario', async () => {
  const editor = await openTab();
  await editor.add(['scenario/replication']);
  renameItem(editor, 'Mine');
  await editor.pack();
  expect((await openTab()).state.scratch?.store.getState().runDescription).toMatchObject({
    title: 'Mine',
    headline: { en: enScenarios.descriptions.replication.about },
  });
});

it('starts a continued run after the previous item, unless that is undone', async () => {
  const editor = await editRun();
  editor.page.seekBy(1000);
  editor.page.dispatch({ do: 'restart', node: 'S1' });
  await addCurrentRun(editor);
  expect([stopsOf(editor)[0]?.place, timesOf(editor)[1]]).toEqual(['start', 1500]);
  await undoClassChange(editor);
  expect(timesOf(editor)).toEqual(expect.arrayContaining([0, 500, 1500]));
});

it('adds all stops of a run that departs from the previous item', async () => {
  const editor = await editRun();
  editor.page.seekBy(-100);
  editor.page.dispatch({ do: 'kill', node: 'S2' });
  await addCurrentRun(editor);
  expect(timesOf(editor)[0]).toBe(0);
});

it('presents a run at the default speed if it was prepared faster', async () => {
  const editor = await openTab();
  const { speed } = editor.page.store.getState();
  editor.page.setSpeed(2);
  await addCurrentRun(editor);
  expect(editor.state.scratch?.store.getState().speed).toBe(speed);
});
