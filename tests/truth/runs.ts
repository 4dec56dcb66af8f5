import { Run } from '../../src/core/history/run.js';
import { runSetupOfRepro, type BugRepro } from '../../src/teaching/bug-lab/repro-builders.js';
import { BUG_REPROS as repros } from '../../src/teaching/bug-lab/repros.js';
import { BUG_EDITS, type BugName } from '../../src/core/edits/bugs.js';
import { CAPABILITY_NAMES, type CapabilityName } from '../../src/core/raft/capabilities.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import { SCENARIO_NAMES } from '../../src/teaching/scenarios/scenario-names.js';
import { advanceWorldOneEvent } from '../../src/core/simulation/advance-world.js';
import { applyUserCommand, applyCommand } from '../../src/core/simulation/apply-command.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../src/core/simulation/command.js';
import { isInFlight } from '../../src/core/simulation/exchange.js';
import {
  createWorld,
  nextEventAt,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import { driveRandomly } from '../../src/teaching/model-check/driver/drive-randomly.js';
import { DrivenRun } from '../../src/teaching/model-check/driver/driven-run.js';
import { randomCluster } from '../support/driven-runs.js';
import { entryLimitFor } from '../support/entry-limit.js';
import { SEED } from '../support/seed.js';
import { configurationIn } from './paper-rules.js';
import { EARLIER_LOG_RUNS, RARE_RUNS } from './rare-runs.js';

/** A run event by event, with a name that identifies it. */
export interface NamedRun {
  readonly name: string;
  readonly worlds: Iterable<World>;
}

const BUG_NAMES = Object.keys(BUG_EDITS) as readonly BugName[];

/** A random number generator with a seed (mulberry32). */
export function createRandom(seed: number) {
  let state = seed;
  const draw = () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
  const integerBelow = (end: number) => Math.floor(draw() * end);
  return {
    integerBelow,
    chance: (probability: number) => draw() < probability,
    pick: <T>(from: readonly T[]): T => from[integerBelow(from.length)] as T,
  };
}

type Random = ReturnType<typeof createRandom>;

export function randomCapabilities({ pick, chance }: Random): readonly CapabilityName[] {
  const excluded = pick(['joint-consensus', 'single-server', 'single-server']);
  return CAPABILITY_NAMES.filter((name) => name !== excluded && chance(0.6));
}

/** A change of one voter, or of any. */
function randomMembershipChange(
  { servers, capabilities }: World,
  { pick, chance }: Random,
): SimulationCommand {
  const ids = servers.map(({ id }) => id);
  const [now = []] = configurationIn(pick(servers).node).voters;
  const [moved, isSmall] = [pick([...ids, '']), chance(0.6)];
  const voters = ids.filter((id) => (isSmall ? now.includes(id) !== (id === moved) : chance(0.6)));
  const learners = ids.filter((id) =>
    chance(voters.includes(id) || !capabilities.includes('learners') ? 0.02 : 0.4),
  );
  return {
    do: 'reconfigure',
    voters,
    learners,
    catchUp: chance(0.7),
    to: chance(0.95) ? CURRENT_LEADER_ALIAS : pick(ids),
  };
}

const KEYS = ['x', 'customer', '账户余额'];

/** Values such as a lecturer would type. A number is appended, so that few writes are equal. */
const VALUE_PREFIXES = ['', 'Berlin', '', '座位'];

function randomWrite({ pick, integerBelow }: Random): string {
  const [key, number] = [pick(KEYS), integerBelow(99)];
  return `SET ${key} = ${VALUE_PREFIXES[number % VALUE_PREFIXES.length]}${number}`;
}

/** A random command or fault for a cluster in this state. */
export function randomCommand(world: World, random: Random): SimulationCommand {
  const { servers, exchanges, nextExchangeId, capabilities } = world;
  const weightIfEnabled = (...names: CapabilityName[]) =>
    names.some((name) => capabilities.includes(name)) ? 14 : 0.5;
  const { pick, integerBelow, chance } = random;
  const node = () => (chance(0.01) ? 'S9' : pick(servers).id);
  const message = () =>
    chance(0.9)
      ? (pick(exchanges.filter(isInFlight))?.id ?? integerBelow(nextExchangeId))
      : integerBelow(nextExchangeId + 2);
  const to = () => (chance(0.7) ? CURRENT_LEADER_ALIAS : node());
  const key = KEYS[world.events % KEYS.length];
  const both = chance(0.5);
  const leader = servers.find((server) => server.node.leadership !== null)?.id ?? node();
  const weightedCommands: readonly (readonly [weight: number, make: () => SimulationCommand])[] = [
    [20, () => ({ do: 'request', to: to(), command: randomWrite(random) })],
    [
      3,
      () => ({
        do: 'request',
        to: to(),
        command: pick([`GET ${key}`, `DEL ${key}`, 'GET x', 'nothing']),
      }),
    ],
    [1, () => ({ do: 'stream', to: to(), every: pick([null, 15, 60]) })],
    [
      4,
      () => ({
        do: 'request',
        to: to(),
        command: `GET ${key}`,
        read: pick(['index', 'lease', 'local', 'log'] as const),
      }),
    ],
    [
      weightIfEnabled('sessions'),
      () => ({
        do: 'request',
        to: to(),
        command: 'ADD n 1',
        client: pick(['C8', 'C9']),
        sequence: 1 + integerBelow(3),
      }),
    ],
    [
      weightIfEnabled('snapshots'),
      () => ({ do: 'compact', node: node(), ...(chance(0.3) && { index: 1 + integerBelow(6) }) }),
    ],
    [
      weightIfEnabled('learners', 'joint-consensus', 'single-server'),
      () => randomMembershipChange(world, random),
    ],
    [3, () => ({ do: 'transfer', to: node() })],
    [4, () => ({ do: 'kill', node: chance(0.5) ? leader : node() })],
    [2, () => ({ do: 'kill', node: node(), loses: integerBelow(4) })],
    [
      12,
      () => ({
        do: 'restart',
        node: pick(servers.filter((s) => s.status === 'down'))?.id ?? node(),
      }),
    ],
    [2, () => ({ do: 'wipe', node: node() })],
    [3, () => ({ do: 'freeze', node: chance(0.5) ? leader : node() })],
    [
      6,
      () => ({
        do: 'thaw',
        node: pick(servers.filter((s) => s.status === 'paused'))?.id ?? node(),
      }),
    ],
    [5, () => ({ do: 'time-out', node: node() })],
    [3, () => ({ do: 'beat', node: chance(0.7) ? leader : node() })],
    [1, () => ({ do: 'clock', node: node(), rate: pick([0.5, 1, 1, 3]) })],
    [5, () => ({ do: 'set-timer', node: node(), ms: pick([1, 40, 200, 900, 60_000]) })],
    [1, () => ({ do: 'meet' })],
    [1, () => ({ do: 'spread' })],
    [2, () => ({ do: 'cut', from: node(), to: node(), both })],
    [2, () => ({ do: 'heal', from: node(), to: node(), both })],
    [
      2,
      () => ({ do: 'partition', groups: [servers.filter(() => chance(0.5)).map(({ id }) => id)] }),
    ],
    [0.5, () => ({ do: 'partition', groups: [['S1'], ['S1']] })],
    [1, () => ({ do: 'isolate', node: node() })],
    [1, () => ({ do: 'reconnect', node: node(), peers: [node(), node()] })],
    [3, () => ({ do: 'heal-all' })],
    [
      1,
      () => ({
        do: 'link',
        from: node(),
        to: node(),
        latency: pick([null, [1, 200]]),
        loss: pick([null, 0.5]),
      }),
    ],
    [4, () => ({ do: 'drop', exchange: message() })],
    [6, () => ({ do: 'delay', exchange: message(), by: pick([5, 60, 300, 900]) })],
    [6, () => ({ do: 'duplicate', exchange: message() })],
    [4, () => ({ do: 'deliver', exchange: message() })],
    [
      1,
      () => ({
        do: 'configure',
        settings: pick([
          { loss: 0.1 },
          { loss: 0 },
          { latency: [1, 90] },
          { latency: [10, 25] },
          { loss: 2 },
        ]),
      }),
    ],
    [0.5, () => ({ do: 'weather', strength: pick([0, 0.3, 1]) })],
    [
      0.5,
      () => ({
        do: 'mistake',
        mistake: pick([null, null, pick(BUG_NAMES), pick(BUG_NAMES), 'none-such' as BugName]),
        node: chance(0.5) ? null : node(),
      }),
    ],
    [
      0.2,
      () => ({
        do: 'cluster',
        nodes: pick([1, 3, 5]),
        preset: pick(['figure-2', 'memory-only']),
        ...(chance(0.5) && { capabilities: randomCapabilities(random) }),
      }),
    ],
  ];
  let left =
    weightedCommands.reduce((sum, [weight]) => sum + weight, 0) * (integerBelow(1000) / 1000);
  const chosen = weightedCommands.find(([weight]) => (left -= weight) < 0);
  return chosen?.[1]() ?? { do: 'heal-all' };
}

/** The start of a random run. Half of them have a bug, in one node or in all. */
function randomOrigin(seed: number, random: Random): Origin {
  const { pick, chance, integerBelow } = random;
  const bug = BUG_NAMES[seed % BUG_NAMES.length] as BugName;
  // Situations that show a bug are rare, so some runs begin with one, and then continue at random.
  if (chance(0.35)) return { ...runSetupOfRepro(bug, repros[bug]), seed };
  const nodes = pick([1, 2, 3, 3, 3, 3, 4, 5, 5, 5]);
  const node = chance(0.5) ? null : `S${1 + integerBelow(nodes)}`;
  const capabilities = chance(0.6) ? randomCapabilities(random) : [];
  const members = Array.from({ length: 1 + integerBelow(nodes) }, (_, i) => `S${i + 1}`);
  return {
    seed,
    nodes,
    ...(capabilities.length > 0 && chance(0.5) && { members }),
    preset: chance(0.15) ? 'memory-only' : 'figure-2',
    settings: {
      snapshotAfter: pick([0, 2, 5]),
      ...entryLimitFor(seed),
      ...(chance(0.3) && { loss: 0.1, latency: [5, 60] }),
    },
    agenda: chance(0.5) ? [{ at: 0, command: { do: 'mistake', mistake: bug, node } }] : [],
    capabilities,
  };
}

/** A random run with faults and commands. */
function* randomWorlds(seed: number, events: number): Generator<World> {
  const random = createRandom(seed);
  const origin = randomOrigin(seed, random);
  let world = createWorld(origin);
  yield world;
  // The first command ends the script.
  const scriptedEvents = (origin.agenda?.length ?? 0) > 1 ? random.integerBelow(80) : 1;
  const commandRate = random.pick([0.02, 0.1, 0.3]);
  for (let i = 0; i < events; i++) {
    if (i < scriptedEvents || !random.chance(commandRate)) world = advanceWorldOneEvent(world);
    else {
      const timed = {
        at: world.time + random.integerBelow(20),
        command: randomCommand(world, random),
      };
      world = random.chance(0.8)
        ? applyUserCommand(world, timed)
        : applyCommand(world, timed, 'script');
    }
    yield world;
  }
}

/** A scripted run, until this many ms after its last command. */
export function* scriptedWorlds(origin: Origin, extraMs: number): Generator<World> {
  const until = Math.max(0, ...(origin.agenda ?? []).map(({ at }) => at)) + extraMs;
  let world = createWorld(origin);
  yield world;
  while (nextEventAt(world) <= until) yield (world = advanceWorldOneEvent(world));
}

/** A user cuts and heals two links, drops two messages, fires and sets the timer of a server that is cut off, and isolates another. */
function* repeatedActionWorlds(): Generator<World> {
  let world = createWorld({ seed: 1 });
  yield world;
  while (world.time < 400) yield (world = advanceWorldOneEvent(world));
  const commands: readonly SimulationCommand[] = [
    { do: 'time-out', node: 'S1' },
    ...[0, 1].map((i) => ({ do: 'drop', exchange: world.nextExchangeId + i }) as const),
    ...(['cut', 'heal', 'cut'] as const).flatMap((name) =>
      ['S2', 'S3'].map((to) => ({ do: name, from: 'S1', to })),
    ),
    { do: 'time-out', node: 'S1' },
    { do: 'set-timer', node: 'S1', ms: 500 },
    { do: 'isolate', node: 'S2' },
    { do: 'reconnect', node: 'S2', peers: ['S1', 'S3'] },
    // Random runs seldom have these commands.
    { do: 'stream', to: 'S2', every: 60 },
    { do: 'mistake', mistake: 'none-such' as BugName, node: null },
  ];
  for (const command of commands)
    yield (world = applyUserCommand(world, { at: world.time + 1, command }));
}

/** The bug repros, the rare runs and the scenarios. */
export function* knownRuns(): Generator<NamedRun> {
  yield { name: 'repeated actions', worlds: repeatedActionWorlds() };
  for (const name of BUG_NAMES) {
    yield { name: `lab ${name}`, worlds: scriptedWorlds(runSetupOfRepro(name, repros[name]), 400) };
  }
  for (const [name, origin] of Object.entries(RARE_RUNS)) {
    yield { name, worlds: scriptedWorlds(origin, 300) };
  }
  for (const name of SCENARIO_NAMES) {
    const { run } = loadScenario(name);

    yield { name: `scenario ${name}`, worlds: scriptedWorlds(run.origin, 600) };
  }
}

/** This number of random runs, starting with this seed. */
export function* randomRuns(seed: number, count: number, events = 400): Generator<NamedRun> {
  for (let i = seed; i < seed + count; i++)
    yield { name: `seed ${i}`, worlds: randomWorlds(i, events) };
}

/** The script of a random run in By hand, with the clock mostly still. All servers have `bug`, if one is given. */
function handDrivenOrigin(
  seed: number,
  bug: BugName | null,
  capabilities?: readonly CapabilityName[],
): Origin {
  const repro: BugRepro | null = bug && repros[bug];
  const run = new DrivenRun(
    randomCluster(seed, repro?.capabilities ?? capabilities),
    () => () => null,
  );
  if (bug !== null) run.do({ do: 'mistake', mistake: bug, node: null });
  return driveRandomly(run, seed).origin;
}

/** Plays a script as the user's own commands. */
function* worldsByUser({ agenda = [], ...start }: Origin): Generator<World> {
  let world = createWorld(start);
  yield world;
  for (const timed of agenda) {
    while (nextEventAt(world) < timed.at) yield (world = advanceWorldOneEvent(world));
    yield (world = applyUserCommand(world, timed));
  }
}

/** This number of random runs that a user drives by hand, starting with this seed. Every fifth has a bug. */
export function* handDrivenRuns(seed: number, count: number): Generator<NamedRun> {
  for (let i = seed; i < seed + count; i++) {
    const bug = i % 5 === 4 ? createRandom(i).pick(BUG_NAMES) : null;
    yield { name: `by hand, seed ${i}`, worlds: worldsByUser(handDrivenOrigin(i, bug)) };
  }
}

/** The known runs, then `count` random runs with a running clock and as many that are driven by hand. */
export function* runsOfEveryKind(count: number): Generator<NamedRun> {
  yield* knownRuns();
  yield* randomRuns(SEED * 10_000, count);
  yield* handDrivenRuns(SEED * 10_000, count);
}

/**
 * Runs that may break a safety property, played until one breaks: the known runs, then random ones, some of which are
 * driven by hand.
 */
export function* runsToViolation(
  seed: number,
  count: number,
): Generator<{ readonly name: string; readonly run: Run }> {
  for (const name of BUG_NAMES) {
    yield {
      name: `lab ${name}`,
      run: playToViolation(new Run(runSetupOfRepro(name, repros[name])), 300),
    };
  }
  for (const [name, origin] of [
    ...Object.entries(RARE_RUNS),
    ...Object.entries(EARLIER_LOG_RUNS),
  ]) {
    yield { name, run: playToViolation(new Run(origin), 300) };
  }
  for (const name of SCENARIO_NAMES) {
    const run = new Run(loadScenario(name).run.origin);
    yield { name: `scenario ${name}`, run: playToViolation(run, 300) };
  }
  for (let i = seed; i < seed + count; i++) {
    const random = createRandom(i);
    const run = new Run(randomOrigin(i, random));
    yield { name: `seed ${i}`, run: playToViolation(run, 300, random) };
    // A forced timer can break a lease without any bug.
    for (const bug of [random.pick(BUG_NAMES), null]) {
      const origin = handDrivenOrigin(i, bug, bug === null ? ['lease-reads'] : undefined);
      yield { name: `by hand, seed ${i}, bug ${bug}`, run: playByUserToViolation(origin) };
    }
  }
}

/**
 * Plays a run until its first violation or a number of events. With a random generator, commands are given on the way.
 */
function playToViolation(run: Run, events: number, random?: Random): Run {
  for (let i = 0; i < events; i++) {
    const { tip } = run.branch(0);
    if (tip.safety.violations.length > 0) break;
    if (i > 30 && random?.chance(0.15) === true) {
      const timed = {
        at: tip.world.time + random.integerBelow(20),
        command: randomCommand(tip.world, random),
      };
      run.addAction(0, tip, timed);
    } else run.next(0, tip);
  }
  return run;
}

/** Plays a script as the user's own commands, until its first violation. */
function playByUserToViolation({ agenda = [], ...start }: Origin): Run {
  const run = new Run(start);
  const tip = () => run.branch(0).tip;
  const isSafe = () => tip().safety.violations.length === 0;
  for (const timed of agenda) {
    while (isSafe() && nextEventAt(tip().world) < timed.at) run.next(0, tip());
    if (isSafe()) run.addAction(0, tip(), timed);
  }
  return run;
}
