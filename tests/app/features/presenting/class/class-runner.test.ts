import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import {
  openClassFromHash,
  resumeClassFromHash,
} from '../../../../../src/app/features/presenting/class/open-class.js';
import { currentStop } from '../../../../../src/app/store/playback/scenario-stops.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../../src/app/store/runs/default-run.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import {
  startManualMode,
  startPartitionTool,
} from '../../../../../src/app/features/controls/faults/fault-tools.js';
import {
  loadCourseLessons,
  omittedSplitLessonHalf,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { startAddServerDraft } from '../../../../../src/app/features/controls/members/draft-actions.js';
import { handleEscapeKey } from '../../../../../src/app/shell/escape-key.js';
import { togglePredictionMode } from '../../../../../src/app/features/controls/predict/prediction-mode.js';
import { openRelatedScenario } from '../../../../../src/app/features/course/scenarios/open-related-scenario.js';
import type { ClassItem } from '../../../../../src/formats/class-document.js';
import { fakeHistory } from '../../../../support/fake-history.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { lessonProgressOf } from '../../../../../src/app/store/state/app-state.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { encodeRunLink } from '../../../../../src/formats/run-link.js';

const LINK = '#class=scenario/replication,lesson/leader,scenario/split-vote';

const newPage = () => createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
const currentItem = (raftarium: Raftarium) => {
  const { activeClass, runDescription } = raftarium.store.getState();
  return [activeClass?.at, runDescription?.name ?? runDescription?.lesson?.name];
};

/** Presses the clicker until another item is open. */
async function stepToAdjacentItem(raftarium: Raftarium, direction: 1 | -1): Promise<void> {
  const before = currentItem(raftarium)[0];
  for (let i = 0; i < 300 && currentItem(raftarium)[0] === before; i++) {
    raftarium.stepByStop(direction);
    await vi.dynamicImportSettled();
  }
}

/** Opens a class at the third step of a lesson. */
async function openAtLessonStep(): Promise<Raftarium> {
  const raftarium = newPage();
  await openClassFromHash(raftarium, '#class=lesson/leader,lesson/write');
  while (lessonProgressOf(raftarium.store.getState().tool)?.step !== 2) raftarium.stepOver(1);
  return raftarium;
}

function visibleState({ store }: Raftarium) {
  const { tool, tab, branch } = store.getState();
  return { tool: tool?.name, progress: lessonProgressOf(tool), tab, branch: branch.id };
}

function placeInClass(raftarium: Raftarium) {
  const { presenting, sheet, comparison, lastStop } = raftarium.store.getState();
  return [currentItem(raftarium), visibleState(raftarium), presenting, sheet, comparison, lastStop];
}

const TOOLS = Object.entries({
  startPartitionTool,
  startManualMode,
  startAddServerDraft,
  togglePredictionMode,
});

describe('A class', () => {
  beforeEach(() => {
    vi.stubGlobal('document', { querySelector: () => null });
    const location = new URL('https://raftarium.example/?lang=zh');
    vi.stubGlobal('window', { history: fakeHistory(location), location });
  });

  afterEach(() => {
    vi.unstubAllGlobals();
  });

  it(
    'opens paused in presenter mode, and steps to the next and the previous item',
    { tags: 'slow' },
    async () => {
      const raftarium = newPage();
      expect(await openClassFromHash(raftarium, LINK)).toBe(true);
      const { presenting, playing, tab } = raftarium.store.getState();
      expect([presenting, playing, tab]).toEqual([true, false, 'story']);
      expect(currentItem(raftarium)).toEqual([0, 'replication']);
      await stepToAdjacentItem(raftarium, 1);
      expect(currentItem(raftarium)).toEqual([1, 'leader']);
      await stepToAdjacentItem(raftarium, 1);
      expect(currentItem(raftarium)).toEqual([2, 'split-vote']);
      await stepToAdjacentItem(raftarium, -1);
      expect(currentItem(raftarium)).toEqual([1, 'leader']);
    },
  );

  it(
    'returns to the moment at which it left a scenario when stepping back',
    { tags: 'slow' },
    async () => {
      const raftarium = newPage();
      await openClassFromHash(raftarium, LINK);
      const { runDescription } = raftarium.store.getState();
      let left: unknown;
      const unsubscribe = raftarium.store.subscribe((state) => {
        if (state.runDescription === runDescription) left = state.moment.world;
      });
      await stepToAdjacentItem(raftarium, 1);
      unsubscribe();
      await stepToAdjacentItem(raftarium, -1);
      expect(raftarium.playhead().moment.world).toEqual(left);
    },
  );

  it('keeps its last comparison on screen when it ends', async () => {
    const raftarium = newPage();
    await openClassFromHash(raftarium, '#class=comparison/pre-vote');
    raftarium.store.getState().activeClass?.stepToItem(1);
    const state = raftarium.store.getState();
    expect([state.activeClass?.slideAt(state), state.comparison]).toEqual(['end', 'pre-vote']);
  });

  it('shows the title slide after skipping to an item, and the closing slide after the last item', async () => {
    const raftarium = newPage();
    const state = () => raftarium.store.getState();
    const slide = () => state().activeClass?.slideAt(state());
    await openClassFromHash(raftarium, LINK);
    state().activeClass?.openItem(2);
    expect([...currentItem(raftarium), slide()]).toEqual([2, 'split-vote', 'title']);
    raftarium.stepOver(1);
    expect(slide()).toBeNull();
    for (let i = 0; i < 60; i++) raftarium.stepOver(1);
    expect(slide()).toBe('end');
    const { moment } = state();
    raftarium.stepByStop(-1);
    expect([slide(), currentStop(state())?.place]).toEqual([null, 'end']);
    expect(state().moment.world).toEqual(moment.world);
  });

  it.each(['stepOver', 'stepByStop'] as const)(
    'shows a scenario’s end before the next item: %s',
    async (step) => {
      const raftarium = newPage();
      const state = () => raftarium.store.getState();
      await openClassFromHash(raftarium, '#class=scenario/replication,scenario/leader-crash');
      for (let i = 0; i < 100 && currentStop(state())?.place !== 'end'; i++) raftarium[step](1);
      expect([...currentItem(raftarium), currentStop(state())?.place]).toEqual([
        0,
        'replication',
        'end',
      ]);
      raftarium[step](1);
      expect(currentItem(raftarium)).toEqual([1, 'leader-crash']);
    },
  );

  it(
    'never skips a step of a lesson, whether its run is playing or paused',
    { tags: 'slow' },
    async () => {
      const raftarium = newPage();
      await openClassFromHash(raftarium, '#class=lesson/leader,lesson/write');
      const steps = new Set<number | undefined>();
      for (let i = 0; i < 999 && currentItem(raftarium)[0] === 0; i++) {
        steps.add(lessonProgressOf(raftarium.store.getState().tool)?.step);
        if (i % 3 === 0) raftarium.pause();
        raftarium.stepOver(1);
        await vi.dynamicImportSettled();
      }
      expect([...steps]).toEqual(Array.from({ length: 12 }, (_, i) => i));
      expect(currentItem(raftarium)).toEqual([1, 'write']);
    },
  );

  it.each(['lesson/write', 'scenario/figure-8'])(
    'stays on its first item, %s, when stepping back',
    { tags: 'slow' },
    async (item) => {
      const raftarium = newPage();
      await openClassFromHash(raftarium, `#class=${item},lesson/leader`);
      const { runDescription } = raftarium.store.getState();
      raftarium.stepOver(-1);
      await loadCourseLessons();
      await vi.dynamicImportSettled();
      expect(raftarium.store.getState().runDescription).toBe(runDescription);
    },
  );

  it.each(TOOLS)('returns to the same lesson step after using %s', async (_, startTool) => {
    const raftarium = await openAtLessonStep();
    const before = visibleState(raftarium);
    startTool(raftarium);
    handleEscapeKey(raftarium);
    expect(visibleState(raftarium)).toEqual(before);
    startTool(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    raftarium.stepOver(1);
    raftarium.endDetour();
    expect(visibleState(raftarium)).toEqual(before);
  });

  it.each(TOOLS.slice(0, -1))(
    'continues a lesson unchanged when stepping after %s',
    async (_, startTool) => {
      const [raftarium, control] = [await openAtLessonStep(), await openAtLessonStep()];
      startTool(raftarium);
      for (const one of [raftarium, control]) {
        one.pause();
        one.stepOver(1);
      }
      expect(visibleState(raftarium)).toEqual(visibleState(control));
    },
  );

  it('cancels the partition tool at the next step', async () => {
    const raftarium = newPage();
    await openClassFromHash(raftarium, '#class=scenario/figure-8');
    startPartitionTool(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    raftarium.stepOver(1);
    expect(raftarium.store.getState().tool).toBeNull();
  });

  it('moves to a related scenario’s item only when that item is adjacent', async () => {
    const raftarium = newPage();
    await openClassFromHash(
      raftarium,
      '#class=scenario/without-pre-vote,scenario/with-pre-vote,lesson/write,scenario/figure-8',
    );
    openRelatedScenario(raftarium, 'with-pre-vote');
    expect(currentItem(raftarium)).toEqual([1, 'with-pre-vote']);
    openRelatedScenario(raftarium, 'figure-8');
    expect(currentItem(raftarium)).toEqual([1, 'figure-8']);
  });

  it('resumes at the same item after a reload, and keeps the URL’s options', async () => {
    const raftarium = newPage();
    await openClassFromHash(raftarium, `${LINK}&at=2`);
    const reloaded = newPage();
    reloaded.setPresenting(true);
    const address = new URL(window.location.href);
    await resumeClassFromHash(reloaded, address.hash);
    // With the options of its link.
    expect(address.search).toBe('?lang=zh');
    expect(reloaded.store.getState().activeClass?.at).toBe(1);
  });

  it('stays on the same site when the page’s path starts with two slashes', async () => {
    const location = new URL('https://raftarium.example//raft/');
    vi.stubGlobal('window', { history: fakeHistory(location), location });
    await openClassFromHash(newPage(), LINK);
    expect(location.href).toMatch('https://raftarium.example//raft/#class=');
  });

  it('reports a misspelled item in its link, and opens the other items', async () => {
    const raftarium = newPage();
    await openClassFromHash(raftarium, '#class=scenario/split-voet,lesson/leader');
    expect(raftarium.store.getState().problems).toEqual([
      { kind: 'unknown', path: '"scenario/split-voet"', nearest: 'scenario/split-vote' },
    ]);
    expect(currentItem(raftarium)).toEqual([0, 'leader']);
  });

  describe.each(['scenario/figure-8', 'lesson/leader', 'comparison/pre-vote', 'logs/T/1~2f1~2f1'])(
    'at %s',
    { tags: 'slow' },
    (item) => {
      it.each(
        Object.entries({
          'a scenario': (raftarium: Raftarium) => openScenario(raftarium, 'split-vote'),
          'a new cluster': (raftarium: Raftarium) => {
            raftarium.toggleSheet(null);
            raftarium.startNewRun(DEFAULT_RUN_ORIGIN);
            raftarium.dispatch({ do: 'kill', node: 'S2' });
          },
        }),
      )('keeps steps inside %s, and returns with one Exit', async (_, open) => {
        const raftarium = newPage();
        const ownRun = raftarium.run();
        await openClassFromHash(
          raftarium,
          `#class=scenario/replication,${item},scenario/replication&at=2`,
        );
        if (raftarium.store.getState().runDescription !== null)
          for (let i = 0; i < 4; i++) raftarium.stepByStop(1);
        raftarium.pause();
        const before = placeInClass(raftarium);
        open(raftarium);
        const detour = raftarium.run();
        for (const direction of [-1, 1] as const)
          for (let i = 0; i < 25; i++) raftarium.stepByStop(direction);
        expect(raftarium.run() === detour).toBe(true);
        raftarium.exit();
        expect(placeInClass(raftarium)).toEqual(before);
        raftarium.exitAll();
        expect(raftarium.run() === ownRun).toBe(true);
      });
    },
  );

  it('needs only one press for the answers about logs that cannot occur', async () => {
    const raftarium = newPage();
    await openClassFromHash(
      raftarium,
      '#class=logs/T/1~2c2~2f2~2c2~2f1~26hide~3doccur~2celect~2csafe',
    );
    vi.stubGlobal('document', { querySelector: () => ({}) });
    const hiddenAfter = (direction: 1 | -1) => {
      raftarium.store.getState().activeClass?.stepToItem(direction);
      return raftarium.store.getState().logSheet?.hidden.length;
    };
    expect([hiddenAfter(1), hiddenAfter(-1)]).toEqual([0, 3]);
  });

  it(
    'plays a pasted run from its title to its outcome, and reports a damaged item on opening',
    { tags: 'slow' },
    async () => {
      const author = newPage();
      for (let i = 0; i < 2; i++) author.stepOver(1);
      const { events } = author.playhead().moment.world;
      author.seekEvent(0);
      const text = await encodeRunLink(toRunDocument(author));
      const raftarium = newPage();
      await openClassFromHash(raftarium, `#class=run/Mine/${text},run/Bad/xx,scenario/split-vote`);
      const state = raftarium.store.getState();
      expect([currentStop(state)?.place, state.runDescription?.title]).toEqual(['start', 'Mine']);
      let { world } = state.moment;
      while (!state.activeClass?.stepToItem(1)) {
        raftarium.stepEvent();
        ({ world } = raftarium.playhead().moment);
      }
      expect(world.events).toBeGreaterThan(events);
      expect(world.servers.some(({ node }) => node.leadership)).toBe(true);
      expect(state.problems).toEqual([{ kind: 'damaged' }]);
      expect(currentItem(raftarium)).toEqual([1, 'split-vote']);
      await openClassFromHash(raftarium, `#class=run/Mine/${text},scenario/split-vote&at=2`);
      raftarium.stepByStop(-1);
      await vi.waitFor(() => expect(raftarium.store.getState().activeClass?.at).toBe(0));
      expect(raftarium.playhead().moment.world.events).toBeGreaterThanOrEqual(world.events);
    },
  );

  it(
    'plays a pasted lesson from its first step, and then opens the next item',
    { tags: 'slow' },
    async () => {
      const text = await encodeRunLink(toRunDocument(await openAtLessonStep()));
      const raftarium = newPage();
      await openClassFromHash(raftarium, `#class=run/Mine/${text},scenario/split-vote`);
      expect(visibleState(raftarium).progress?.step).toBe(0);
      await stepToAdjacentItem(raftarium, 1);
      expect(currentItem(raftarium)).toEqual([1, 'split-vote']);
    },
  );

  it('does not open when its link has no items', async () => {
    expect(await openClassFromHash(newPage(), '#class=')).toBe(false);
  });
});

it('A class offers the second part of a split lesson, unless it has that part already', async () => {
  const course = await loadCourseLessons();
  const offered = (items: readonly ClassItem[]) =>
    course.flatMap(
      (runDescription) => omittedSplitLessonHalf(course, runDescription, items)?.lesson?.name ?? [],
    );
  expect(offered([])).toEqual(['leases', 'joint-consensus']);
  expect(offered([{ lesson: 'joint-consensus' }])).toEqual(['leases']);
});
