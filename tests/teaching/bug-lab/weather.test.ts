import { describe, expect, it } from 'vitest';
import { figuresOf, type Figures } from '../../../src/teaching/bug-lab/metrics.js';
import type { MistakeName } from '../../../src/core/edits/bugs.js';
import { nothingSeen, observe } from '../../../src/core/safety/safety.js';
import { advance } from '../../../src/core/simulation/advance.js';
import type { Command } from '../../../src/core/simulation/command.js';
import { createWorld, nextEventAt, type Origin } from '../../../src/core/simulation/world.js';
import { SEED } from '../../support/seed.js';

/** Number of runs within which random faults show a bug. */
const RUNS = 200;
const LONG = 5000;

const stormy: readonly Command[] = [
  { do: 'weather', strength: 0.5 },
  { do: 'stream', to: 'leader', every: 60 },
];

function origin(seed: number, mistake: MistakeName | null, commands: readonly Command[]): Origin {
  const wrong: Command = { do: 'mistake', mistake, node: null };
  const agenda = [wrong, ...commands].map((command) => ({ at: 0, command }));
  return { seed, nodes: seed % 2 === 0 ? 5 : 3, agenda };
}

function storm(seed: number, mistake: MistakeName | null): Origin {
  return origin(seed, mistake, stormy);
}

/** The first broken property in a few seconds with random faults; null if there is none. */
function breaksIn(from: Origin): string | null {
  let world = createWorld(from);
  let safety = nothingSeen;
  while (nextEventAt(world) <= LONG) {
    const before = world;
    world = advance(before);
    safety = observe(safety, before, world);
    const [violation] = safety.violations;
    if (violation !== undefined) return violation.property;
    if (world.event.facts.some(({ kind }) => kind === 'panicked')) return 'panic';
  }
  return null;
}

/** All first violations in this number of runs. Stops at the wanted one. */
function found(mistake: MistakeName | null, most: number, wanted: string | null): Set<string> {
  const harm = new Set<string>();
  for (let seed = SEED; seed < SEED + most; seed++) {
    const what = breaksIn(storm(seed, mistake));
    if (what !== null) harm.add(what);
    if (what !== null && what === wanted) break;
  }
  return harm;
}

/** A period of random faults, then none, and one request. */
function shaken(seed: number, mistake: MistakeName | null): Origin {
  const from = origin(seed, mistake, [{ do: 'meet' }, { do: 'weather', strength: 0.3 }]);
  const fair = { at: 5000, command: { do: 'weather', strength: 0 } } as const;
  const request = { do: 'request', to: 'leader', command: 'SET x = 1' } as const;
  return { ...from, agenda: [...(from.agenda ?? []), fair, { at: 7000, command: request }] };
}

const known = new Map<string, Figures>();

/** The measurements of a run, cached for all tests that use them. */
function figuresFrom(from: Origin): Figures {
  const name = JSON.stringify(from);
  const figures = known.get(name) ?? figuresOf(from);
  known.set(name, figures);
  return figures;
}

/** The sum of a measurement over this number of runs. */
function sum(
  figure: keyof Figures,
  mistake: MistakeName | null,
  begin = shaken,
  count = 20,
): number {
  let all = 0;
  for (let seed = SEED; seed < SEED + count; seed++)
    all += figuresFrom(begin(seed, mistake))[figure];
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
  ] as const)('expose the bug %s through %s', (mistake, property) => {
    expect(found(mistake, RUNS, property)).toContain(property);
  });

  it.each([null, 'commits-old-terms', 'late-acks-counted', 'match-not-reset'] as const)(
    'break nothing with the bug %s, which needs a scripted run or is no bug',
    (mistake) => {
      expect([...found(mistake, 10, null)]).toEqual([]);
    },
  );

  it.each([
    ['one-timer', 'elections', 2],
    ['heartbeats-do-not-count', 'elections', 2],
    ['timeouts-not-random', 'leaderless', 1.5],
    ['candidate-keeps-term', 'leaderless', 2],
  ] as const)('with the bug %s raise the metric %s', (mistake, figure, times) => {
    expect(sum(figure, mistake)).toBeGreaterThan(times * sum(figure, null));
  });

  it('with refusals-restart-timer leave the cluster leaderless for longer', () => {
    const wrong = sum('leaderless', 'refusals-restart-timer', storm, 40);
    expect(wrong).toBeGreaterThan(1.1 * sum('leaderless', null, storm, 40));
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
