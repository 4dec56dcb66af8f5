import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment } from '../../../src/core/history/moment.js';
import { BUG_REPROS } from '../../../src/teaching/bug-lab/repros.js';
import { BUG_EDITS, type BugName } from '../../../src/core/edits/bugs.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import {
  ETCD_CAPABILITIES,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
} from '../../../src/core/raft/capabilities.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';
import { measureEditPerformance } from '../../../src/teaching/model-check/measure-edit-performance.js';
import { isLocalAction, type ModelMove } from '../../../src/teaching/model-check/model-move.js';
import {
  confirmInSimulation,
  type Counterexample,
} from '../../../src/teaching/model-check/confirm-in-simulation.js';
import { RandomSearcher } from '../../../src/teaching/model-check/random-searcher.js';
import { shrinkCounterexample } from '../../../src/teaching/model-check/shrink-counterexample.js';
import {
  searchForCounterexample,
  verdictOf,
  type ModelCheckQuery,
  type ModelCheckResult,
} from '../../../src/teaching/model-check/find-counterexample.js';
import { advanceWorldOneEvent } from '../../../src/core/simulation/advance-world.js';
import {
  createWorld,
  linkName,
  nextEventAt,
  findServer,
} from '../../../src/core/simulation/world.js';
import { IS_SOAK } from '../../support/sample-size.js';
import { SEED } from '../../support/seed.js';

/* Whole searches with all sizes take minutes: see soak.ts. */

function search(
  query: Partial<ModelCheckQuery>,
  isEnough: (found: ModelCheckResult) => boolean = () => false,
): ModelCheckResult {
  const work = searchForCounterexample({ edits: {}, capabilities: [], nodes: [3], ...query });
  for (;;) {
    const { done, value } = work.next();
    if (done === true || isEnough(value)) return value;
  }
}

const isUnsafe = (found: ModelCheckResult) => verdictOf(found) === 'unsafe';

const actionsIn = ({ broken }: ModelCheckResult): readonly string[] =>
  broken?.steps.flatMap((step) => ('move' in step ? step.move.action.what : [])) ?? [];

/** Checks that the edit causes the violation, and that each step matches its description. */
function expectValidCounterexample(broken: Counterexample | null): void {
  if (broken === null) throw new Error('nothing was found');
  expect(violationIn(broken)).toBe(broken.violation);
  expect(violationIn({ ...broken, origin: { ...broken.origin, edits: {} } })).toBeUndefined();
  expect(broken.steps.flatMap(({ lines }) => lines)).not.toEqual([]);
  expectEvents(broken);
  let world = createWorld(broken.origin);
  for (const { move, from, to, results } of broken.steps.filter((step) => 'move' in step)) {
    while (nextEventAt(world) <= from) world = advanceWorldOneEvent(world);
    const { servers, cuts } = world;
    const reached = servers.reduce(
      (bits, { id }, i) => bits + (cuts.includes(linkName(`S${move.node + 1}`, id)) ? 0 : 2 ** i),
      0,
    );
    expect(isLocalAction(move.action) || reached === move.group).toBe(true);
    while (nextEventAt(world) <= to) world = advanceWorldOneEvent(world);
    for (const fact of results) {
      const { commitIndex = 0, currentTerm = 0 } = findServer(world, fact.node)?.node ?? {};
      expect(fact.kind === 'committed' ? commitIndex >= fact.to : currentTerm >= fact.term).toBe(
        true,
      );
    }
  }
}

/** Each step leads to the last result that it names, and the last step to the violation. */
function expectEvents({ origin, steps }: Counterexample): void {
  let moment = createFirstMoment(origin);
  for (const [i, { event, results }] of steps.entries()) {
    while (moment.world.events < event) moment = nextMoment(moment);
    const { facts } = moment.world.event;
    const isViolation =
      moment.safety.violations[0]?.event === event || facts.some(({ kind }) => kind === 'panicked');
    expect(isViolation).toBe(i === steps.length - 1);
    expect(facts).toEqual(expect.arrayContaining(isViolation ? [] : results.slice(-1)));
  }
}

/** The property that a run violates in the simulation, or `panic`. */
function violationIn({ origin, steps }: Counterexample): string | undefined {
  let moment = createFirstMoment(origin);
  const end = steps.at(-1)?.event ?? 0;
  const panics = () => moment.world.event.facts.some(({ kind }) => kind === 'panicked');
  while (moment.safety.violations.length === 0 && !panics() && moment.world.events < end) {
    moment = nextMoment(moment);
  }
  return panics() ? 'panic' : moment.safety.violations[0]?.property;
}

/** For each bug that can cause a violation: the length of the shortest counterexample, and the cluster size. */
const SHORTEST_COUNTEREXAMPLES: Partial<Record<BugName, readonly [steps: number, nodes?: number]>> =
  {
    'votes-for-anyone': [2],
    'half-is-majority': [2],
    'candidate-keeps-term': [2],
    'vote-forgotten': [3],
    'term-forgotten': [3],
    'no-up-to-date-check': [3],
    'no-bounds-check': [3],
    'commits-blindly': [5],
    'votes-counted-twice': [3, 5],
    'later-term-wins': [3, 4],
    'log-forgotten': [4],
    'heartbeats-unchecked': [6],
    'late-votes-counted': [4],
    'always-truncates': [4],
    'match-is-last-index': [3],
    'appends-blindly': [4],
    'longer-log-wins': [5],
    'log-cut-on-stepping-down': [4],
    'tail-kept': [4],
    'commits-own-tail': [5],
    'reply-success-ignored': [5],
    'commits-old-terms': [6],
  };

/** Bugs for which any run will do, with the size of their cluster. */
const CLUSTER_SIZE_BY_BUG: Partial<Record<BugName, number>> = {
  'match-not-reset': 5,
  'pre-vote-is-vote': 3,
  'leader-counts-late-answers': 3,
  'sessions-not-in-snapshot': 3,
  'no-joint': 3,
  'single-without-no-op': 4,
};

/** Shortening a counterexample of these bugs takes long, so only a soak does it. Other tests take the first one. */
const SLOWLY_SHORTENED_BUGS: readonly string[] = IS_SOAK
  ? []
  : [
      'commits-own-tail',
      'longer-log-wins',
      'late-votes-counted',
      'tail-kept',
      'log-cut-on-stepping-down',
    ];

describe('The search for a counterexample', { timeout: 120_000 }, () => {
  it.each(
    Object.entries(SHORTEST_COUNTEREXAMPLES).filter(
      ([name]) => !SLOWLY_SHORTENED_BUGS.includes(name),
    ),
  )('finds the shortest one with %s', { tags: 'slow' }, (name, [steps, nodes = 3]) => {
    const verdict = name === 'no-bounds-check' ? 'crash' : 'unsafe';
    const { broken } = search({ edits: BUG_EDITS[name as BugName], nodes: [nodes] }, (found) => {
      const run = found.broken?.steps ?? [];
      return (
        verdictOf(found) === verdict && run.length <= steps && run.every((step) => 'move' in step)
      );
    });
    expect(broken?.steps).toHaveLength(steps);
    expectValidCounterexample(broken);
  });

  it.each([
    ...Object.entries(CLUSTER_SIZE_BY_BUG),
    ...SLOWLY_SHORTENED_BUGS.map((name) => [name, 3]),
  ] as [BugName, number][])('finds a counterexample with %s', { tags: 'slow' }, (name, nodes) => {
    const { capabilities = [] } = BUG_REPROS[name];
    const { broken } = search({ edits: BUG_EDITS[name], capabilities, nodes: [nodes] }, isUnsafe);
    expect(broken).not.toBeNull();
    expectValidCounterexample(broken);
  });

  it('shortens and plays a run in which a lease outlives a transfer', () => {
    const edits = BUG_EDITS['lease-outlives-transfer'];
    const cluster = createModelCluster(
      3,
      edits,
      withRequiredCapabilities(['lease-reads', 'transfer']),
    );
    const moves: readonly ModelMove[] = [
      { action: { what: 'time-out' }, node: 0, group: 0b011, delay: null },
      { action: { what: 'beat' }, node: 0, group: 0b011, delay: null },
      {
        action: { what: 'transfer', to: 'S2' },
        node: 0,
        group: 0b011,
        delay: { message: 0, isCopy: false },
      },
      { action: { what: 'late' }, node: 1, group: 0b110, delay: null },
      { action: { what: 'request' }, node: 1, group: 0b110, delay: null },
      { action: { what: 'read' }, node: 0, group: 0b001, delay: null },
    ];
    const needed = runGeneratorToEnd(shrinkCounterexample(cluster, moves, false));
    expect(needed).toEqual(moves.toSpliced(1, 1));
    expectValidCounterexample(runGeneratorToEnd(confirmInSimulation(cluster, needed)));
  });

  it('names the edited line at the step in which it changes the result', { tags: 'slow' }, () => {
    const { broken } = search({ edits: { 'disk-vote': 'null', stale: 'currentTerm > term' } });
    expect(
      broken?.steps.map((step) => ['move' in step && step.move.action.what, ...step.lines]),
    ).toEqual([['time-out'], ['restart', 'disk-vote'], ['time-out']]);
  });

  it('finds no counterexample for Figure 2, and reports its coverage', { tags: 'slow' }, () => {
    expect(search({}, ({ searched }) => searched.steps === 5)).toEqual({
      broken: null,
      stall: null,
      searched: { nodes: [3], steps: 5, randomRuns: 2978 },
    });
  });

  const lists = [
    ['lease-reads'] as const,
    ETCD_CAPABILITIES,
    CAPABILITY_NAMES.filter((name) => name !== 'joint-consensus'),
  ];

  it.each(lists.map((names) => [withRequiredCapabilities(names)]))(
    'raises no false alarm with %j',
    { tags: 'slow' },
    (capabilities) => {
      const random = new RandomSearcher(createModelCluster(3, {}, capabilities), SEED);
      for (let i = 0; i < 500; i++) expect(random.next()).toBeNull();
    },
  );

  it.each([
    ['an empty heartbeat', { 'follower-commit': 'leaderCommit' }, 'early-beat'],
    ['a late reply, for any edited line', { 'newer-reply': 'term ≠ currentTerm' }, 'late'],
  ])('has a model that includes %s', { tags: 'slow' }, (_, edits, what) => {
    const result = search({ edits }, (found) => actionsIn(found).includes(what));
    expect(actionsIn(result)).toContain(what);
    expectValidCounterexample(result.broken);
  });

  it('plays a second write while the first is in flight', () => {
    const commit =
      'N > 1 and count(matchIndex[i] ≥ N - 1) ≥ majority and log[N].term = currentTerm';
    const cluster = createModelCluster(3, { commit }, []);
    const moves: readonly ModelMove[] = [
      { action: { what: 'time-out' }, node: 0, group: 0b111, delay: null },
      { action: { what: 'two-requests' }, node: 0, group: 0b011, delay: null, trips: 1 },
      { action: { what: 'time-out' }, node: 1, group: 0b110, delay: null },
    ];
    const broken = runGeneratorToEnd(confirmInSimulation(cluster, moves));
    expect(broken?.violation).toBe('leader-completeness');
    expectValidCounterexample(broken);
  });

  it.each([{ 'append-reply': 'true' }, { 'first-match': 'oldMatchIndex' }])(
    'finds a long variant of Figure 8 with three servers for %j',
    { tags: 'slow' },
    (edits) => {
      const { broken } = search({ edits }, isUnsafe);
      expect(broken?.steps.length).toBeGreaterThan(6);
      expectValidCounterexample(broken);
    },
  );

  it('finds the same counterexample when a size without one is added', { tags: 'slow' }, () => {
    // This edit needs a long random run, and is harmless with a single server.
    const edits = { 'log-after-leading': 'commitIndex + 1' };
    const firstFound = (nodes: readonly number[]): Counterexample | null =>
      search({ edits, nodes }, isUnsafe).broken;
    const alone = firstFound([3]);
    expectValidCounterexample(alone);
    expect(firstFound([1, 3])).toEqual(alone);
    expect(firstFound([3, 4, 5])).not.toBeNull();
  });

  it('counts a crash in the runs that measure performance', { tags: 'slow' }, () => {
    // No other run of the search has such a long log.
    const edits = {
      'log-matches':
        'prevLogIndex ≤ lastLogIndex and log[prevLogIndex + ⌊prevLogIndex / 60⌋].term = prevLogTerm',
    };
    const { broken } = search({ edits }, (found) => found.broken !== null);
    expect(broken).toMatchObject({ violation: 'panic', origin: { settings: { loss: 0.1 } } });
    expectValidCounterexample(broken);
  });

  it(
    'finds a bug that needs four nodes only when clusters of four are searched',
    { tags: 'slow' },
    () => {
      const edits = { majority: '⌊(n + 1) / 2⌋' };
      expect(search({ edits }, ({ searched }) => searched.steps === 4).broken).toBeNull();
      expect(search({ edits, nodes: [3, 4] }).broken?.origin.nodes).toBe(4);
    },
  );
});

it('the cost of an edit includes elections that nobody wins', { tags: 'slow' }, () => {
  const { figure2, edited } = runGeneratorToEnd(
    measureEditPerformance({ edits: { vote: 'false' }, capabilities: [], nodes: [3] }),
  );
  expect(edited.elections).toBeGreaterThan(5 * figure2.elections);
});
