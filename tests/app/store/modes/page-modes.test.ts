import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { currentPageMode, type PageMode } from '../../../../src/app/store/modes/page-modes.js';
import { openRunDocument } from '../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import { loadScenario } from '../../../../src/teaching/scenarios/load-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { Run } from '../../../../src/core/history/run.js';
import { createRunState, pickRunState } from '../../../../src/app/store/state/run-state.js';
import { mainViewOf } from '../../../../src/app/store/modes/authored-picture.js';

const openFreePlay = (): Raftarium =>
  createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);

function openScenario(page: Raftarium): void {
  const runDescription = { name: 'replication', title: null, watch: null, expect: null } as const;
  openRunDocument(page, { ...loadScenario('replication'), runDescription });
}

type Change = (page: Raftarium) => void;

const crash: Change = (page) => page.dispatch({ do: 'kill', node: 'S1' });

const ENTER: Readonly<Record<PageMode, Change>> = {
  sheet: (page) => page.toggleSheet('help'),
  comparison: (page) => page.setComparison('pre-vote'),
  tool: (page) => page.setTool({ name: 'partition', groups: [] }),
  viewpoint: (page) =>
    page.setViewpoint({ node: 'S1', computeView: () => expect.unreachable('nothing is drawn') }),
  detour: crash,
  predict(page) {
    const prediction = {
      pending: null,
      answerCount: 0,
      correctCount: 0,
      masteredQuestions: [],
      run: null,
    };
    page.setTool({ name: 'predict', prediction });
  },
  counterexample: (page) => page.showCounterexample({ seed: 1 }),
  demonstration(page) {
    const suspended = page.captureRun();
    openScenario(page);
    page.showDemonstration(suspended, { sheet: 'logs' });
  },
  presenting: (page) => page.setPresenting(true),
  live: (page) =>
    page.attachLiveSource({
      run: new Run({ seed: 2 }),
      latestTime: () => 1000,
      dispatch() {},
      showUnsupportedNotice() {},
      close() {},
    }),
  content: openScenario,
};

const CHANGES = {
  crash,
  forward: (page) => page.seekBy(200),
  back: (page) => page.seekBy(-90),
  play: (page) => page.play(),
  speed: (page) => page.stepSpeed(1),
  undo: (page) => page.undo(),
  inspect: (page) => page.inspect({ kind: 'node', id: 'S2' }),
  tab: (page) => page.selectTab('votes'),
  view: (page) => page.showView('space-time'),
  zoom: (page) => page.setTimeWindow([0, 50]),
  note: (page) => page.setSenderNote('Look'),
  deleteBranch(page) {
    if (page.store.getState().liveSource === null) page.removeBranch(page.run().fork(0, 0).id);
  },
} satisfies Record<string, Change>;

const changes = fc.array(fc.constantFrom(...(Object.keys(CHANGES) as (keyof typeof CHANGES)[])), {
  maxLength: 6,
});

const REPLACING_RUN: readonly PageMode[] = ['content', 'counterexample', 'demonstration', 'live'];

/** The modes over which each is entered. A subject takes the place of these, and Exit leaves presenting after a detour. */
function modesUnder(mode: PageMode): PageMode[] {
  if (mode === 'content' || mode === 'presenting' || mode === 'predict') return [];
  return mode === 'counterexample'
    ? ['content', 'demonstration']
    : ['content', 'counterexample', 'demonstration'];
}

/** Presenting and detours put the details away. A detour also pauses, and stays as a branch. */
const DETAILS = ['selection', 'tab', 'baseTab', 'areControlsRequested'];
const LASTING_FIELDS: Partial<Record<PageMode, readonly string[]>> = {
  presenting: DETAILS,
  detour: [...DETAILS, 'playing', 'undoHistory'],
};

/** Marks are finished and branches are listed again. Setup offers a run that the user changed and left. */
const IGNORED_FIELDS = [
  'highlight',
  'isAnimatingHighlight',
  'struckOutEntries',
  'branch',
  'branches',
  'previousRun',
];

function stateOf(page: Raftarium, mode: PageMode) {
  const ignored = new Set([...IGNORED_FIELDS, ...(LASTING_FIELDS[mode] ?? [])]);
  const fields = Object.entries(page.store.getState()).filter(([name]) => !ignored.has(name));
  return { ...Object.fromEntries(fields), branch: page.branch().id, time: page.playhead().time };
}

const modeOf = ({ store }: Raftarium) => currentPageMode(store.getState());

describe('Entering and leaving a mode', () => {
  it.each(Object.keys(ENTER) as PageMode[])(
    'restores the state: %s',
    { tags: 'slow' },
    async (mode) => {
      await fc.assert(
        fc.property(fc.subarray(modesUnder(mode)), changes, changes, (under, outside, inside) => {
          const page = openFreePlay();
          for (const name of under) ENTER[name](page);
          for (const name of outside) CHANGES[name](page);
          if (mode === 'detour')
            fc.pre(modeOf(page) === 'content' || modeOf(page) === 'demonstration');
          const [run, before] = [page.run(), stateOf(page, mode)];

          ENTER[mode](page);
          expect(modeOf(page)).toBe(mode);
          if (REPLACING_RUN.includes(mode)) {
            for (const name of inside) CHANGES[name](page);
            page.endDetour();
          }
          page.exit();
          // These two lead back to their sheet.
          if (mode === 'counterexample' || mode === 'demonstration') page.exit();

          expect(page.run()).toBe(run);
          expect(stateOf(page, mode)).toEqual(before);
        }),
        { seed: 1, numRuns: 40 },
      );
    },
  );

  it.each(['content', 'counterexample', 'demonstration'] as const)(
    'suspends the user’s view and Predict until %s is left',
    (mode) => {
      const page = openFreePlay();
      page.showLogView('values');
      page.showView('space-time');
      ENTER.predict(page);
      const { chosenView, logView, tool } = page.store.getState();
      ENTER[mode](page);
      expect(mainViewOf(page.store.getState())).toBe('cluster');
      expect(page.store.getState()).toMatchObject({
        logView: 'logs',
        tool: null,
      });
      page.exit();
      expect(page.store.getState()).toMatchObject({ chosenView, logView, tool });
    },
  );

  it.each(REPLACING_RUN)('leaks no state of the suspended run into %s', (mode) => {
    const page = openFreePlay();
    for (const change of [...Object.values(CHANGES), crash]) change(page);
    ENTER[mode](page);
    const state = page.store.getState();
    expect(pickRunState(state)).toEqual({
      ...createRunState(),
      runDescription: state.runDescription,
      modeStack: state.modeStack,
    });
  });
});
