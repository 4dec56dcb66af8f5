import { beforeEach, expect, it, vi } from 'vitest';
import { ClassPlan } from '../../../../../src/app/features/teacher-tools/class-editor/class-editor.js';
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
  openPlan,
  startAtStop,
} from '../../../../../src/app/features/teacher-tools/class-editor/class-actions.js';
import { itemOfEntry } from '../../../../../src/app/features/teacher-tools/class-editor/class-storage.js';
import {
  redoAddition,
  undoPlanChange,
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

async function openTab(): Promise<ClassPlan> {
  const plan = new ClassPlan(createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences));
  await plan.load();
  return plan;
}

async function planRun(): Promise<ClassPlan> {
  const plan = await openTab();
  plan.page.seekBy(500);
  plan.page.dispatch({ do: 'kill', node: 'S1' });
  await addCurrentRun(plan);
  return plan;
}

const stopsOf = (plan: ClassPlan): readonly StoryStop[] =>
  editableStopsOf(plan.state.scratch!.store.getState());
const timesOf = (plan: ClassPlan): readonly number[] => stopsOf(plan).map(({ at }) => at);
const type = (
  plan: ClassPlan,
  index: number,
  text: string,
  field: 'title' | 'why' = 'title',
): boolean => saveStop(plan, withTypedText(stopsOf(plan).at(index)!, field, text));

it('names a new run after its actions, and ignores an empty title', async () => {
  const plan = await planRun();
  renameItem(plan, ' ');
  expect(itemOfEntry(plan.state.selected!)).toHaveProperty('title', expect.stringContaining('S1'));
});

it.each([false, true])(
  'keeps only the typed text after a reload (link updated: %s)',
  async (isPacked) => {
    const plan = await planRun();
    type(plan, 1, 'Who?');
    type(plan, 1, '', 'why');
    type(plan, 2, '');
    if (isPacked) await plan.pack();
    expect(plan.state.selected?.file === undefined).toBe(isPacked);
    const [, first, second] = stopsOf(await openTab());
    expect([first?.title, first?.why, second?.title]).toEqual(['Who?', '', undefined]);
  },
);

it('keeps text from another tab when this tab adds an item', async () => {
  const plan = await planRun();
  type(await openTab(), 1, 'Who?');
  await plan.add(['lesson/leader']);
  expect(stopsOf(await openTab())[1]?.title).toBe('Who?');
});

it('undoes the removal of an item and of a stop, and keeps text typed in between', async () => {
  const plan = await planRun();
  const times = timesOf(plan);
  deleteStop(plan, 1);
  type(plan, 1, 'Later');
  await plan.remove(plan.state.selected!);
  await undoPlanChange(plan);
  await undoPlanChange(plan);
  expect([timesOf(plan), stopsOf(plan)[2]?.title]).toEqual([times, 'Later']);
});

it('trims a run when its first stops are deleted, but keeps the last one', async () => {
  const plan = await planRun();
  const times = timesOf(plan);
  for (const _ of times) deleteStop(plan, 0);
  expect([plan.state.notice, timesOf(await openTab())]).toEqual(['lastStop', times.slice(-1)]);
});

it('copies a built-in scenario, whose text can be restored after a reload', async () => {
  const plan = await openTab();
  await plan.add(['scenario/replication']);
  const original = stopsOf(plan)[1]?.title;
  type(plan, 1, 'Wer?');
  await plan.pack();
  const reloaded = await openTab();
  restoreText(reloaded, stopsOf(reloaded)[1]!);
  expect(stopsOf(reloaded)[1]?.title).toEqual(original);
  await undoPlanChange(reloaded);
  expect(stopsOf(reloaded)[1]?.title).toBe('Wer?');
});

it('saves stops that are added before the start and after the end', async () => {
  const plan = await openTab();
  await plan.add(['scenario/replication']);
  const { length } = stopsOf(plan);
  for (const ms of [-20.5, 1000]) {
    plan.state.scratch?.seekBy(ms);
    addStopAtPlayhead(plan);
  }
  expect(stopsOf(plan)).toHaveLength(length + 2);
  expect(timesOf(await openTab())).toEqual(timesOf(plan));
});

it('keeps the text before the change when a continued run is put back', async () => {
  const plan = await planRun();
  type(plan, -1, 'After');
  type(plan, 2, 'Before');
  await continueRun(plan);
  plan.page.dispatch({ do: 'kill', node: 'S2' });
  await putRunBack(plan, continuedEntryOf(plan.page, plan.state.entries)!);
  expect(
    stopsOf(plan)
      .map(({ title }) => title)
      .filter(Boolean),
  ).toEqual(['Before']);
  expect(stopsOf(plan).length).toBeGreaterThan(3);
  await undoPlanChange(plan);
  expect(stopsOf(plan).at(-1)?.title).toBe('After');
});

it('keeps a run whose text is too long for a link', async () => {
  const plan = await planRun();
  for (let i = 0; i < 16; i++) {
    const why = String.fromCodePoint(
      ...Array.from({ length: 300 }, (_, j) => 0x4e00 + ((i * 300 + j) ** 2 % 20_011)),
    );
    saveStop(plan, {
      kind: 'stop',
      place: 'between',
      number: 0,
      at: i + 1,
      explains: 'event',
      why,
    });
  }
  expect(await plan.pack()).toBe(false);
  expect(timesOf(await openTab())).toEqual(timesOf(plan));
});

it('takes over the plan that an earlier release kept in this tab, once', async () => {
  const plan = await openTab();
  const names = () => plan.state.entries.map(({ name }) => name);
  await plan.add(['lesson/leader']);
  const ofTab = ['lesson/leader', 'lesson/write'];
  plan.page.drafts.write({ name: 'playlist', validate: () => ofTab }, ofTab);
  await plan.load();
  expect(names()).toEqual(ofTab);
  await plan.remove(plan.state.entries[1]!);
  await plan.load();
  expect(names()).toEqual(['lesson/leader']);
});

it('adds the current run once when Share asks for it', async () => {
  const plan = await openTab();
  plan.page.drafts.write(ADDS_CURRENT_RUN, true);
  await openPlan(plan);
  await openPlan(plan);
  expect(plan.state.entries).toHaveLength(1);
});

it('starts a run at a stop, and brings all earlier stops back with one Undo', async () => {
  const plan = await planRun();
  const times = timesOf(plan);
  startAtStop(plan, 3);
  expect(timesOf(await openTab())).toEqual(times.slice(2));
  expect(stopsOf(await openTab())[0]?.place).toBe('start');
  await undoPlanChange(plan);
  expect(timesOf(await openTab())).toEqual(times);
});

it('undoes and redoes an added item, but keeps it once it is edited', async () => {
  const plan = await planRun();
  await undoPlanChange(plan);
  expect(plan.state.entries).toEqual([]);
  await redoAddition(plan);
  type(plan, 1, 'Who?');
  await undoPlanChange(plan);
  expect([plan.state.notice, stopsOf(plan)[1]?.title]).toEqual(['editsKept', 'Who?']);
});

it('adds a stop without an explanation, and undoes that unless it has typed text', async () => {
  const plan = await planRun();
  const times = timesOf(plan);
  plan.state.scratch?.seekBy(5);
  addStopAtPlayhead(plan);
  await undoPlanChange(plan);
  expect(timesOf(plan)).toEqual(times);
  await redoAddition(plan);
  type(plan, 1, 'Who?');
  await undoPlanChange(plan);
  expect(stopsOf(plan)[1]).toMatchObject({ title: 'Who?', why: '' });
});

it.each(['lesson/leader', 'comparison/pre-vote'])('renames %s', async (name) => {
  const plan = await openTab();
  await plan.add([name]);
  const item = itemOfEntry(plan.state.selected!);
  renameItem(plan, 'A/B, 甲');
  expect(itemOfEntry((await openTab()).state.selected!)).toEqual({ ...item, title: 'A/B, 甲' });
});

it('names runs after their outcome, and numbers equal titles', async () => {
  const plan = await openTab();
  plan.page.seekBy(500);
  await addCurrentRun(plan);
  await addCurrentRun(plan);
  expect(plan.state.entries.map((entry) => itemOfEntry(entry).title)).toEqual([
    'Election',
    'Election (2)',
  ]);
});

it('keeps the opening sentence of a copied scenario', async () => {
  const plan = await openTab();
  await plan.add(['scenario/replication']);
  renameItem(plan, 'Mine');
  await plan.pack();
  expect((await openTab()).state.scratch?.store.getState().runDescription).toMatchObject({
    title: 'Mine',
    headline: { en: enScenarios.descriptions.replication.about },
  });
});

it('starts a continued run after the previous item, unless that is undone', async () => {
  const plan = await planRun();
  plan.page.seekBy(1000);
  plan.page.dispatch({ do: 'restart', node: 'S1' });
  await addCurrentRun(plan);
  expect([stopsOf(plan)[0]?.place, timesOf(plan)[1]]).toEqual(['start', 1500]);
  await undoPlanChange(plan);
  expect(timesOf(plan)).toEqual(expect.arrayContaining([0, 500, 1500]));
});

it('adds all stops of a run that departs from the previous item', async () => {
  const plan = await planRun();
  plan.page.seekBy(-100);
  plan.page.dispatch({ do: 'kill', node: 'S2' });
  await addCurrentRun(plan);
  expect(timesOf(plan)[0]).toBe(0);
});

it('presents a run at the default speed if it was prepared faster', async () => {
  const plan = await openTab();
  const { speed } = plan.page.store.getState();
  plan.page.setSpeed(2);
  await addCurrentRun(plan);
  expect(plan.state.scratch?.store.getState().speed).toBe(speed);
});
