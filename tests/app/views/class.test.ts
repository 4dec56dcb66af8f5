import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { enScenarios } from '../../../src/i18n/en/scenarios.js';
import { Following } from '../../../src/teaching/scenarios/expectation-tracker.js';
import { expectedOf } from '../../../src/teaching/scenarios/library.js';
import { leaderOf } from '../../../src/core/simulation/world.js';
import { letterAt } from '../../../src/app/store/view-actions.js';
import { opening } from '../../../src/app/store/default-run.js';
import { matters } from '../../../src/app/store/stepping.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { takeCutter, takeInHand, takePartition } from '../../../src/app/features/faults/tools.js';
import { courseOf } from '../../../src/app/features/lesson/syllabus.js';
import { takeWish } from '../../../src/app/features/members/choice.js';
import { leave } from '../../../src/app/shell/escape-key.js';
import { togglePredicting } from '../../../src/app/features/predict/predicting.js';
import { captionAt, letterAfter } from '../../../src/app/features/presenter/bookmarks.js';
import { openRelated } from '../../../src/app/features/scenarios/open-related.js';
import { hashOf, ITEMS, orderIn } from '../../../src/app/features/presenter/order.js';
import { openClass, resumeClass } from '../../../src/app/features/presenter/teaching.js';
import { outcomeOf } from '../../../src/app/features/scenarios/outcome.js';
import { preferences } from '../../support/preferences.js';
import { lessonProgressOf } from '../../../src/app/store/state.js';

const LINK = '#class=scenario/replication,lesson/leader,scenario/split-vote';

const fresh = () => createRaftarium(opening, preferences);
const here = (raftarium: Raftarium) => {
  const { lecture, subject } = raftarium.store.getState();
  return [lecture?.at, subject?.name ?? subject?.lesson?.name];
};

/** Presses the clicker until another item is open. */
async function turn(raftarium: Raftarium, direction: 1 | -1): Promise<void> {
  const before = here(raftarium)[0];
  for (let i = 0; i < 300 && here(raftarium)[0] === before; i++) {
    raftarium.stepOver(direction);
    // oxlint-disable-next-line no-await-in-loop
    await vi.dynamicImportSettled();
  }
}

/** Opens a class at the third step of a lesson. */
async function inLesson(): Promise<Raftarium> {
  const raftarium = fresh();
  await openClass(raftarium, '#class=lesson/leader,lesson/write');
  while (lessonProgressOf(raftarium.store.getState().tool)?.step !== 2) raftarium.stepOver(1);
  return raftarium;
}

function shown({ store }: Raftarium) {
  const { tool, tab, branch } = store.getState();
  return { tool: tool?.name, taking: lessonProgressOf(tool), tab, branch: branch.id };
}

/** Opens a scenario at its summary. */
async function atSummary(name: string): Promise<Raftarium> {
  const raftarium = fresh();
  await openClass(raftarium, `#class=scenario/${name},scenario/replication&at=2`);
  raftarium.stepOver(-1);
  return raftarium;
}

const TOOLS = Object.entries({ takeCutter, takePartition, takeInHand, takeWish, togglePredicting });

describe('A lecture', () => {
  const replaceState = vi.fn<(data: unknown, unused: string, url: string) => void>();

  beforeEach(() => {
    vi.stubGlobal('document', { querySelector: () => null });
    const location = { pathname: '/', search: '?lang=zh' };
    vi.stubGlobal('window', { history: { replaceState }, location });
  });

  afterEach(() => {
    vi.unstubAllGlobals();
    replaceState.mockReset();
  });

  it('round-trips its playlist and position through its link, and reports unknown items', () => {
    expect(orderIn(hashOf({ items: ITEMS, at: 3 }))).toEqual({ items: ITEMS, at: 3, unknown: [] });
    const { items, at, unknown } = orderIn('#class=scenario/split-vote,lesson/nope&at=9');
    expect(items).toEqual([{ scenario: 'split-vote' }]);
    expect([at, unknown]).toEqual([0, ['lesson/nope']]);
  });

  it('opens paused in presenter mode, and steps to the next and the previous item', async () => {
    const raftarium = fresh();
    expect(await openClass(raftarium, LINK)).toBe(true);
    const { presenting, playing, tab } = raftarium.store.getState();
    expect([presenting, playing, tab]).toEqual([true, false, 'log']);
    expect(here(raftarium)).toEqual([0, 'replication']);
    await turn(raftarium, 1);
    expect(here(raftarium)).toEqual([1, 'leader']);
    await turn(raftarium, 1);
    expect(here(raftarium)).toEqual([2, 'split-vote']);
    await turn(raftarium, -1);
    expect(here(raftarium)).toEqual([1, 'leader']);
  });

  it('returns to the moment at which it left a scenario when stepping back', async () => {
    const raftarium = fresh();
    await openClass(raftarium, LINK);
    await turn(raftarium, 1);
    const left = raftarium.exited()?.playhead.moment.world;
    await turn(raftarium, -1);
    expect(raftarium.playhead().moment.world).toEqual(left);
  });

  it('shows the title slide after skipping to an item, and the closing slide after the last item', async () => {
    const raftarium = fresh();
    const state = () => raftarium.store.getState();
    const sign = () => state().lecture?.signAt(state());
    await openClass(raftarium, LINK);
    state().lecture?.open(2);
    expect([...here(raftarium), sign()]).toEqual([2, 'split-vote', 'title']);
    raftarium.stepOver(1);
    expect(sign()).toBeNull();
    for (let i = 0; i < 60; i++) raftarium.stepOver(1);
    expect(sign()).toBe('end');
    const { moment } = state();
    raftarium.stepOver(-1);
    expect(sign()).toBe('point');
    expect(state().moment.world).toEqual(moment.world);
  });

  it('shows a scenario’s summary one step after the last event that matters', async () => {
    const raftarium = fresh();
    const state = () => raftarium.store.getState();
    await openClass(raftarium, '#class=scenario/with-pre-vote,scenario/leader-crash');
    for (let i = 0; i < 100 && state().lecture?.signAt(state()) !== 'point'; i++) {
      expect(i === 0 || state().moment.world.event.facts.some(matters)).toBe(true);
      raftarium.stepOver(1);
    }
    expect([...here(raftarium), raftarium.playhead().time]).toEqual([0, 'with-pre-vote', 2000]);
    raftarium.stepOver(1);
    expect(here(raftarium)).toEqual([1, 'leader-crash']);
  });

  it('never skips a step of a lesson, whether its run is playing or paused', async () => {
    const raftarium = fresh();
    await openClass(raftarium, '#class=lesson/leader,lesson/write');
    const steps = new Set<number | undefined>();
    for (let i = 0; i < 999 && here(raftarium)[0] === 0; i++) {
      steps.add(lessonProgressOf(raftarium.store.getState().tool)?.step);
      if (i % 3 === 0) raftarium.pause();
      raftarium.stepOver(1);
      // oxlint-disable-next-line no-await-in-loop
      await vi.dynamicImportSettled();
    }
    expect([...steps]).toEqual(Array.from({ length: 12 }, (_, i) => i));
    expect(here(raftarium)).toEqual([1, 'write']);
  });

  it.each(['lesson/write', 'scenario/figure-8'])(
    'stays on its first item, %s, when stepping back',
    async (item) => {
      const raftarium = fresh();
      await openClass(raftarium, `#class=${item},lesson/leader`);
      const { subject } = raftarium.store.getState();
      raftarium.stepOver(-1);
      await courseOf();
      await vi.dynamicImportSettled();
      expect(raftarium.store.getState().subject).toBe(subject);
    },
  );

  it('hides a bookmark’s caption once the lecturer acts at that bookmark', async () => {
    const raftarium = fresh();
    await openClass(raftarium, '#class=scenario/figure-8');
    raftarium.moveBy(raftarium.store.getState().subject!.marks!['c']! - raftarium.playhead().time);
    expect(letterAt(raftarium.store.getState())).toBe('c');
    raftarium.dispatch({ do: 'kill', node: 'S1' });
    expect(letterAt(raftarium.store.getState())).toBeNull();
  });

  it.each(TOOLS)('returns to the same lesson step after using %s', async (_, take) => {
    const raftarium = await inLesson();
    const before = shown(raftarium);
    take(raftarium);
    leave(raftarium);
    expect(shown(raftarium)).toEqual(before);
    take(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    raftarium.stepOver(1);
    raftarium.endDetour();
    expect(shown(raftarium)).toEqual(before);
  });

  it.each(TOOLS.slice(0, -1))(
    'continues a lesson unchanged when stepping after %s',
    async (_, take) => {
      const [raftarium, plain] = [await inLesson(), await inLesson()];
      take(raftarium);
      for (const one of [raftarium, plain]) {
        one.pause();
        one.stepOver(1);
      }
      expect(shown(raftarium)).toEqual(shown(plain));
    },
  );

  it.each(TOOLS.slice(0, 2))('ends the tool at the next step after %s', async (_, take) => {
    const raftarium = fresh();
    await openClass(raftarium, '#class=scenario/figure-8');
    take(raftarium);
    raftarium.dispatch({ do: 'kill', node: 'S2' });
    raftarium.stepOver(1);
    expect(raftarium.store.getState().tool).toBeNull();
  });

  it('gives the presenter the current bookmark’s caption and the next bookmark, and pauses there', async () => {
    const raftarium = fresh();
    const state = () => raftarium.store.getState();
    await openClass(raftarium, '#class=scenario/figure-8');
    while (letterAt(state()) === null) raftarium.stepOver(1);
    expect(captionAt(state(), enScenarios)).toMatch(/^\(a\) S1/);
    expect(letterAfter(state(), raftarium.playhead().time)).toBe('b');
    raftarium.play();
    for (let i = 0; i < 9999 && state().playing; i++) raftarium.tick(100, 100 * i);
    expect(letterAt(state())).toBe('b');
  });

  it('moves to a related scenario’s item only when that item is adjacent', async () => {
    const raftarium = fresh();
    await openClass(
      raftarium,
      '#class=scenario/without-pre-vote,scenario/with-pre-vote,lesson/write,scenario/figure-8',
    );
    openRelated(raftarium, 'with-pre-vote', false);
    expect(here(raftarium)).toEqual([1, 'with-pre-vote']);
    openRelated(raftarium, 'figure-8', false);
    expect(here(raftarium)).toEqual([1, 'figure-8']);
  });

  it.each(['figure-8', 'with-pre-vote'])(
    'meets all expectations at the summary of %s',
    async (name) => {
      const raftarium = await atSummary(name);
      const { subject, moment } = raftarium.store.getState();
      const [run, all] = [raftarium.run(), expectedOf(subject!)];
      const soFar = new Following(run, all).at(0, moment.world.events);
      expect(outcomeOf(run, 0, moment, all, soFar).filter(({ is }) => is !== 'met')).toEqual([]);
    },
  );

  it.each([
    ['figure-8', 'S5', /S5 is elected and overwrites SET x = 2/],
    ['even-split', 'S4', /Once the network heals, S4 is elected/],
    ['deaf-follower', 'S1', /Once S1 can hear again, it is elected/],
    ['deaf-leader', 'S3', /until the links are back/],
  ] as const)(
    'shows a summary of %s that matches the final state of the run',
    async (name, leader, ending) => {
      const { world } = (await atSummary(name)).playhead().moment;
      expect([leaderOf(world)?.id, world.cuts]).toEqual([leader, []]);
      expect(enScenarios.stories[name].watch).toMatch(ending);
    },
  );

  it('resumes at the same item after a reload, and keeps the URL’s options', async () => {
    const raftarium = fresh();
    await openClass(raftarium, `${LINK}&at=2`);
    const again = fresh();
    again.present(true);
    const address = new URL(replaceState.mock.lastCall?.[2] ?? '', 'https://raftarium.example/');
    resumeClass(again, address.hash);
    // With the options of its link.
    expect(address.search).toBe('?lang=zh');
    expect(again.store.getState().lecture?.at).toBe(1);
  });

  it('reports a misspelled item in its link, and opens the other items', async () => {
    const raftarium = fresh();
    await openClass(raftarium, '#class=scenario/split-voet,lesson/leader');
    expect(raftarium.store.getState().problems).toEqual([
      { kind: 'unknown', path: '"scenario/split-voet"', nearest: 'scenario/split-vote' },
    ]);
    expect(here(raftarium)).toEqual([0, 'leader']);
  });

  it('does not open when its link has no items', async () => {
    expect(await openClass(fresh(), '#class=')).toBe(false);
  });
});
