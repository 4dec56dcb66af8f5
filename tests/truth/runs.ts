import { Run } from '../../src/core/history/run.js';
import { originOf } from '../../src/teaching/bug-lab/repro-builders.js';
import { runs as directed } from '../../src/teaching/bug-lab/repros.js';
import { mistakes, type MistakeName } from '../../src/core/edits/bugs.js';
import { CAPABILITIES, type CapabilityName } from '../../src/core/raft/capabilities.js';
import { scenarioCalled } from '../../src/teaching/scenarios/library.js';
import { scenarioNames } from '../../src/teaching/scenarios/names.js';
import { advance } from '../../src/core/simulation/advance.js';
import { apply, obey } from '../../src/core/simulation/apply.js';
import { LEADER, type Command } from '../../src/core/simulation/command.js';
import { isFlying } from '../../src/core/simulation/exchange.js';
import {
  createWorld,
  nextEventAt,
  type Origin,
  type World,
} from '../../src/core/simulation/world.js';
import { configurationIn } from './paper.js';
import { purposes } from './purposes.js';

/** A run event by event, with a name that identifies it. */
export interface Played {
  readonly name: string;
  readonly worlds: Iterable<World>;
}

const MISTAKES = Object.keys(mistakes) as readonly MistakeName[];

/** A random number generator with a seed (mulberry32). */
function diceOf(seed: number) {
  let state = seed;
  const draw = () => {
    state = (state + 0x6d2b79f5) | 0;
    let t = Math.imul(state ^ (state >>> 15), 1 | state);
    t = (t + Math.imul(t ^ (t >>> 7), 61 | t)) ^ t;
    return ((t ^ (t >>> 14)) >>> 0) / 2 ** 32;
  };
  const below = (end: number) => Math.floor(draw() * end);
  return {
    below,
    chance: (share: number) => draw() < share,
    one: <T>(from: readonly T[]): T => from[below(from.length)] as T,
  };
}

type Dice = ReturnType<typeof diceOf>;

function capabilitiesBy({ one, chance }: Dice): readonly CapabilityName[] {
  const excluded = one(['joint-consensus', 'single-server', 'single-server']);
  return CAPABILITIES.filter((name) => name !== excluded && chance(0.6));
}

/** A change of one voter, or of any. */
function changeIn({ servers, capabilities }: World, { one, chance }: Dice): Command {
  const ids = servers.map(({ id }) => id);
  const [now = []] = configurationIn(one(servers).node).voters;
  const [moved, isSmall] = [one([...ids, '']), chance(0.6)];
  const voters = ids.filter((id) => (isSmall ? now.includes(id) !== (id === moved) : chance(0.6)));
  const learners = ids.filter((id) =>
    chance(voters.includes(id) || !capabilities.includes('learners') ? 0.02 : 0.4),
  );
  return {
    do: 'reconfigure',
    voters,
    learners,
    catchUp: chance(0.7),
    to: chance(0.95) ? LEADER : one(ids),
  };
}

/** A random command or fault for a cluster in this state. */
function commandIn(world: World, dice: Dice): Command {
  const { servers, exchanges, nextExchangeId, capabilities } = world;
  const often = (...names: CapabilityName[]) =>
    names.some((name) => capabilities.includes(name)) ? 14 : 0.5;
  const { one, below, chance } = dice;
  const node = () => (chance(0.01) ? 'S9' : one(servers).id);
  const message = () =>
    chance(0.9)
      ? (one(exchanges.filter(isFlying))?.id ?? below(nextExchangeId))
      : below(nextExchangeId + 2);
  const to = () => (chance(0.7) ? LEADER : node());
  const both = chance(0.5);
  const leader = servers.find((server) => server.node.leadership !== null)?.id ?? node();
  const make: readonly (readonly [weight: number, make: () => Command])[] = [
    [20, () => ({ do: 'request', to: to(), command: `SET ${one(['x', 'y'])} = ${below(99)}` })],
    [3, () => ({ do: 'request', to: to(), command: one(['GET x', 'DEL x', 'GET y', 'nothing']) })],
    [1, () => ({ do: 'stream', to: to(), every: one([null, 15, 60]) })],
    [
      4,
      () => ({
        do: 'request',
        to: to(),
        command: 'GET x',
        read: one(['index', 'lease', 'local', 'log'] as const),
      }),
    ],
    [
      often('sessions'),
      () => ({
        do: 'request',
        to: to(),
        command: 'ADD n 1',
        client: one(['C8', 'C9']),
        sequence: 1 + below(3),
      }),
    ],
    [
      often('snapshots'),
      () => ({ do: 'compact', node: node(), ...(chance(0.3) && { index: 1 + below(6) }) }),
    ],
    [often('learners', 'joint-consensus', 'single-server'), () => changeIn(world, dice)],
    [3, () => ({ do: 'transfer', to: node() })],
    [4, () => ({ do: 'kill', node: chance(0.5) ? leader : node() })],
    [2, () => ({ do: 'kill', node: node(), loses: below(4) })],
    [
      12,
      () => ({
        do: 'restart',
        node: one(servers.filter((s) => s.status === 'down'))?.id ?? node(),
      }),
    ],
    [2, () => ({ do: 'wipe', node: node() })],
    [3, () => ({ do: 'freeze', node: chance(0.5) ? leader : node() })],
    [
      6,
      () => ({ do: 'thaw', node: one(servers.filter((s) => s.status === 'paused'))?.id ?? node() }),
    ],
    [5, () => ({ do: 'time-out', node: node() })],
    [3, () => ({ do: 'beat', node: chance(0.7) ? leader : node() })],
    [1, () => ({ do: 'clock', node: node(), rate: one([0.5, 1, 1, 3]) })],
    [1, () => ({ do: 'meet' })],
    [1, () => ({ do: 'spread' })],
    [2, () => ({ do: 'cut', from: node(), to: node(), both })],
    [2, () => ({ do: 'heal', from: node(), to: node(), both })],
    [
      2,
      () => ({ do: 'partition', groups: [servers.filter(() => chance(0.5)).map(({ id }) => id)] }),
    ],
    [0.5, () => ({ do: 'partition', groups: [['S1'], ['S1']] })],
    [3, () => ({ do: 'heal-all' })],
    [
      1,
      () => ({
        do: 'link',
        from: node(),
        to: node(),
        latency: one([null, [1, 200]]),
        loss: one([null, 0.5]),
      }),
    ],
    [4, () => ({ do: 'drop', exchange: message() })],
    [6, () => ({ do: 'delay', exchange: message(), by: one([5, 60, 300, 900]) })],
    [6, () => ({ do: 'duplicate', exchange: message() })],
    [4, () => ({ do: 'deliver', exchange: message() })],
    [
      1,
      () => ({
        do: 'configure',
        settings: one([
          { loss: 0.1 },
          { loss: 0 },
          { latency: [1, 90] },
          { latency: [10, 25] },
          { loss: 2 },
        ]),
      }),
    ],
    [0.5, () => ({ do: 'weather', strength: one([0, 0.3, 1]) })],
    [
      0.5,
      () => ({
        do: 'mistake',
        mistake: one([null, null, one(MISTAKES), one(MISTAKES), 'none-such' as MistakeName]),
        node: chance(0.5) ? null : node(),
      }),
    ],
    [
      0.2,
      () => ({
        do: 'cluster',
        nodes: one([1, 3, 5]),
        preset: one(['figure-2', 'memory-only']),
        ...(chance(0.5) && { capabilities: capabilitiesBy(dice) }),
      }),
    ],
  ];
  let left = make.reduce((sum, [weight]) => sum + weight, 0) * (below(1000) / 1000);
  const chosen = make.find(([weight]) => (left -= weight) < 0);
  return chosen?.[1]() ?? { do: 'heal-all' };
}

/** The start of a random run. Half of them have a bug, in one node or in all. */
function originFrom(seed: number, dice: Dice): Origin {
  const { one, chance, below } = dice;
  const mistake = MISTAKES[seed % MISTAKES.length] as MistakeName;
  // Situations that show a bug are rare, so some runs begin with one, and then continue at random.
  if (chance(0.35)) return { ...originOf(mistake, directed[mistake]), seed };
  const nodes = one([1, 2, 3, 3, 3, 3, 4, 5, 5, 5]);
  const node = chance(0.5) ? null : `S${1 + below(nodes)}`;
  const capabilities = chance(0.6) ? capabilitiesBy(dice) : [];
  const members = Array.from({ length: 1 + below(nodes) }, (_, i) => `S${i + 1}`);
  return {
    seed,
    nodes,
    ...(capabilities.length > 0 && chance(0.5) && { members }),
    preset: chance(0.15) ? 'memory-only' : 'figure-2',
    settings: {
      snapshotAfter: one([0, 2, 5]),
      ...(chance(0.3) && { loss: 0.1, latency: [5, 60] }),
    },
    agenda: chance(0.5) ? [{ at: 0, command: { do: 'mistake', mistake, node } }] : [],
    capabilities,
  };
}

/** A random run with faults and commands. */
function* wild(seed: number, events: number): Generator<World> {
  const dice = diceOf(seed);
  const origin = originFrom(seed, dice);
  let world = createWorld(origin);
  yield world;
  // The first command ends the script.
  const calm = (origin.agenda?.length ?? 0) > 1 ? dice.below(80) : 1;
  const pace = dice.one([0.02, 0.1, 0.3]);
  for (let i = 0; i < events; i++) {
    if (i < calm || !dice.chance(pace)) world = advance(world);
    else {
      const timed = { at: world.time + dice.below(20), command: commandIn(world, dice) };
      world = dice.chance(0.8) ? apply(world, timed) : obey(world, timed, 'script');
    }
    yield world;
  }
}

/** A scripted run, until this many ms after its last command. */
function* scripted(origin: Origin, more: number): Generator<World> {
  const until = Math.max(0, ...(origin.agenda ?? []).map(({ at }) => at)) + more;
  let world = createWorld(origin);
  yield world;
  while (nextEventAt(world) <= until) yield (world = advance(world));
}

/** The bug repros, the rare runs and the scenarios. */
export function* knownRuns(): Generator<Played> {
  for (const name of MISTAKES) {
    yield { name: `lab ${name}`, worlds: scripted(originOf(name, directed[name]), 400) };
  }
  for (const [name, origin] of Object.entries(purposes)) {
    yield { name, worlds: scripted(origin, 300) };
  }
  for (const name of scenarioNames) {
    const { run } = scenarioCalled(name);

    yield { name: `scenario ${name}`, worlds: scripted(run.origin, 600) };
  }
}

/** This number of random runs, starting with this seed. */
export function* wildRuns(seed: number, count: number, events = 400): Generator<Played> {
  for (let i = seed; i < seed + count; i++) yield { name: `seed ${i}`, worlds: wild(i, events) };
}

/**
 * Runs that may break a safety property, played until one breaks: the known runs, then random ones.
 */
export function* brokenRuns(
  seed: number,
  count: number,
): Generator<{ readonly name: string; readonly run: Run }> {
  for (const name of MISTAKES) {
    yield { name: `lab ${name}`, run: playedOut(new Run(originOf(name, directed[name])), 300) };
  }
  for (const [name, origin] of Object.entries(purposes)) {
    yield { name, run: playedOut(new Run(origin), 300) };
  }
  for (const name of scenarioNames) {
    const run = new Run(scenarioCalled(name).run.origin);
    yield { name: `scenario ${name}`, run: playedOut(run, 300) };
  }
  for (let i = seed; i < seed + count; i++) {
    const dice = diceOf(i);
    const run = new Run(originFrom(i, dice));
    yield { name: `seed ${i}`, run: playedOut(run, 300, dice) };
  }
}

/**
 * Plays a run until its first violation or a number of events. With a random generator, commands are given on the way.
 */
function playedOut(run: Run, events: number, dice?: Dice): Run {
  for (let i = 0; i < events; i++) {
    const { tip } = run.branch(0);
    if (tip.safety.violations.length > 0) break;
    if (i > 30 && dice?.chance(0.15) === true) {
      const timed = { at: tip.world.time + dice.below(20), command: commandIn(tip.world, dice) };
      run.act(0, tip, timed);
    } else run.next(0, tip);
  }
  return run;
}
