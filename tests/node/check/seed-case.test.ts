import { expect, it } from 'vitest';
import { areDifferentTimeouts, areSameTimeouts } from '../../../src/node/check/cases/seed-case.js';
import { checkNode } from '../../../src/node/check/check-node.js';
import type { StartNode } from '../../../src/node/check/node-under-test.js';
import { sampleSize } from '../../support/sample-size.js';
import { simulatedNodes } from './simulated-node.js';
import { seededRandom } from './mutants/virtual-clock.js';

type Timeout = (random: number, election: number) => number;

const TIMEOUTS: Record<string, Timeout> = {
  'the usual range': (random) => 150 + 150 * random,
  'a narrow range': (random) => 150 + 50 * random,
  seconds: (random) => 1000 + 1000 * random,
  'a backoff': (random, election) => 150 * (1 + election + random),
  'a limited backoff': (random, election) => 150 * Math.min(2 ** election, 4) + 100 * random,
  'two values': (random) => (random < 0.5 ? 1000 : 2000),
};

/** Counts the pairs of processes, out of 2,000, whose timeouts are judged to be equal. Each is up to 4 ms late. */
function countMatches(timeout: Timeout, hasOneSeed: boolean): number {
  const random = seededRandom(5);
  const draw = () => Array.from({ length: 10 }, random);
  const measure = (values: readonly number[]) =>
    values.map((value, i) => timeout(value, i) + 4 * random());
  return Array.from({ length: 2000 }, draw).filter((first) =>
    areSameTimeouts(measure(first), measure(hasOneSeed ? first : draw())),
  ).length;
}

it.each(Object.entries(TIMEOUTS))(
  'tells two seeds apart with %s',
  { tags: 'slow' },
  (_, timeout) => {
    // An accusation needs six such matches in a row.
    expect(countMatches(timeout, false)).toBeLessThan(10);
  },
);

it.each(['the usual range', 'seconds', 'a backoff'])(
  'recognizes one seed with %s',
  { tags: 'slow' },
  (name) => {
    expect(countMatches(TIMEOUTS[name]!, true)).toBeGreaterThan(1980);
  },
);

it('recognizes one seed in a node that polls its deadline every 10 ms on a busy machine', () => {
  // Python's numbers after `random.seed(42)`, from the second on.
  const drawn = [0.025, 0.275, 0.223, 0.736, 0.677, 0.892, 0.087, 0.422, 0.03, 0.219];
  const random = seededRandom(5);
  const measure = () => drawn.map((value) => 150 + 150 * value + 10 * random() + 16 * random());
  const matches = Array.from({ length: 200 }, () => areSameTimeouts(measure(), measure()));
  expect(matches.filter(Boolean).length).toBeGreaterThan(196);
});

it('shows that two seeds differ, unless the replies were as uneven as the timeouts', () => {
  const random = seededRandom(3);
  const [first, second] = [0, 1].map(() => Array.from({ length: 10 }, () => 150 + 150 * random()));
  const differWith = (replyTimes: readonly number[]) =>
    areDifferentTimeouts({ timeouts: first!, replyTimes }, { timeouts: second!, replyTimes });
  expect([differWith([1, 2, 5]), differWith([1, 2, 120])]).toEqual([true, false]);
});

type Stalls = readonly [chance: number, longest: number];

/** Starts nodes on a simulated clock. A new process replaces the first, and its clock begins again. */
function seededBy(seedOf: (id: number) => number, stalls: Stalls, machine: number): StartNode {
  const noise = seededRandom(machine);
  return async (servers, onCall) => {
    const startAs = (id: number) =>
      simulatedNodes({ seed: seedOf(id), stalls, noise })(servers, onCall);
    let node = await startAs(0);
    return {
      traits: node.traits,
      now: () => node.now(),
      waitForCall: (ms) => node.waitForCall(ms),
      requestVote: (request) => node.requestVote(request),
      appendEntries: (request) => node.appendEntries(request),
      submit: (command) => node.submit(command),
      restart: () => node.restart(),
      stop: () => node.stop(),
      longestStall: () => 0,
      withOutput: String,
      async restartAfresh() {
        node = await startAs(0);
      },
      async restartWithOtherId() {
        node = await startAs(1);
      },
    };
  };
}

async function verdictOn(seedOf: (id: number) => number, stalls: Stalls = [0, 0], machine = 1) {
  const only = ['starts-elections', 'own-seed'];
  const options = { canSubmit: false, isDurable: false, concurrency: 1, only };
  return (await checkNode(seededBy(seedOf, stalls, machine), options)).at(-1)?.verdict;
}

function seedFromClock(): () => number {
  const clock = seededRandom(9);
  return () => Math.ceil(1e9 * clock());
}

it.each<[string, (id: number) => number, string]>([
  ['a fixed seed', () => 42, 'broken'],
  ['a seed from the id', (id) => 42 + 7919 * id, 'passed'],
  ['a seed from the clock', seedFromClock(), 'passed'],
])('judges a node with %s', async (_, seedOf, verdict) => {
  expect(await verdictOn(seedOf)).toBe(verdict);
});

it('leaves a fixed seed undecided on a machine that delays everything', async () => {
  expect(await verdictOn(() => 42, [1, 100])).toBe('undecided');
});

const verdictsOn = async (seedOf: (id: number) => number, stalls: Stalls) =>
  new Set(
    await Promise.all(
      Array.from({ length: sampleSize(8, 200) }, (_, i) => verdictOn(seedOf, stalls, i)),
    ),
  );

it.each<Stalls>([
  [0.02, 300],
  [0.05, 150],
  [0.2, 100],
  [1, 30],
  [1, 60],
  [1, 300],
])(
  'never passes a fixed seed if %d of all events are up to %i ms late',
  { tags: 'slow' },
  async (...stalls) => {
    expect(await verdictsOn(() => 42, stalls)).not.toContain('passed');
  },
);

it.each<Stalls>([
  [0.02, 300],
  [1, 20],
])(
  'passes random seeds if %d of all events are up to %i ms late',
  { tags: 'slow' },
  async (...stalls) => {
    expect(await verdictsOn(seedFromClock(), stalls)).toEqual(new Set(['passed']));
  },
);
