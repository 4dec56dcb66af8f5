import { expect, it } from 'vitest';
import { mainEventsOf } from '../../../src/teaching/story/main-events.js';
import { STORY_LIMITS } from '../../../src/teaching/story/merge-events.js';
import { findRowsStart, listRowsAfter } from '../../../src/teaching/story/story-rows.js';
import { automatic } from '../../support/outage-runs.js';
import { playMoves, USUAL_TIMEOUTS } from '../../support/short-runs.js';

function playFaults(seed: number, ms: number) {
  const moves = [automatic(200), { do: 'weather', strength: 0.5 } as const, ms];
  const moment = playMoves(moves, { ...USUAL_TIMEOUTS, seed });
  return { moment, events: mainEventsOf(moment.feed, undefined, STORY_LIMITS).items };
}

it('Story builds all rows of a short run', () => {
  const { moment, events } = playFaults(1, 2000);
  expect(findRowsStart(events, moment, moment.world.events, 60)).toBe(0);
});

it.each([1, 2, 3])(
  'Story builds only the later rows of a long run, and shows the same ones, with seed %i',
  { tags: 'slow' },
  (seed) => {
    const { moment, events } = playFaults(seed, 60_000);
    const all = listRowsAfter(events, moment);
    const rows = listRowsAfter(events, moment, findRowsStart(events, moment, Infinity, 60));
    expect(rows.length).toBeLessThan(all.length / 2);
    expect(rows.slice(-250)).toEqual(all.slice(-250));
  },
);
