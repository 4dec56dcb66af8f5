import { describe, expect, it } from 'vitest';
import {
  MAX_LOOK_BACK_EVENTS,
  BranchWorldCache,
} from '../../../src/teaching/explain/branch-world-cache.js';
import { Run } from '../../../src/core/history/run.js';

/** A run with this number of events and no faults. */
function runWithoutFaults(events: number): Run {
  const run = new Run({ seed: 1 });
  while (run.branch(0).tip.world.events < events) run.next(0, run.branch(0).tip);
  return run;
}

describe('The history of a branch', () => {
  const run = runWithoutFaults(MAX_LOOK_BACK_EVENTS + 3000);
  const history = new BranchWorldCache(run, 0);

  it('returns the world after any event, and throws beyond the end', () => {
    for (const events of [0, 1, 127, 128, 129, 1000, 999]) {
      expect(history.worldAt(events)).toEqual(run.at(0, events).world);
    }
    expect(() => history.worldAt(run.branch(0).tip.world.events + 1)).toThrow(RangeError);
  });

  it('finds the event since which a condition has held', { tags: 'slow' }, () => {
    for (const began of [1, 2, 127, 128, 129, 700, 1990, 2000]) {
      expect(history.findStartOfCondition(2000, ({ events }) => events >= began)).toBe(began);
    }
    for (const began of [2500, 20_000, 33_000]) {
      expect(history.findStartOfCondition(33_000, ({ events }) => events >= began)).toBe(began);
    }
  });

  it('returns 0 for a condition that always held, and null beyond the search limit', () => {
    expect(history.findStartOfCondition(0, () => true)).toBe(0);
    expect(history.findStartOfCondition(900, () => true)).toBe(0);
    expect(history.findStartOfCondition(MAX_LOOK_BACK_EVENTS, () => true)).toBe(0);
    expect(history.findStartOfCondition(MAX_LOOK_BACK_EVENTS + 2500, () => true)).toBeNull();
    expect(
      history.findStartOfCondition(MAX_LOOK_BACK_EVENTS + 2500, ({ events }) => events >= 1),
    ).toBeNull();
  });

  it('notices a recent interruption of a single event', () => {
    expect(history.findStartOfCondition(2000, ({ events }) => events !== 1500)).toBe(1501);
  });
});
