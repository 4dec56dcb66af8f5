// @module-tag slow
import * as fc from 'fast-check';
import { assert, expect, it } from 'vitest';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { headlineKindOf } from '../../../src/app/diagrams/headline/headline-source.js';
import { activeLessonStep } from '../../../src/app/features/course/lesson/lesson-runner.js';
import { memberSelectionOf } from '../../../src/app/features/controls/members/member-selection.js';
import { lessonProgressOf, type SuspendedRun } from '../../../src/app/store/state/app-state.js';
import { freePlayRunOf } from '../../../src/app/store/playback/suspended-run.js';
import { isOnDetour } from '../../../src/app/store/modes/detour.js';
import { isFreePlay } from '../../../src/app/store/modes/mode-stack.js';
import type { Raftarium } from '../../../src/app/store/store.js';
import { toRunFileJson } from '../../../src/core/history/run-file-json.js';
import { RUN_FILE_DEFAULTS } from '../../../src/core/history/run-validators.js';
import type { Run } from '../../../src/core/history/run.js';
import { SavedRunReplayer } from '../../../src/core/history/saved-run-replayer.js';
import { en } from '../../../src/i18n/en/words.js';
import { BrowserTab } from '../../support/browser-tab.js';
import { MemoryStorage } from '../../support/memory-storage.js';
import { EDITS, MOVES, NEW_RUNS, OPENINGS, type PageAction } from './page-actions.js';
import { DRAFTS, PROGRESS, type InputAction, type SavedInput } from './saved-inputs.js';

const RUNS = Number(process.env['RUNS'] ?? 25);

/** In simulated ms. Long enough to pass several checkpoints. */
const LONG_SEEK = 20_000;

/** What the user expects of one tab. */
interface TabModel {
  ownWork: unknown;
  readonly drafts: Map<string, SavedInput>;
  /** The same map in both tabs. */
  readonly progress: Map<string, SavedInput>;
  /** What the user saw at each point to which Undo or Redo leads. */
  readonly seenAt: Map<SuspendedRun, object>;
}

type Step = (model: TabModel, tab: BrowserTab, choice: number) => void | Promise<void>;

/** What the user made of a run, however far it has played. */
function workIn(run: Run): unknown {
  const { origin, branches } = run.toData();
  const unplayed = branches.map((branch) => ({ ...branch, events: 0 }));
  return toRunFileJson({ origin, branches: unplayed }, RUN_FILE_DEFAULTS.view);
}

const ownRun = (page: Raftarium): Run => freePlayRunOf(page.captureRun()).position.run;

function seen(page: Raftarium): object {
  const state = page.store.getState();
  return {
    run: page.run().toData(),
    ownWork: workIn(ownRun(page)),
    listed: state.branches.map(({ id, name }) => [id, name]),
    branch: state.branch.id,
    time: page.playhead().time,
    world: JSON.stringify(state.moment.world),
    isOnDetour: isOnDetour(state),
    lesson: lessonProgressOf(state.tool),
  };
}

/** Undo does not return into a mode that the user has left: after leaving their lesson, an author has no detours. */
function expectedAt(model: TabModel, page: Raftarium, point: SuspendedRun): object | undefined {
  const then = model.seenAt.get(point);
  return then && isFreePlay(page.store.getState()) ? { ...then, isOnDetour: false } : then;
}

function undo(model: TabModel, { page }: BrowserTab): void {
  const point = page.store.getState().undoHistory.done.at(-1)?.before;
  const before = seen(page);
  page.undo();
  // A point from before a reload is unknown to the model.
  const expected = point === undefined ? before : expectedAt(model, page, point);
  if (expected !== undefined) assert.deepEqual(seen(page), expected);
  if (point === undefined) return;
  model.seenAt.set(page.store.getState().undoHistory.undone.at(-1)!.after, before);
  model.ownWork = workIn(ownRun(page));
}

function redo(model: TabModel, { page }: BrowserTab): void {
  const point = page.store.getState().undoHistory.undone.at(-1)?.after;
  const expected = point === undefined ? seen(page) : expectedAt(model, page, point);
  page.redo();
  if (expected !== undefined) expect(seen(page)).toEqual(expected);
  model.ownWork = workIn(ownRun(page));
}

/** Seeks forward and half the way back, and compares with a run that has never seen Undo. */
function expectSameFuture(page: Raftarium): void {
  page.seekBy(LONG_SEEK);
  page.seekBy(-LONG_SEEK / 2);
  const { world } = page.playhead().moment;
  const branch = page.run().branches.findIndex(({ id }) => id === page.branch().id);
  const { run } = SavedRunReplayer.of(page.run().toData());
  expect(world).toEqual(run.at(branch, world.events).world);
}

/** What Undo should call each action that is not named after its commands. */
const UNDO_NAMES = new Map<PageAction, string>([
  [EDITS.addServer, 'change-members'],
  [EDITS.removeServer, 'change-members'],
  [EDITS.makeLeader, 'make-leader'],
  [EDITS.startOver, 'start-over'],
  [EDITS.fixIt, 'correct-run'],
  [EDITS.renameBranch, 'rename-branch'],
  [EDITS.deleteBranch, 'delete-branch'],
  [NEW_RUNS.newCluster, 'new-cluster'],
  [NEW_RUNS.continueFromLogs, 'replace-run'],
  [NEW_RUNS.openFile, 'replace-run'],
]);

const edit =
  (action: PageAction, startsOwnRun = false): Step =>
  async (model, tab, choice) => {
    const { page } = tab;
    const [run, work, before] = [page.run(), JSON.stringify(workIn(page.run())), seen(page)];
    const { undoHistory } = page.store.getState();
    const isOwn = startsOwnRun || run === ownRun(page);
    await action(page, choice);
    const { done, undone } = page.store.getState().undoHistory;
    if (page.run() === run && JSON.stringify(workIn(run)) === work)
      return expect(done).toBe(undoHistory.done);
    expect([done.length, undone.length]).toEqual([undoHistory.done.length + 1, 0]);
    expect(workIn(ownRun(page))).toEqual(isOwn ? workIn(page.run()) : model.ownWork);
    const { events } = page.playhead().moment.world;
    expect(done.at(-1)?.name).toEqual(
      UNDO_NAMES.get(action) ?? [
        page.branch().actions.findLast(({ after }) => after < events)?.timed.command,
      ],
    );
    model.seenAt.set(done.at(-1)!.before, before);
    const seeksFar = choice % 25 === 12;
    if (seeksFar) page.seekBy(LONG_SEEK);
    undo(model, tab);
    if (seeksFar) expectSameFuture(page);
    redo(model, tab);
  };

const open =
  (action: PageAction): Step =>
  async (_, { page }, choice) => {
    await action(page, choice);
    const { chosenView, logView, tool } = page.store.getState();
    expect([chosenView, logView, tool?.name ?? 'lesson']).toEqual([null, 'logs', 'lesson']);
  };

const move =
  (action: PageAction): Step =>
  async (_, { page }, choice) => {
    await action(page, choice);
  };

const enter =
  (action: InputAction, kind: 'drafts' | 'progress'): Step =>
  async (model, { page }, choice) => {
    const input = await action(page, choice);
    model[kind].set(input.name, input);
  };

const reload: Step = async (_, tab) => {
  const work = workIn(tab.page.run());
  // A lesson opens its step afresh.
  const isLesson = tab.page.store.getState().runDescription?.lesson !== undefined;
  await tab.reload();
  if (!isLesson) expect(workIn(tab.page.run())).toEqual(work);
};

/** Each kind of headline needs the thing that it describes. */
function expectHeadline(page: Raftarium): void {
  const state = page.store.getState();
  const kind = headlineKindOf(state);
  expect(state.problems).toEqual([]);
  if (lessonProgressOf(state.tool) !== undefined) expect(activeLessonStep(state)).not.toBeNull();
  if (kind === 'description' || kind === 'stop') expect(state.runDescription).not.toBeNull();
  if (kind === 'members') expect(memberSelectionOf(page)).not.toBeNull();
  if (kind === 'run') expect(currentHeadline(state, en).title).not.toBe('');
}

function expectNothingLost({ ownWork, drafts, progress }: TabModel, { page }: BrowserTab): void {
  expect(workIn(ownRun(page))).toEqual(ownWork);
  for (const { name, value, read } of [...drafts.values(), ...progress.values()])
    expect([name, read(page)]).toEqual([name, value]);
  expectHeadline(page);
}

type Command = fc.AsyncCommand<readonly TabModel[], readonly BrowserTab[]>;

function commandsFor<Action>(
  actions: Readonly<Record<string, Action>>,
  toStep: (action: Action) => Step,
): fc.Arbitrary<Command> {
  // Most steps are in one tab, so that they build on each other.
  const tabIndex = fc.constantFrom(0, 0, 0, 0, 1);
  return fc
    .noBias(fc.tuple(fc.constantFrom(...Object.entries(actions)), tabIndex, fc.nat(9999)))
    .map(([[name, action], i, choice]) => ({
      check: () => true,
      toString: () => `tab ${i}: ${name} ${choice}`,
      async run(models, tabs) {
        const [model, tab] = [models[i]!, tabs[i]!];
        tab.focus();
        await toStep(action)(model, tab, choice);
        expectNothingLost(model, tab);
      },
    }));
}

const followLink: Step = (_, tab) => tab.reload('#lesson=write');

const inOrder =
  (steps: readonly Step[]): Step =>
  async (model, tab, choice) => {
    for (const step of steps) await step(model, tab, choice);
  };

/** Chance alone would seldom put these together. */
const COMBINATIONS = {
  branchAndDelete: [
    move(MOVES.forward),
    move(MOVES.back),
    edit(EDITS.crash),
    edit(EDITS.deleteBranch),
  ],
  branchAndAdd: [
    edit(EDITS.addServer),
    move(MOVES.forward),
    move(MOVES.back),
    edit(EDITS.send),
    edit(EDITS.addServer),
  ],
  interruptMakeLeader: [
    edit(NEW_RUNS.continueFromLogs, true),
    edit(EDITS.makeLeader),
    move(MOVES.step),
    edit(EDITS.send),
    edit(EDITS.crash),
    undo,
    reload,
  ],
  tryInLesson: [open(OPENINGS.lesson), edit(EDITS.send), move(MOVES.lessonStep), undo],
  undoAndFix: [
    open(OPENINGS.knownBug),
    move(MOVES.forward),
    edit(EDITS.crash),
    undo,
    edit(EDITS.fixIt),
    redo,
  ],
};

const anyCommand = fc.oneof(
  { weight: 10, arbitrary: commandsFor(EDITS, edit) },
  { weight: 1, arbitrary: commandsFor(NEW_RUNS, (action) => edit(action, true)) },
  { weight: 2, arbitrary: commandsFor(OPENINGS, open) },
  { weight: 12, arbitrary: commandsFor(MOVES, move) },
  { weight: 1, arbitrary: commandsFor(DRAFTS, (action) => enter(action, 'drafts')) },
  { weight: 1, arbitrary: commandsFor(PROGRESS, (action) => enter(action, 'progress')) },
  { weight: 2, arbitrary: commandsFor(COMBINATIONS, inOrder) },
  { weight: 5, arbitrary: commandsFor({ undo, redo, reload, followLink }, (step) => step) },
);

it(
  'loses no run, draft or progress when actions, reloads and two tabs are mixed',
  { timeout: 0 },
  async () => {
    const sequences = fc.commands([anyCommand], { maxCommands: 30, size: 'max' });
    await fc.assert(
      fc.property(sequences, async (commands) => {
        const [local, progress] = [new MemoryStorage(), new Map<string, SavedInput>()];
        const tabs = [new BrowserTab(local), new BrowserTab(local)];
        const models = tabs.map(({ page }): TabModel => ({
          ownWork: workIn(page.run()),
          drafts: new Map(),
          progress,
          seenAt: new Map(),
        }));
        await fc.asyncModelRun(() => ({ model: models, real: tabs }), commands);
        for (const [i, tab] of tabs.entries()) {
          const model = models[i]!;
          tab.focus();
          while (tab.page.store.getState().undoHistory.done.length > 0) undo(model, tab);
          tab.page.exitAll();
          expect(workIn(tab.page.run())).toEqual(model.ownWork);
          expectNothingLost(model, tab);
        }
      }),
      { numRuns: RUNS, endOnFailure: true },
    );
  },
);

// The few sequences of a quick run can miss these.
it.each(Object.entries(COMBINATIONS))('loses nothing in the combination %s', async (_, steps) => {
  const tab = new BrowserTab();
  const ownWork = workIn(tab.page.run());
  const model: TabModel = { ownWork, drafts: new Map(), progress: new Map(), seenAt: new Map() };
  // This choice seeks far, and moves on to a lesson's second step.
  await inOrder(steps)(model, tab, 237);
  expect(() => expectNothingLost(model, tab)).not.toThrow();
});
