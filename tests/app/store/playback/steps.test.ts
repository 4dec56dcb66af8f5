import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { currentHeadline } from '../../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../../src/app/store/store.js';
import type { Origin } from '../../../../src/core/simulation/world.js';
import { en } from '../../../../src/i18n/en/words.js';
import { hasChangedCell, variableRowsOf } from '../../../../src/teaching/explain/variable-table.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { arbitraryFaultyOrigin } from '../../../support/random-runs.js';
import { factPattern } from '../../../support/words.js';

const STEPS = 12;
const preferences = { ...returningVisitorPreferences, everyEvent: false };

const positionOf = (page: Raftarium) => ({
  event: page.playhead().moment.world.events,
  time: page.playhead().time,
});

/** The positions before, between and after some steps forward. A run without running servers can end earlier. */
function stepForward(page: Raftarium) {
  const positions = [positionOf(page)];
  while (positions.length <= STEPS && page.peekNextStep() !== page.playhead().moment) {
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

describe('A step back', () => {
  it('undoes exactly one step forward, from any time of any run', () => {
    const property = fc.property(arbitraryStart, (start) => {
      const page = open(start);
      for (const position of stepForward(page).toReversed()) {
        expect(positionOf(page)).toEqual(position);
        page.stepOver(-1);
      }
    });
    fc.assert(property, { numRuns: 40 });
  });

  it('stops where steps forward do, also after a jump', () => {
    const property = fc.property(arbitraryStart, (start) => {
      const page = open(start);
      const steps = stepForward(page).slice(1);
      page.seekEvent(positionOf(page).event);
      for (const { event } of steps.toReversed()) {
        expect(positionOf(page).event).toBe(event);
        page.stepOver(-1);
      }
    });
    fc.assert(property, { numRuns: 60 });
  });
});

it.each([1, 2, 3, 138_035])(
  'Steps through an election show each counted vote, with seed %i',
  (seed) => {
    const page = createRaftarium({ seed, nodes: 9 }, preferences);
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

it('A step stops at a vote that arrives after the win', () => {
  const page = createRaftarium({ seed: 1 }, preferences);
  const facts = Array.from({ length: 7 }, () => {
    page.stepOver(1);
    return page.playhead().moment.world.event.facts;
  });
  expect(facts.flat()).toContainEqual(expect.objectContaining({ reason: 'election-over' }));
});

it('While Inspect is open, a step passes over no change of a variable', () => {
  const property = fc.property(arbitraryStart, (start) => {
    const page = open(start);
    page.selectTab('inspect');
    page.dispatch({ do: 'request', to: 'leader', command: 'SET x = 1' });
    const worldAt = (event: number) => page.run().at(page.branch().id, event).world;
    let from = positionOf(page).event;
    for (const { event } of stepForward(page).slice(1)) {
      expect(variableRowsOf(worldAt(from), worldAt(event - 1)).filter(hasChangedCell)).toEqual([]);
      from = event;
    }
  });
  fc.assert(property, { numRuns: 40 });
});
