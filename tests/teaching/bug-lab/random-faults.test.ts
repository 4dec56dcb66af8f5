// @module-tag slow
import { describe, expect, it } from 'vitest';
import { measureRun, type RunMetrics } from '../../../src/teaching/bug-lab/measure-run.js';
import type { BugName } from '../../../src/core/edits/bugs.js';
import { EMPTY_SAFETY_CHECKER_STATE, checkSafety } from '../../../src/core/safety/check-safety.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { createWorld, nextEventAt, type Origin } from '../../../src/core/simulation/world.js';
import { SEED } from '../../support/seed.js';

/** Number of runs within which random faults show a bug. */
const MAX_RUNS = 200;
const DURATION_MS = 5000;

const faultCommands: readonly SimulationCommand[] = [
  { do: 'weather', strength: 0.5 },
  { do: 'stream', to: 'leader', every: 60 },
];

function origin(seed: number, bug: BugName | null, commands: readonly SimulationCommand[]): Origin {
  const enableBug: SimulationCommand = { do: 'mistake', mistake: bug, node: null };
  const agenda = [enableBug, ...commands].map((command) => ({ at: 0, command }));
  return { seed, nodes: seed % 2 === 0 ? 5 : 3, agenda };
}

function withRandomFaults(seed: number, bug: BugName | null): Origin {
  return origin(seed, bug, faultCommands);
}

/** The first broken property in a few seconds with random faults; null if there is none. */
function firstViolationIn(from: Origin): string | null {
  let world = createWorld(from);
  let safety = EMPTY_SAFETY_CHECKER_STATE;
  while (nextEventAt(world) <= DURATION_MS) {
    const before = world;
    world = advanceWorldOneEvent(before);
    safety = checkSafety(safety, before, world);
    const [violation] = safety.violations;
    if (violation !== undefined) return violation.property;
    if (world.event.facts.some(({ kind }) => kind === 'panicked')) return 'panic';
  }
  return null;
}

/** All first violations in this number of runs. Stops at the wanted one. */
function findViolations(bug: BugName | null, maxRuns: number, wanted: string | null): Set<string> {
  const violations = new Set<string>();
  for (let seed = SEED; seed < SEED + maxRuns; seed++) {
    const violation = firstViolationIn(withRandomFaults(seed, bug));
    if (violation !== null) violations.add(violation);
    if (violation !== null && violation === wanted) break;
  }
  return violations;
}

/** A period of random faults, then none, and one request. */
function withFaultsThenRequest(seed: number, bug: BugName | null): Origin {
  const from = origin(seed, bug, [{ do: 'meet' }, { do: 'weather', strength: 0.3 }]);
  const endFaults = { at: 5000, command: { do: 'weather', strength: 0 } } as const;
  const request = { do: 'request', to: 'leader', command: 'SET x = 1' } as const;
  return { ...from, agenda: [...(from.agenda ?? []), endFaults, { at: 7000, command: request }] };
}

const cache = new Map<string, RunMetrics>();

/** The measurements of a run, cached for all tests that use them. */
function cachedMetrics(from: Origin): RunMetrics {
  const name = JSON.stringify(from);
  const metrics = cache.get(name) ?? measureRun(from);
  cache.set(name, metrics);
  return metrics;
}

/** The sum of a measurement over this number of runs. */
function sum(
  metric: keyof RunMetrics,
  bug: BugName | null,
  originFor = withFaultsThenRequest,
  count = 20,
): number {
  let all = 0;
  for (let seed = SEED; seed < SEED + count; seed++)
    all += cachedMetrics(originFor(seed, bug))[metric];
  return all;
}

describe(`random faults (SEED=${SEED})`, { timeout: 120_000 }, () => {
  it.each([
    ['reply-success-ignored', 'leader-completeness'],
    ['no-bounds-check', 'panic'],
    ['votes-for-anyone', 'election-safety'],
    ['log-forgotten', 'leader-completeness'],
    ['half-is-majority', 'election-safety'],
    ['no-up-to-date-check', 'leader-completeness'],
    ['later-term-wins', 'leader-completeness'],
    ['always-truncates', 'leader-completeness'],
    ['tail-kept', 'log-matching'],
    ['appends-blindly', 'log-matching'],
    ['commits-blindly', 'panic'],
    ['match-is-last-index', 'leader-completeness'],
    ['heartbeats-unchecked', 'panic'],
  ] as const)('expose the bug %s through %s', (bug, property) => {
    expect(findViolations(bug, MAX_RUNS, property)).toContain(property);
  });

  it.each([null, 'commits-old-terms', 'late-acks-counted', 'match-not-reset'] as const)(
    'break nothing with the bug %s, which needs a scripted run or is no bug',
    (bug) => {
      expect([...findViolations(bug, 10, null)]).toEqual([]);
    },
  );

  it.each([
    ['one-timer', 'elections', 2],
    ['heartbeats-do-not-count', 'elections', 2],
    ['timeouts-not-random', 'leaderless', 1.5],
    ['candidate-keeps-term', 'leaderless', 2],
  ] as const)('with the bug %s raise the metric %s', (bug, metric, times) => {
    expect(sum(metric, bug)).toBeGreaterThan(times * sum(metric, null));
  });

  it('with refusals-restart-timer leave the cluster leaderless for longer', () => {
    const wrong = sum('leaderless', 'refusals-restart-timer', withRandomFaults, 40);
    expect(wrong).toBeGreaterThan(1.1 * sum('leaderless', null, withRandomFaults, 40));
  });

  it('with reply-term-ignored keep a leader in place after a reply from a later term', () => {
    expect(sum('stale', 'reply-term-ignored')).toBeGreaterThan(0);
    expect(sum('stale', null)).toBe(0);
  });

  it('with log-from-zero leave a request uncommitted', () => {
    expect(sum('committed', 'log-from-zero')).toBe(0);
    expect(sum('committed', null)).toBeGreaterThan(15);
  });
});
