import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { Origin } from '../../../../src/core/simulation/world.js';
import { en } from '../../../../src/i18n/en/words.js';
import { hasChangedCell, variableRowsOf } from '../../../../src/teaching/explain/variable-table.js';
import { activeStops } from '../../../../src/app/store/playback/scenario-stops.js';
import { ROUND_ANIMATION_MS } from '../../../../src/app/store/state/step-animation.js';
import { findLeader } from '../../../../src/core/simulation/world.js';
import { scenarioAt } from '../../../support/opened-scenario.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { arbitraryFaultyOrigin } from '../../../support/random-runs.js';
import { sampleSize } from '../../../support/sample-size.js';
import { factPattern } from '../../../support/words.js';

const STEPS = 12;
const preferences = returningVisitorPreferences;
const singleMessages = { ...preferences, stepSize: 'message' } as const;

const positionOf = (page: Raftarium) => ({
  event: page.playhead().moment.world.events,
  time: page.playhead().time,
});

/** The positions before, between and after some steps forward. A run without running servers can end earlier. */
function stepForward(page: Raftarium) {
  const positions = [positionOf(page)];
  while (positions.length <= STEPS && page.previewNextStep().moment !== page.playhead().moment) {
    page.stepOver(1);
    positions.push(positionOf(page));
  }
  return positions;
}

/** A run at any time. Its faults can start late, after a long quiet period. */
const arbitraryStart = fc.record({
  origin: arbitraryFaultyOrigin,
  delay: fc.constantFrom(0, 2600),
  time: fc.nat(4000),
});

function open({ origin, delay, time }: { origin: Origin; delay: number; time: number }) {
  const agenda = (origin.agenda ?? []).map(({ at, command }) => ({ at: at + delay, command }));
  const page = createRaftarium({ ...origin, agenda }, preferences);
  page.seekBy(time);
  return page;
}

describe('Without folds, a step back', { tags: 'slow' }, () => {
  it('undoes exactly one step forward, from any time of any run', async () => {
    const property = fc.property(arbitraryStart, (start) => {
      const page = open(start);
      page.updatePreferences({ skipQuiet: false });
      for (const position of stepForward(page).toReversed()) {
        expect(positionOf(page)).toEqual(position);
        page.stepOver(-1);
      }
    });
    await fc.assert(property, { numRuns: sampleSize(10, 40) });
  });

  it('stops where steps forward do, also after a jump', async () => {
    const property = fc.property(arbitraryStart, (start) => {
      const page = open(start);
      page.updatePreferences({ skipQuiet: false });
      const steps = stepForward(page).slice(1);
      page.seekEvent(positionOf(page).event);
      for (const { event } of steps.toReversed()) {
        expect(positionOf(page).event).toBe(event);
        page.stepOver(-1);
      }
    });
    await fc.assert(property, { numRuns: sampleSize(15, 60) });
  });
});

it.each([1, 2, 3, 138_035])(
  'Single messages of an election show each counted vote, with seed %i',
  (seed) => {
    const page = createRaftarium({ seed, nodes: 9 }, singleMessages);
    page.dispatch({ do: 'time-out', node: 'S1' });
    const titles: string[] = [];
    while (page.playhead().moment.safety.leaders.length === 0) {
      page.stepOver(1);
      titles.push(currentHeadline(page.store.getState(), en).title);
    }
    expect(titles.filter((title) => factPattern('counts-vote').test(title))).toEqual(
      [2, 3, 4].map((votes): unknown =>
        expect.stringMatching(factPattern('counts-vote', { votes })),
      ),
    );
  },
);

it('Single messages include a vote that arrives after the win', () => {
  const page = createRaftarium({ seed: 1 }, singleMessages);
  const facts = Array.from({ length: 7 }, () => {
    page.stepOver(1);
    return page.playhead().moment.world.event.facts;
  });
  expect(facts.flat()).toContainEqual(expect.objectContaining({ reason: 'election-over' }));
});

it('Single messages never skip a change to a variable', { tags: 'slow' }, async () => {
  const property = fc.property(arbitraryStart, (start) => {
    const page = open(start);
    page.updatePreferences(singleMessages);
    page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 1' });
    const worldAt = (event: number) => page.run().at(page.branch().id, event).world;
    let from = positionOf(page).event;
    for (const { event } of stepForward(page).slice(1)) {
      expect(variableRowsOf(worldAt(from), worldAt(event - 1)).filter(hasChangedCell)).toEqual([]);
      from = event;
    }
  });
  await fc.assert(property, { numRuns: sampleSize(10, 40) });
});

it('In an idle cluster, each step goes to the last reply to the next heartbeats', () => {
  const page = createRaftarium({ seed: 1, settings: { latency: [10, 10] } }, preferences);
  page.seekBy(1000);
  const times = stepForward(page).map(({ time }) => time);
  expect(times.slice(2)).toEqual(times.slice(1, -1).map((time) => time + 100));
  expect(page.playhead().moment.world.event.facts).toMatchObject([{ kind: 'append-acknowledged' }]);
});

it(
  'After the leader of three servers crashes, an uncontested election takes at most four steps',
  { tags: 'slow' },
  () => {
    const counts = Array.from({ length: 30 }, (_, seed) => {
      const page = createRaftarium({ seed }, preferences);
      const world = () => page.playhead().moment.world;
      page.seekBy(1000 + seed);
      page.dispatch({ do: 'kill', node: findLeader(world())!.id });
      let [steps, elections] = [0, 0];
      for (; findLeader(world()) == null; steps++) {
        page.stepOver(1);
        if (world().event.facts.some(({ kind }) => kind === 'election-started')) elections++;
      }
      return elections === 1 ? [steps] : [];
    }).flat();
    expect(counts.length).toBeGreaterThan(15);
    expect(Math.max(...counts)).toBeLessThanOrEqual(4);
  },
);

it('Split vote after a crash takes at most eight steps from the crash to the new leader', () => {
  const page = scenarioAt('split-after-crash', 200);
  const world = () => page.playhead().moment.world;
  const votes = () => world().servers.map(({ node }) => node.candidacy?.granted.length ?? 0);
  expect(world().event.facts).toContainEqual(expect.objectContaining({ node: 'S1' }));
  expect(findLeader(world())).toBeFalsy();
  const votesByStep: (readonly number[])[] = [];
  while (!findLeader(world())) {
    page.stepOver(1);
    votesByStep.push(votes());
  }
  expect(votesByStep).toContainEqual([0, 2, 2, 0, 0]);
  expect(votesByStep.length).toBeLessThanOrEqual(8);
});

it.each(['split-vote', 'leader-crash', 'figure-8'] as const)(
  'Steps through %s visit every stop, in both directions',
  { tags: 'slow' },
  (name) => {
    const page = scenarioAt(name);
    const stops = activeStops(page.store.getState());
    const shown = () => ({ ...positionOf(page), isAtStop: page.store.getState().isAtStop });
    const steps = [shown()];
    while (page.store.getState().lastStop?.place !== 'end') {
      page.stepOver(1);
      steps.push(shown());
    }
    const visited = steps.filter(({ isAtStop }) => isAtStop).map(({ time }) => time);
    expect(visited).toEqual(expect.arrayContaining(stops.slice(1).map(({ at }) => at)));
    page.goToStop(stops.at(-1)!);
    for (const step of steps.slice(1).toReversed()) {
      expect(shown()).toEqual(step);
      page.stepOver(-1);
    }
  },
);

describe('An animated step', () => {
  it('draws intermediate frames, and shows its result at the end', () => {
    const page = createRaftarium({ seed: 1 }, preferences);
    page.animateStepsWhile(() => true);
    page.stepOver(1);
    const { time, moment } = page.playhead();
    expect(page.visiblePlayhead().time).toBeGreaterThan(0);
    page.advanceStepAnimation(ROUND_ANIMATION_MS / 2);
    expect(page.visiblePlayhead().time / time).toBeCloseTo(0.5, 1);
    expect(page.store.getState().moment.world.events).toBe(0);
    page.advanceStepAnimation(ROUND_ANIMATION_MS / 2);
    expect(page.store.getState().moment).toBe(moment);
    expect(page.visiblePlayhead()).toBe(page.playhead());
  });

  it(
    'ends in the same state as an instant step, however it is interrupted',
    { tags: 'slow' },
    async () => {
      const calls = fc.constantFrom<(page: Raftarium) => unknown>(
        (page) => page.stepOver(1),
        (page) => page.stepOver(1),
        (page) => page.stepOver(-1),
        (page) => page.advanceStepAnimation(200),
        (page) => page.seekBy(30),
        (page) => page.pause(),
        (page) => page.undo(),
        (page) => page.dispatch({ do: 'time-out', node: 'S1' }),
        (page) => page.sendClientRequest('SET x = 1'),
      );
      const property = fc.property(fc.array(calls, { minLength: 20 }), (sequence) => {
        const [animated, immediate] = [true, false].map((isAnimated) => {
          const page = createRaftarium({ seed: 1 }, preferences);
          page.animateStepsWhile(() => isAnimated);
          for (const call of sequence) call(page);
          page.advanceStepAnimation(ROUND_ANIMATION_MS);
          const state = page.store.getState();
          return [
            positionOf(page),
            page.visiblePlayhead().time,
            state.clientRequest,
            currentHeadline(state, en),
          ];
        });
        expect(animated).toEqual(immediate);
      });
      await fc.assert(property, { numRuns: sampleSize(20, 60) });
    },
  );
});
