import { describe, expect, it } from 'vitest';
import { begin, next, type Moment } from '../../../src/core/history/moment.js';
import { isFlying } from '../../../src/core/simulation/exchange.js';
import { nextEventAt } from '../../../src/core/simulation/world.js';
import { opening } from '../../../src/app/store/default-run.js';
import { glide, type Course, type Playhead, type Stops } from '../../../src/app/store/playback.js';
import {
  DEFAULT_SPEED,
  formatSpeed,
  quietSpeed,
  shiftSpeed,
  SPEEDS,
} from '../../../src/app/store/speeds.js';

const start = (): Playhead => ({ moment: begin(opening), time: 0 });
const never = () => false;
const onward: Stops = { before: never, after: never };
/** Sees every event, and stops at none. */
const watching = (see: (moment: Moment) => void): Stops => ({
  before: never,
  after(moment) {
    see(moment);
    return false;
  },
});
const pace = (speed: number) => ({ speed, quiet: quietSpeed(speed) });
const course: Course = { nextAt: ({ world }) => nextEventAt(world), next };

describe('The playhead', () => {
  it('lies at or after the last event and before the next one', () => {
    let playhead = start();
    for (let frame = 0; frame < 3000; frame++) {
      playhead = glide(playhead, 16, pace(1 / 10), course, onward);
      expect(playhead.time).toBeGreaterThanOrEqual(playhead.moment.world.time);
      expect(playhead.time).toBeLessThan(nextEventAt(playhead.moment.world));
    }
    expect(playhead.moment.world.events).toBeGreaterThan(100);
  });

  it('reaches the same moment whether time passes in one frame or in many', () => {
    const once = glide(start(), 3000, pace(1), course, onward);
    let often = start();
    for (let frame = 0; frame < 300; frame++) often = glide(often, 10, pace(1), course, onward);
    expect(often.time).toBeCloseTo(once.time, 6);
    expect(often.moment.world).toEqual(once.moment.world);
  });

  it('moves faster only while no message is in flight', () => {
    const quiet = glide(start(), 100, pace(DEFAULT_SPEED), course, onward);
    expect(quiet.time).toBeCloseTo(100 * quietSpeed(DEFAULT_SPEED), 6);
    let busy = start();
    while (!busy.moment.world.exchanges.some(isFlying))
      busy = glide(busy, 1, pace(1), course, onward);
    const later = glide(busy, 10, pace(DEFAULT_SPEED), course, onward);
    expect(later.time - busy.time).toBeCloseTo(10 * DEFAULT_SPEED, 6);
  });

  it('slows down 3 ms before the next event', () => {
    const due = nextEventAt(start().moment.world);
    const near = glide({ ...start(), time: due - 3 }, 10, pace(DEFAULT_SPEED), course, onward);
    expect(near.time).toBeCloseTo(due - 3 + 10 * DEFAULT_SPEED, 6);
    const far = glide({ ...start(), time: due - 3.1 }, 10, pace(DEFAULT_SPEED), course, onward);
    expect(far.time).toBeGreaterThan(due - 3.1 + 10 * DEFAULT_SPEED);
  });

  it('stops right after an event when the `after` condition holds', () => {
    const seen: Moment[] = [];
    const stopped = glide(start(), 10_000, pace(1), course, {
      before: never,
      after(moment) {
        seen.push(moment);
        return seen.length === 3;
      },
    });
    expect(seen).toHaveLength(3);
    expect(stopped.moment).toBe(seen[2]);
    expect(stopped.time).toBe(stopped.moment.world.time);
  });

  it('stops at an event’s time, without applying it, when the `before` condition holds', () => {
    const stopped = glide(start(), 10_000, pace(1), course, {
      before: ({ world }) => world.events === 3,
      after: never,
    });
    expect(stopped.moment.world.events).toBe(3);
    expect(stopped.time).toBe(nextEventAt(stopped.moment.world));
  });

  it('reaches the default run’s first leader within five real seconds at the default speed', () => {
    let leader: number | null = null;
    const watch = watching(({ votes, world }) => {
      if (votes.last()?.leader != null) leader ??= world.time;
    });
    glide(start(), 5000, pace(DEFAULT_SPEED), course, watch);
    expect(leader).not.toBeNull();
  });

  it('shows elections, heartbeats and a committed request within the first minute', () => {
    const kinds = new Set<string>();
    const watch = watching(({ world }) => {
      for (const { kind } of world.event.facts) kinds.add(kind);
    });
    glide(start(), 60_000, pace(DEFAULT_SPEED), course, watch);
    expect([...kinds]).toEqual(
      expect.arrayContaining(['became-leader', 'heartbeat-sent', 'committed', 'commit-learned']),
    );
  });
});

describe('Playback speeds', () => {
  it('go from a thousandth of real time to twenty times', () => {
    expect(SPEEDS[0]).toBe(1 / 1000);
    expect(SPEEDS.at(-1)).toBe(20);
    expect([...SPEEDS]).toEqual(SPEEDS.toSorted((a, b) => a - b));
    expect(SPEEDS).toContain(DEFAULT_SPEED);
  });

  it('let a message of the default latency fly for about a second', () => {
    const [least, most] = [10 / DEFAULT_SPEED, 25 / DEFAULT_SPEED];
    expect((least + most) / 2).toBeGreaterThan(600);
    expect((least + most) / 2).toBeLessThan(1200);
  });

  it('are formatted as fractions when below 1', () => {
    expect(formatSpeed(1 / 50)).toBe('1/50');
    expect(formatSpeed(20)).toBe('20');
  });

  it('shift step by step and stay within both ends', () => {
    expect(shiftSpeed(1 / 50, 1)).toBe(1 / 20);
    expect(shiftSpeed(1 / 50, -1)).toBe(1 / 100);
    expect(shiftSpeed(20, 1)).toBe(20);
    expect(shiftSpeed(1 / 1000, -1)).toBe(1 / 1000);
  });

  it('are never slower during quiet periods', () => {
    for (const speed of SPEEDS) expect(quietSpeed(speed)).toBeGreaterThanOrEqual(speed);
  });
});
