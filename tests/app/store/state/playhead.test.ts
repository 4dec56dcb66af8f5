import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../../src/core/history/moment.js';
import { CLOCK_AXIS } from '../../../../src/core/history/run-axis.js';
import { isInFlight } from '../../../../src/core/simulation/exchange.js';
import { nextEventAt } from '../../../../src/core/simulation/world.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import {
  advancePlayhead,
  type MomentSource,
  type Playhead,
} from '../../../../src/app/store/state/playhead.js';
import {
  DEFAULT_PLAYBACK_SPEED,
  formatSpeed,
  gapSpeedFor,
  adjacentSpeed,
  PLAYBACK_SPEEDS,
} from '../../../../src/app/store/state/playback-speeds.js';
import { scenarioAt } from '../../../support/opened-scenario.js';

const start = (): Playhead => ({ moment: createFirstMoment(DEFAULT_RUN_ORIGIN), time: 0 });
/** Sees every event, and stops at none. */
const observing = (onMoment: (moment: Moment) => void) => (before: Moment) => {
  const moment = nextMoment(before);
  onMoment(moment);
  return { moment };
};
const pace = (speed: number) => ({
  speed,
  gapSpeed: gapSpeedFor(speed),
  highlightMs: () => 0,
  axis: CLOCK_AXIS,
});
const moments: MomentSource = { nextAt: ({ world }) => nextEventAt(world), next: nextMoment };

describe('The playhead', () => {
  it('lies at or after the last event and before the next one', () => {
    let playhead = start();
    for (let frame = 0; frame < 3000; frame++) {
      playhead = advancePlayhead(playhead, 16, pace(1 / 10), moments);
      expect(playhead.time).toBeGreaterThanOrEqual(playhead.moment.world.time);
      expect(playhead.time).toBeLessThan(nextEventAt(playhead.moment.world));
    }
    expect(playhead.moment.world.events).toBeGreaterThan(100);
  });

  it('keeps waiting for a reader if only a rounding error is left of the frame', () => {
    const waiting = { ...start(), time: 100, readingMs: 50 - 1e-13 };
    expect(advancePlayhead(waiting, 50, pace(1 / 50), moments).readingMs).toBe(0);
    expect(advancePlayhead(waiting, 51, pace(1 / 50), moments).time).toBeGreaterThan(100);
  });

  it('reaches the same moment whether time passes in one frame or in many', () => {
    const inOneStep = advancePlayhead(start(), 3000, pace(1), moments);
    let inManySteps = start();
    for (let frame = 0; frame < 300; frame++)
      inManySteps = advancePlayhead(inManySteps, 10, pace(1), moments);
    expect(inManySteps.time).toBeCloseTo(inOneStep.time, 6);
    expect(inManySteps.moment.world).toEqual(inOneStep.moment.world);
  });

  it('moves faster only while no message is in flight', () => {
    const quiet = advancePlayhead(start(), 100, pace(DEFAULT_PLAYBACK_SPEED), moments);
    expect(quiet.time).toBeCloseTo(100 * gapSpeedFor(DEFAULT_PLAYBACK_SPEED), 6);
    let busy = start();
    while (!busy.moment.world.exchanges.some(isInFlight))
      busy = advancePlayhead(busy, 1, pace(1), moments);
    const later = advancePlayhead(busy, 10, pace(DEFAULT_PLAYBACK_SPEED), moments);
    expect(later.time - busy.time).toBeCloseTo(10 * DEFAULT_PLAYBACK_SPEED, 6);
  });

  it('does not move faster while timers race to settle a split vote', () => {
    const page = scenarioAt('split-vote', 145);
    while (page.playhead().moment.world.exchanges.some(isInFlight)) page.stepEvent();
    const from = page.playhead();
    const later = advancePlayhead(from, 10, pace(DEFAULT_PLAYBACK_SPEED), moments);
    expect(later.time - from.time).toBeCloseTo(10 * DEFAULT_PLAYBACK_SPEED, 6);
  });

  it.each([
    ['a headline', { readingMs: 30 }],
    ['a highlight', { highlightProgress: 0.7 }],
  ])('moves only for the part of a frame that is left after the wait for %s', (_, wait) => {
    const speeds = { ...pace(1), gapSpeed: 1, highlightMs: () => 100 };
    expect(advancePlayhead({ ...start(), ...wait }, 50, speeds, moments).time).toBeCloseTo(20, 6);
  });

  it.each([
    [49, undefined],
    [50, 'question'],
    [500, 'question'],
  ])('stays at a step’s last event, and pauses when its animation ends (%i ms)', (ms, reason) => {
    const speeds = { ...pace(1), highlightMs: () => 100 };
    const from = { ...start(), highlightProgress: 0.5 };
    const playhead = advancePlayhead(from, ms, speeds, moments, undefined, undefined, () => true);
    expect([playhead.time, playhead.interruptedBy]).toEqual([0, reason]);
  });

  it('slows down 3 ms before the next event', () => {
    const due = nextEventAt(start().moment.world);
    const near = advancePlayhead(
      { ...start(), time: due - 3 },
      10,
      pace(DEFAULT_PLAYBACK_SPEED),
      moments,
    );
    expect(near.time).toBeCloseTo(due - 3 + 10 * DEFAULT_PLAYBACK_SPEED, 6);
    const far = advancePlayhead(
      { ...start(), time: due - 3.1 },
      10,
      pace(DEFAULT_PLAYBACK_SPEED),
      moments,
    );
    expect(far.time).toBeGreaterThan(due - 3.1 + 10 * DEFAULT_PLAYBACK_SPEED);
  });

  it('stops right after an event that interrupts it, and returns the reason', () => {
    const stopped = advancePlayhead(start(), 10_000, pace(1), moments, (before) => ({
      moment: nextMoment(before),
      ...(before.world.events === 2 && { interruptedBy: 'violation' }),
    }));
    expect(stopped.interruptedBy).toBe('violation');
    expect(stopped.moment.world.events).toBe(3);
    expect(stopped.time).toBe(stopped.moment.world.time);
  });

  it('stops at an event’s time when it is interrupted before that event', () => {
    const stopped = advancePlayhead(start(), 10_000, pace(1), moments, (moment) =>
      moment.world.events === 3
        ? { moment, interruptedBy: 'question' }
        : { moment: nextMoment(moment) },
    );
    expect(stopped.moment.world.events).toBe(3);
    expect(stopped.time).toBe(nextEventAt(stopped.moment.world));
  });

  it('reaches the default run’s first leader within five real seconds at the default speed', () => {
    let leader: number | null = null;
    const observer = observing(({ votes, world }) => {
      if (votes.last()?.leader != null) leader ??= world.time;
    });
    advancePlayhead(start(), 5000, pace(DEFAULT_PLAYBACK_SPEED), moments, observer);
    expect(leader).not.toBeNull();
  });

  it('shows elections, heartbeats and a committed request within the first minute', () => {
    const kinds = new Set<string>();
    const observer = observing(({ world }) => {
      for (const { kind } of world.event.facts) kinds.add(kind);
    });
    advancePlayhead(start(), 60_000, pace(DEFAULT_PLAYBACK_SPEED), moments, observer);
    expect([...kinds]).toEqual(
      expect.arrayContaining(['became-leader', 'heartbeat-sent', 'committed', 'commit-learned']),
    );
  });
});

describe('Playback speeds', () => {
  it('go from a thousandth of real time to twenty times', () => {
    expect(PLAYBACK_SPEEDS[0]).toBe(1 / 1000);
    expect(PLAYBACK_SPEEDS.at(-1)).toBe(20);
    expect([...PLAYBACK_SPEEDS]).toEqual(PLAYBACK_SPEEDS.toSorted((a, b) => a - b));
    expect(PLAYBACK_SPEEDS).toContain(DEFAULT_PLAYBACK_SPEED);
  });

  it('let a message of the default latency fly for about a second', () => {
    const [min, max] = [10 / DEFAULT_PLAYBACK_SPEED, 25 / DEFAULT_PLAYBACK_SPEED];
    expect((min + max) / 2).toBeGreaterThan(600);
    expect((min + max) / 2).toBeLessThan(1200);
  });

  it('are formatted as fractions when below 1', () => {
    expect(formatSpeed(1 / 50)).toBe('1/50');
    expect(formatSpeed(20)).toBe('20');
  });

  it('shift step by step and stay within both ends', () => {
    expect(adjacentSpeed(1 / 50, 1)).toBe(1 / 20);
    expect(adjacentSpeed(1 / 50, -1)).toBe(1 / 100);
    expect(adjacentSpeed(20, 1)).toBe(20);
    expect(adjacentSpeed(1 / 1000, -1)).toBe(1 / 1000);
  });

  it('are never slower during quiet periods', () => {
    for (const speed of PLAYBACK_SPEEDS) expect(gapSpeedFor(speed)).toBeGreaterThanOrEqual(speed);
  });
});
