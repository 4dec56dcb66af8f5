import * as fc from 'fast-check';
import { membersOf } from '../../src/core/raft/configuration.js';
import { configurationOf } from '../../src/core/raft/node.js';
import type { Server } from '../../src/core/server/server.js';
import { LEADER, type Command } from '../../src/core/simulation/command.js';
import { CALL_TIMEOUT, isFlying } from '../../src/core/simulation/exchange.js';
import { defaultSettings, type Range } from '../../src/core/simulation/settings.js';
import { leaderOf, type World } from '../../src/core/simulation/world.js';
import { Run } from './run.js';

/** A fault or command. Nodes and messages are numbers, modulo the number available. */
type Blow =
  | {
      readonly do: 'kill' | 'restart' | 'freeze' | 'thaw' | 'time-out' | 'beat' | 'isolate' | 'ask';
      readonly node: number;
    }
  | { readonly do: 'clock'; readonly node: number; readonly rate: number }
  | {
      readonly do: 'cut' | 'heal';
      readonly from: number;
      readonly to: number;
      readonly both: boolean;
    }
  | {
      readonly do: 'link';
      readonly from: number;
      readonly to: number;
      readonly latency: Range | null;
      readonly loss: number | null;
    }
  | { readonly do: 'partition'; readonly group: number }
  | { readonly do: 'drop' | 'duplicate' | 'deliver'; readonly message: number }
  | { readonly do: 'delay'; readonly message: number; readonly by: number }
  | { readonly do: 'lose'; readonly share: number }
  | { readonly do: 'slow'; readonly latency: Range }
  | { readonly do: 'stream'; readonly every: number | null }
  | { readonly do: 'weather'; readonly strength: number }
  | {
      readonly do: 'ask-leader' | 'kill-leader' | 'freeze-leader' | 'heal-all' | 'meet' | 'spread';
    };

/** Faults for a cluster, each with the time in ms since the previous one. */
export interface Script {
  readonly seed: number;
  readonly nodes: 3 | 5;
  readonly blows: readonly (readonly [after: number, blow: Blow])[];
}

const node = fc.nat(4);
const message = fc.nat(30);
const is = fc.constant;
const latency = fc.constantFrom([1, 5] as const, [10, 25] as const, [1, 200] as const);

/** Everything that Raft must survive, which excludes lost disks and bugs. */
const blow: fc.Arbitrary<Blow> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ do: is('ask-leader' as const) }) },
  { weight: 2, arbitrary: fc.record({ do: is('kill-leader' as const) }) },
  { weight: 3, arbitrary: fc.record({ do: is('restart' as const), node }) },
  { weight: 2, arbitrary: fc.record({ do: is('thaw' as const), node }) },
  fc.record({ do: fc.constantFrom('heal-all', 'freeze-leader', 'meet', 'spread') }),
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constantFrom('kill', 'freeze', 'time-out', 'beat', 'isolate', 'ask'),
      node,
    }),
  },
  fc.record({ do: is('clock' as const), node, rate: fc.constantFrom(0.25, 0.5, 1, 2, 4) }),
  fc.record({ do: fc.constantFrom('cut', 'heal'), from: node, to: node, both: fc.boolean() }),
  fc.record({
    do: is('link' as const),
    from: node,
    to: node,
    latency: fc.oneof(is(null), latency),
    loss: fc.constantFrom(null, 0, 0.5),
  }),
  fc.record({ do: is('partition' as const), group: fc.nat(31) }),
  {
    weight: 2,
    arbitrary: fc.record({ do: fc.constantFrom('drop', 'duplicate', 'deliver'), message }),
  },
  fc.record({ do: is('delay' as const), message, by: fc.nat(900) }),
  fc.record({ do: is('lose' as const), share: fc.constantFrom(0, 0.05, 0.3) }),
  fc.record({ do: is('slow' as const), latency }),
  fc.record({ do: is('stream' as const), every: fc.constantFrom(null, 40, 200) }),
  fc.record({ do: is('weather' as const), strength: fc.constantFrom(0, 0.2, 1) }),
);

/** Faults follow each other quickly, or leave time for an election. */
const pause = fc.oneof(fc.nat(20), fc.integer({ min: 20, max: 500 }));

export const script: fc.Arbitrary<Script> = fc.record({
  seed: fc.nat(),
  nodes: fc.constantFrom(3, 5),
  blows: fc.array(fc.tuple(pause, blow), { maxLength: 60, size: 'max' }),
});

export function strike(run: Run, blow: Blow, value: number): void {
  const command = commandOf(run, blow, value);
  if (command !== null) run.do(command);
}

/** The command for a fault in this run; null if it has no target. */
function commandOf({ world }: Run, blow: Blow, value: number): Command | null {
  const { servers, exchanges } = world;
  const id = (index: number) => `S${(index % servers.length) + 1}`;
  const leader = leaderOf(world)?.id;
  switch (blow.do) {
    case 'ask-leader':
      return { do: 'request', to: LEADER, command: `SET x = ${value}` };
    case 'ask':
      return { do: 'request', to: id(blow.node), command: `SET y = ${value}` };
    case 'kill-leader':
      return leader === undefined ? null : { do: 'kill', node: leader };
    case 'freeze-leader':
      return leader === undefined ? null : { do: 'freeze', node: leader };
    case 'kill':
    case 'restart':
    case 'freeze':
    case 'thaw':
    case 'time-out':
    case 'beat':
      return { do: blow.do, node: id(blow.node) };
    case 'clock':
      return { do: 'clock', node: id(blow.node), rate: blow.rate };
    case 'isolate':
      return { do: 'partition', groups: [[id(blow.node)]] };
    case 'partition':
      return {
        do: 'partition',
        groups: [servers.flatMap((one, i) => (((blow.group >> i) & 1) === 1 ? [one.id] : []))],
      };
    case 'cut':
    case 'heal':
    case 'link':
      return { ...blow, from: id(blow.from), to: id(blow.to) };
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'deliver': {
      const flying = exchanges.filter(isFlying);
      const exchange = flying[blow.message % flying.length]?.id;
      if (exchange === undefined) return null;
      return blow.do === 'delay'
        ? { do: 'delay', exchange, by: blow.by }
        : { do: blow.do, exchange };
    }
    case 'lose':
      return { do: 'configure', settings: { loss: blow.share } };
    case 'slow':
      return { do: 'configure', settings: { latency: blow.latency } };
    case 'stream':
      return { do: 'stream', to: LEADER, every: blow.every };
    case 'weather':
      return blow;
    case 'heal-all':
    case 'meet':
    case 'spread':
      return { do: blow.do };
  }
}

/** Carries out a script. An `InvariantChecker` checks every event, and throws if something breaks. */
export function play({ seed, nodes, blows }: Script, run = new Run({ seed, nodes })): Run {
  blows.forEach(([after, blow], i) => strike(run.pass(after), blow, i));
  return run.pass(500);
}

/** Removes all faults: links work and are alike, processes run, and clocks agree. */
function recover(run: Run): void {
  const { servers, oddities } = run.world;
  run.do({ do: 'weather', strength: 0 });
  run.do({ do: 'stream', to: LEADER, every: null });
  run.do({ do: 'configure', settings: defaultSettings });
  for (const { id } of servers) run.do({ do: 'clock', node: id, rate: 1 });
  for (const link of Object.keys(oddities.links)) {
    const [from = '', to = ''] = link.split('>');
    run.do({ do: 'link', from, to, latency: null, loss: null });
  }
}

/** True if a run recovers from its faults: a request is soon answered, and all logs and state machines are equal. */
export function getsOver(run: Run): boolean {
  recover(run);
  run.pass(1500);
  if (run.told('configured').length > 0) for (let i = 0; i < 100; i++) stopRemoved(run.pass(50));
  const isAnswered = () =>
    run
      .told('client-answered')
      .some(({ command, answer }) => command === LAST && 'index' in answer);
  for (let tries = 0; tries < 5 && !isAnswered(); tries++) {
    run.untilLeader(2000).do({ do: 'request', to: LEADER, command: LAST });
    stopRemoved(run.pass(CALL_TIMEOUT));
  }
  run.pass(2000);
  const leader = run.server(run.untilLeader().leader);
  const members = membersOf(configurationOf(leader.node)).map((id) => run.server(id));
  const from = 1 + Math.max(...members.map(({ node }) => node.log.start));
  const whole = ({ node: { log }, machine, sessions }: Server, committed: number) =>
    JSON.stringify([log.slice(from), committed, machine, sessions]);
  const wanted = whole(leader, leader.node.log.length);
  return isAnswered() && members.every((one) => whole(one, one.node.commitIndex) === wanted);
}

/** Runs only the leader's members, as an operator would. Removed servers can depose every leader (D§4.2.3). */
function stopRemoved(run: Run): void {
  const { node } = leaderOf(run.world) ?? {};
  if (node === undefined) return;
  // A leader that removes itself is needed until that is committed (D§4.2.2).
  const members = [node.id, ...membersOf(configurationOf(node))];
  for (const { id, status } of run.world.servers) {
    if (status === 'up' && !members.includes(id)) run.do({ do: 'kill', node: id });
    if (status === 'down' && members.includes(id)) run.do({ do: 'restart', node: id });
  }
}

/** A request that no random run makes. */
const LAST = 'SET z = 1';

/** A run that collects all its worlds. */
export class Noted extends Run {
  readonly worlds: World[] = [this.world];

  override next(): void {
    super.next();
    this.worlds.push(this.world);
  }

  override do(command: Parameters<Run['do']>[0]): ReturnType<Run['do']> {
    const facts = super.do(command);
    this.worlds.push(this.world);
    return facts;
  }
}
