import { describe, expect, it } from 'vitest';
import {
  animatedPlayhead,
  planStepAnimation,
} from '../../../../src/app/store/state/step-animation.js';
import { nextMoment } from '../../../../src/core/history/moment.js';
import { CLOCK_AXIS } from '../../../../src/core/history/run-axis.js';
import { playMoves, timeOut } from '../../../support/short-runs.js';

/** Plans a step between two times of an election. The requests arrive at 10 ms, and the votes at 20 ms. */
function stepBetween(from: number, to: number, maxMs = 1000) {
  const [origin, target] = [from, to].map((time) => ({
    moment: playMoves([timeOut('S1'), time]),
    time,
  }));
  return planStepAnimation(origin!, target!, CLOCK_AXIS, nextMoment, maxMs);
}

const timesOf = (from: number, to: number, ...realMs: number[]) =>
  realMs.map((ms) => animatedPlayhead(stepBetween(from, to)!, ms).time);

const termsAt = (ms: number) =>
  animatedPlayhead(stepBetween(0, 20)!, ms).moment.world.servers.map(
    ({ node }) => node.currentTerm,
  );

describe('A step’s animation', () => {
  it('lasts longer for a longer step, from half a second up to its limit', () => {
    expect([1, 6, 20].map((to) => stepBetween(0, to)?.durationMs)).toEqual([500, 750, 1000]);
    expect(stepBetween(0, 20, 500)?.durationMs).toBe(500);
  });

  it('is left out if no time passes', () => {
    expect(stepBetween(5, 5)).toBeNull();
  });

  it('moves evenly over its whole duration, forwards and backwards', () => {
    expect(timesOf(0, 20, 0, 250, 1000)).toEqual([0, 5, 20]);
    expect(timesOf(20, 0, 0, 125, 500)).toEqual([20, 15, 0]);
  });

  it('draws an event from its own time on', () => {
    expect([termsAt(499), termsAt(500)]).toEqual([
      [1, 0, 0],
      [1, 1, 1],
    ]);
  });
});
