import { expect, it } from 'vitest';
import {
  importClass,
  openClassEditor,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import {
  addCurrentRun,
  continueRun,
  continuedEntryOf,
  putRunBack,
  renameItem,
  addItem,
} from '../../../../../src/app/features/teacher-tools/class-editor/item-actions.js';
import {
  addStopAtPlayhead,
  deleteStop,
  findMissingOpening,
  restoreOpening,
  saveStop,
  startAtStop,
} from '../../../../../src/app/features/teacher-tools/class-editor/stop-actions.js';
import { ADDS_CURRENT_RUN } from '../../../../../src/app/features/presenting/class/editor-drafts.js';
import { withRestoredText } from '../../../../../src/app/features/teacher-tools/class-editor/stop-editing.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { findBuiltInItem, runItemOf } from '../../../../../src/formats/class-document.js';
import { enScenarios } from '../../../../../src/i18n/en/scenarios.js';
import {
  editRun,
  installEditorStorage,
  openTab,
  reload,
  shownStops,
  timesOf,
  typeAt,
  typedHeadlines,
} from './editor-tabs.js';
import { currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';

installEditorStorage();

it('ignores an empty title', async () => {
  const editor = await editRun();
  renameItem(editor, ' ');
  expect(editor.state.selected!.item).toHaveProperty('title', 'Example 1');
});

it('stays at the selected stop while the item is renamed', async () => {
  const editor = await editRun();
  await editor.show({ stop: 2 });
  renameItem(editor, 'Mine');
  expect(currentStop(editor.state.scratch!.store.getState())?.number).toBe(2);
});

it('keeps only the typed text after a reload', async () => {
  const editor = await editRun();
  typeAt(editor, 1, 'Who?');
  typeAt(editor, 1, '', 'why');
  typeAt(editor, 2, '');
  const [, first, second] = shownStops(await reload());
  expect([first?.title, first?.why, second?.title]).toEqual(['Who?', '', undefined]);
});

it('trims a run when its first stops are deleted, but keeps the last one', async () => {
  const editor = await editRun();
  const times = timesOf(editor);
  for (const _ of times) deleteStop(editor, 0);
  expect([editor.state.notice, timesOf(await openTab())]).toEqual(['lastStop', times.slice(-1)]);
});

it('copies a built-in scenario, whose text can be restored after a reload', async () => {
  const editor = await openTab();
  await addItem(editor, { scenario: 'replication' });
  const original = shownStops(editor)[1]?.title;
  typeAt(editor, 1, 'Wer?');
  const reloaded = await openTab();
  saveStop(reloaded, withRestoredText(shownStops(reloaded)[1]!));
  expect(shownStops(reloaded)[1]?.title).toEqual(original);
  await reloaded.step('undo');
  expect(shownStops(reloaded)[1]?.title).toBe('Wer?');
});

it('saves stops that are added before the start and after the end', async () => {
  const editor = await openTab();
  await addItem(editor, { scenario: 'replication' });
  const { length } = shownStops(editor);
  for (const ms of [-20.5, 1000]) {
    editor.state.scratch?.seekBy(ms);
    addStopAtPlayhead(editor);
  }
  expect(shownStops(editor)).toHaveLength(length + 2);
  expect(timesOf(await openTab())).toEqual(timesOf(editor));
});

it('keeps the text before the change when a continued run is put back', async () => {
  const editor = await editRun();
  typeAt(editor, -1, 'After');
  typeAt(editor, 2, 'Before');
  await continueRun(editor);
  editor.page.dispatch({ do: 'kill', node: 'S2' });
  await putRunBack(editor, continuedEntryOf(editor)!);
  expect(
    shownStops(editor)
      .map(({ title }) => title)
      .filter(Boolean),
  ).toEqual(['Before']);
  expect(shownStops(editor).length).toBeGreaterThan(3);
  expect(editor.state.notice).toEqual({ replacedStops: 1 });
  const reloaded = await reload();
  await reloaded.step('undo');
  expect(typedHeadlines(reloaded)).toEqual(['Before', 'After']);
});

it('adds the current run once when Share asks for it', async () => {
  const editor = await openTab();
  editor.page.drafts.write(ADDS_CURRENT_RUN, '');
  await openClassEditor(editor);
  await openClassEditor(editor);
  expect(editor.entries).toHaveLength(1);
});

it('starts a run at a stop, and brings all earlier stops back with one Undo', async () => {
  const editor = await editRun();
  const times = timesOf(editor);
  startAtStop(editor, 3);
  expect(timesOf(await openTab())).toEqual(times.slice(2));
  expect(shownStops(await openTab())[0]?.place).toBe('start');
  await editor.step('undo');
  expect(timesOf(await openTab())).toEqual(times);
});

it.each(['lesson/leader', 'comparison/pre-vote', 'scenario/replication'])(
  'renames %s',
  async (name) => {
    const editor = await openTab();
    await addItem(editor, findBuiltInItem(name)!);
    const item = editor.state.selected!.item;
    renameItem(editor, 'A/B, 甲');
    expect((await openTab()).state.selected?.item).toEqual({ ...item, title: 'A/B, 甲' });
  },
);

it('numbers new runs by their place in the class', async () => {
  const editor = await openTab();
  editor.page.seekBy(500);
  await addCurrentRun(editor);
  await addCurrentRun(editor);
  expect(editor.entries.map((entry) => entry.item.title)).toEqual(['Example 1', 'Example 2']);
});

it('keeps the opening sentence of a copied scenario', async () => {
  const editor = await openTab();
  await addItem(editor, { scenario: 'replication' });
  renameItem(editor, 'Mine');
  typeAt(editor, 1, 'Wer?');
  expect((await openTab()).state.scratch?.store.getState().runDescription).toMatchObject({
    title: 'Mine',
    headline: { en: enScenarios.descriptions.replication.about },
  });
});

it('starts a continued run after the previous item, and can bring the opening back', async () => {
  const editor = await editRun();
  editor.page.seekBy(1000);
  editor.page.dispatch({ do: 'restart', node: 'S1' });
  await addCurrentRun(editor);
  expect([shownStops(editor)[0]?.place, timesOf(editor)[1]]).toEqual(['start', 1500]);
  expect(editor.state.notice).toBe('openingLeftOut');
  typeAt(editor, 1, 'Mine');
  await restoreOpening(editor);
  const reloaded = await reload();
  expect(timesOf(reloaded)).toEqual(expect.arrayContaining([0, 500, 1500]));
  expect(shownStops(reloaded).filter(({ title }) => title)).toMatchObject([{ at: 1500 }]);
});

it('starts a run that departs from the previous item just before its fault', async () => {
  const editor = await editRun();
  editor.page.seekBy(-100);
  editor.page.dispatch({ do: 'kill', node: 'S2' });
  await addCurrentRun(editor);
  expect(timesOf(editor).slice(0, 2)).toEqual([345, 400]);
});

it(
  'never includes an abandoned cluster, even with the opening brought back',
  { tags: 'slow' },
  async () => {
    const editor = await editRun();
    editor.page.dispatch({ do: 'cluster', nodes: 5, preset: 'figure-2' });
    editor.page.seekBy(500);
    editor.page.dispatch({ do: 'kill', node: 'S2' });
    await addCurrentRun(editor);
    expect(timesOf(editor)[0]).toBeGreaterThan(500);
    await restoreOpening(editor);
    expect(timesOf(await reload())[0]).toBe(500);
    expect(findMissingOpening(editor.state.scratch!)).toBeNull();
  },
);

it('keeps the opening if a note was typed there', async () => {
  const editor = await editRun();
  editor.page.seekBy(-100);
  editor.page.dispatch({ do: 'kill', node: 'S2' });
  editor.page.seekEvent(1);
  await addCurrentRun(editor, 'Look here');
  expect([timesOf(editor)[0], editor.state.notice]).toEqual([0, null]);
});

it('keeps a title page that differs from the item’s title when a stop is edited', async () => {
  const editor = await editRun();
  await addItem(editor, { ...editor.state.selected!.item, title: 'Corrected' });
  typeAt(editor, 1, 'Who?');
  expect((await reload()).state.scratch?.store.getState().runDescription).toMatchObject({
    title: 'Corrected',
    headline: 'Example 1',
  });
});

it('presents a run at the default speed if it was prepared faster', async () => {
  const editor = await openTab();
  const { speed } = editor.page.store.getState();
  editor.page.setSpeed(2);
  await addCurrentRun(editor);
  expect(editor.state.scratch?.store.getState().speed).toBe(speed);
});

it.each([0, 7, 30])(
  'keeps the note on event %i of a pasted run when the item is renamed',
  async (events) => {
    const editor = await openTab();
    editor.page.seekBy(1500);
    editor.page.seekEvent(events);
    await addItem(
      editor,
      runItemOf('Pasted', { ...toRunDocument(editor.page), says: 'Ask the room' }),
    );
    renameItem(editor, 'Renamed');
    const { watch, outline } = (await reload()).state.scratch!.store.getState().runDescription!;
    expect([watch, ...outline!.stops.map(({ why }) => why)].filter(Boolean)).toEqual([
      'Ask the room',
    ]);
  },
);

it('gives the note that was typed in Share to the stop at its moment', async () => {
  const editor = await openTab();
  editor.page.seekBy(1000);
  await addCurrentRun(editor, 'Look here');
  const { events } = editor.page.playhead().moment.world;
  expect(shownStops(editor).filter(({ why }) => why)).toMatchObject([{ events, why: 'Look here' }]);
});

it('redoes several changes in their original order', async () => {
  const editor = await editRun();
  typeAt(editor, 1, 'A');
  typeAt(editor, 2, 'B');
  for (const direction of ['undo', 'undo', 'redo'] as const) await editor.step(direction);
  expect(typedHeadlines(editor)).toEqual(['A']);
  await editor.step('redo');
  expect(typedHeadlines(editor)).toEqual(['A', 'B']);
});

it('adds no item to a class that is at the limit, and says why', { tags: 'slow' }, async () => {
  const editor = await editRun();
  const item = { lesson: 'leader' } as const;
  await importClass(editor, { name: 'Long', items: Array.from({ length: 999 }, () => item) });
  await addItem(editor, item);
  expect(editor.page.store.getState().problems).toEqual([]);
  await addItem(editor, item);
  expect(editor.entries).toHaveLength(1000);
  expect(editor.page.store.getState().problems).toMatchObject([{ kind: 'too-many', most: 1000 }]);
});
