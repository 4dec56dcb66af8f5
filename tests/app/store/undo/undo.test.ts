import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { currentPageMode } from '../../../../src/app/store/modes/page-modes.js';
import { openRunDocument, toRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import {
  expectationsFromMetadata,
  loadScenario,
} from '../../../../src/teaching/scenarios/load-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { describeUndoOrRedo } from '../../../../src/app/diagrams/headline/screen-reader-announcements.js';
import { branchDisplayName } from '../../../../src/app/ui/branch-name.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import { announcementWords } from '../../../../src/i18n/catalogs/screen-reader-announcements.js';
import { en } from '../../../../src/i18n/en/words.js';
import { ExpectationTracker } from '../../../../src/teaching/scenarios/expectation-tracker.js';

const openFreePlay = (): Raftarium =>
  createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);

function openScenario(page: Raftarium): void {
  const runDescription = { name: 'replication', title: null, watch: null, expect: null } as const;
  openRunDocument(page, { ...loadScenario('replication'), runDescription });
}

const crash = (node: string): SimulationCommand => ({ do: 'kill', node });

const command = fc.record({
  do: fc.constantFrom('kill', 'restart', 'time-out'),
  node: fc.constantFrom('S1', 'S2', 'S3'),
});

/** Each action follows a move of the playhead by some ms. */
const actions = fc.array(
  fc.tuple(fc.integer({ min: -300, max: 700 }), fc.array(command, { minLength: 1, maxLength: 3 })),
  { minLength: 1, maxLength: 5 },
);

const stateOf = (page: Raftarium) => ({
  document: toRunDocument(page),
  mode: currentPageMode(page.store.getState()),
  listedBranches: page.store.getState().branches.length,
  world: page.store.getState().moment.world,
});

describe('Undo', () => {
  it(
    'returns to just before each action, with the branches of that time, and Redo reverses it',
    { tags: 'slow' },
    async () => {
      await fc.assert(
        fc.property(fc.boolean(), actions, (isScenario, all) => {
          const page = openFreePlay();
          if (isScenario) openScenario(page);
          const before = all.map(([ms, commands]) => {
            page.seekBy(ms);
            const state = stateOf(page);
            page.dispatchAll(commands);
            return state;
          });
          page.seekBy(300);
          const last = stateOf(page);
          for (const state of before.toReversed()) {
            page.undo();
            expect(stateOf(page)).toEqual(state);
          }
          page.undo();
          page.seekBy(300);
          for (const state of [...before.slice(1), last, last]) {
            page.redo();
            expect(stateOf(page)).toEqual(state);
          }
        }),
        { seed: 1, numRuns: 40 },
      );
    },
  );

  it('pauses, and the run goes on as if the action had never happened', () => {
    const [page, untouched] = [openFreePlay(), openFreePlay()];
    page.dispatch(crash('S3'));
    page.seekBy(3000);
    page.play();
    page.undo();
    expect(page.store.getState().playing).toBe(false);
    for (const one of [page, untouched]) {
      one.seekBy(3000);
      one.seekTime(2000);
    }
    expect(stateOf(page)).toEqual(stateOf(untouched));
  });

  it('forgets the Make leader attempt that it reverts', () => {
    const page = openFreePlay();
    page.seekBy(1000);
    page.makeLeader('S1');
    expect(page.store.getState().leaderAttempt).not.toBeNull();
    page.undo();
    expect(page.store.getState().leaderAttempt).toBeNull();
  });

  it('reverts a timed sequence of commands as one action', () => {
    const page = openFreePlay();
    const before = stateOf(page);
    page.asOneAction('change-run', () => {
      page.dispatch(crash('S1'));
      page.seekBy(500);
      page.dispatch(crash('S2'));
    });
    page.undo();
    expect(stateOf(page)).toEqual(before);
  });

  it('reverts an edit that a feature made directly in the run', () => {
    const page = openFreePlay();
    const before = stateOf(page);
    page.run().fork(0, 0);
    page.undo();
    expect(stateOf(page)).toEqual(before);
  });

  it('shares a branch’s arrays between history entries instead of copying them', () => {
    const page = openFreePlay();
    for (const node of ['S1', 'S2', 'S3']) page.dispatch(crash(node));
    const saved = page.store.getState().undoHistory.done.flatMap(({ before }) => before.branches);
    expect(new Set(saved.flatMap((branch) => [branch.actions, branch.checkpoints])).size).toBe(2);
  });

  it('cannot be redone after another action', () => {
    const page = openFreePlay();
    page.dispatch(crash('S1'));
    page.undo();
    page.dispatch(crash('S2'));
    page.redo();
    expect(page.branch().actions.map(({ timed }) => timed.command)).toEqual([crash('S2')]);
  });

  it('reverts the action’s effect on a goal', () => {
    const page = openFreePlay();
    page.startNewRun(loadScenario('replication').run.origin);
    const goals = expectationsFromMetadata({
      name: 'replication',
      title: null,
      watch: null,
      expect: null,
    });
    const tracker = new ExpectationTracker(page.run(), goals);
    page.dispatchAll([crash('S1'), crash('S2'), crash('S3')]);
    page.seekBy(3000);
    const failed = tracker.at(0, Infinity);
    page.undo();
    page.seekBy(3000);
    expect(tracker.at(0, Infinity)).not.toEqual(failed);
    expect(tracker.at(0, Infinity)).toEqual(
      new ExpectationTracker(page.run(), goals).at(0, Infinity),
    );
  });

  it('is announced once, with the name of the action, and so is Redo', () => {
    const page = openFreePlay();
    const aloud = announcementWords.en;
    const announced: (string | null)[] = [];
    page.store.subscribe((now, before) =>
      announced.push(describeUndoOrRedo(now, before, { ...en, aloud })),
    );
    page.dispatch(crash('S1'));
    page.dispatch(crash('S2'));
    page.undo();
    page.redo();
    const name = en.commandLabels.kill({ do: 'kill', node: 'S2' });
    expect(announced.filter(Boolean)).toEqual([aloud.undone(name), aloud.redone(name)]);
  });
});

describe('A branch', () => {
  it('is named after the action that began it', () => {
    const page = openFreePlay();
    page.dispatch(crash('S1'));
    page.seekBy(600);
    page.seekTime(300);
    page.dispatchAll([crash('S2'), crash('S3')]);
    expect(page.run().branches.map((branch) => branchDisplayName(branch, en))).toEqual([
      en.branches.first,
      en.commandLabels.kill({ do: 'kill', node: 'S2' }),
    ]);
  });
});

describe('Start over', () => {
  it.each([false, true])('keeps the setup and the speed (playing: %s)', (playing) => {
    const page = openFreePlay();
    page.startNewRun({ seed: 7, nodes: 5, capabilities: ['pre-vote'], settings: { loss: 0.1 } });
    const { world } = page.playhead().moment;
    page.seekBy(500);
    page.dispatch(crash('S1'));
    page.setSpeed(1);
    if (playing) page.play();
    page.startOver();
    expect(page.playhead().moment.world).toEqual(world);
    expect(page.store.getState()).toMatchObject({ playing, speed: 1 });
  });
});

it(
  'Tracked expectations match a fresh computation at any playhead, whenever tracking began',
  { tags: 'slow' },
  async () => {
    const expectations = loadScenario('lost-write').runDescription!.expect!;
    const property = fc.property(fc.nat(300), fc.nat(300), (beforeFork, beforeTracking) => {
      const page = openFreePlay();
      page.sendClientRequest('SET x = 2');
      page.seekBy(600);
      page.seekBy(-beforeFork);
      page.dispatch({ do: 'kill', node: 'S1' });
      page.dispatch({ do: 'restart', node: 'S1' });
      page.seekBy(-beforeTracking);
      const statusesOf = (tracker: ExpectationTracker) =>
        tracker.at(page.branch().id, page.playhead().moment.world.events);
      const tracker = new ExpectationTracker(page.run(), expectations);
      statusesOf(tracker);
      page.undo();
      expect(statusesOf(tracker)).toEqual(
        statusesOf(new ExpectationTracker(page.run(), expectations)),
      );
    });
    await fc.assert(property, { numRuns: 20 });
  },
);
