import * as fc from 'fast-check';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../src/core/simulation/command.js';
import { isInFlight } from '../../src/core/simulation/exchange.js';
import type { NumberRange } from '../../src/core/simulation/settings.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';
import { entryLimitFor } from './entry-limit.js';
import { arbitraryTimeLeft } from './random-runs.js';
import { TestRun } from './test-run.js';

/** A fault or command. Nodes and messages are numbers, modulo the number available. */
type Fault =
  | {
      readonly do:
        | 'kill'
        | 'restart'
        | 'freeze'
        | 'thaw'
        | 'time-out'
        | 'beat'
        | 'isolate'
        | 'reconnect'
        | 'ask';
      readonly node: number;
    }
  | { readonly do: 'set-timer'; readonly node: number; readonly ms: number }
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
      readonly latency: NumberRange | null;
      readonly loss: number | null;
    }
  | { readonly do: 'partition'; readonly group: number }
  | { readonly do: 'drop' | 'duplicate' | 'deliver'; readonly message: number }
  | { readonly do: 'delay'; readonly message: number; readonly by: number }
  | { readonly do: 'lose'; readonly share: number }
  | { readonly do: 'slow'; readonly latency: NumberRange }
  | { readonly do: 'stream'; readonly every: number | null }
  | { readonly do: 'weather'; readonly strength: number }
  | {
      readonly do: 'ask-leader' | 'kill-leader' | 'freeze-leader' | 'heal-all' | 'meet' | 'spread';
    };

/** Faults for a cluster, each with the time in ms since the previous one. */
export interface FaultScript {
  readonly seed: number;
  readonly nodes: 3 | 5;
  readonly blows: readonly (readonly [after: number, blow: Fault])[];
}

const node = fc.nat(4);
const message = fc.nat(30);
const constant = fc.constant;
const latency = fc.constantFrom([1, 5] as const, [10, 25] as const, [1, 200] as const);

/** Everything that Raft must survive, which excludes lost disks and bugs. */
const arbitraryFault: fc.Arbitrary<Fault> = fc.oneof(
  { weight: 4, arbitrary: fc.record({ do: constant('ask-leader' as const) }) },
  { weight: 2, arbitrary: fc.record({ do: constant('kill-leader' as const) }) },
  { weight: 3, arbitrary: fc.record({ do: constant('restart' as const), node }) },
  { weight: 2, arbitrary: fc.record({ do: constant('thaw' as const), node }) },
  fc.record({ do: fc.constantFrom('heal-all', 'freeze-leader', 'meet', 'spread') }),
  {
    weight: 2,
    arbitrary: fc.record({
      do: fc.constantFrom('kill', 'freeze', 'time-out', 'beat', 'isolate', 'reconnect', 'ask'),
      node,
    }),
  },
  fc.record({ do: constant('set-timer' as const), node, ms: arbitraryTimeLeft }),
  fc.record({ do: constant('clock' as const), node, rate: fc.constantFrom(0.25, 0.5, 1, 2, 4) }),
  fc.record({ do: fc.constantFrom('cut', 'heal'), from: node, to: node, both: fc.boolean() }),
  fc.record({
    do: constant('link' as const),
    from: node,
    to: node,
    latency: fc.oneof(constant(null), latency),
    loss: fc.constantFrom(null, 0, 0.5),
  }),
  fc.record({ do: constant('partition' as const), group: fc.nat(31) }),
  {
    weight: 2,
    arbitrary: fc.record({ do: fc.constantFrom('drop', 'duplicate', 'deliver'), message }),
  },
  fc.record({ do: constant('delay' as const), message, by: fc.nat(900) }),
  fc.record({ do: constant('lose' as const), share: fc.constantFrom(0, 0.05, 0.3) }),
  fc.record({ do: constant('slow' as const), latency }),
  fc.record({ do: constant('stream' as const), every: fc.constantFrom(null, 40, 200) }),
  fc.record({ do: constant('weather' as const), strength: fc.constantFrom(0, 0.2, 1) }),
);

/** Faults follow each other quickly, or leave time for an election. */
const pause = fc.oneof(fc.nat(20), fc.integer({ min: 20, max: 500 }));

export const arbitraryFaultScript: fc.Arbitrary<FaultScript> = fc.record({
  seed: fc.nat(),
  nodes: fc.constantFrom(3, 5),
  blows: fc.array(fc.tuple(pause, arbitraryFault), { maxLength: 60, size: 'max' }),
});

export function injectFault(run: TestRun, fault: Fault, value: number): void {
  const command = commandOf(run, fault, value);
  if (command !== null) run.do(command);
}

/** The command for a fault in this run; null if it has no target. */
function commandOf({ world }: TestRun, fault: Fault, value: number): SimulationCommand | null {
  const { servers, exchanges } = world;
  const id = (index: number) => `S${(index % servers.length) + 1}`;
  const leader = findLeader(world)?.id;
  switch (fault.do) {
    case 'ask-leader':
      return { do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET x = ${value}` };
    case 'ask':
      return { do: 'request', to: id(fault.node), command: `SET y = ${value}` };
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
    case 'isolate':
      return { do: fault.do, node: id(fault.node) };
    case 'clock':
    case 'set-timer':
      return { ...fault, node: id(fault.node) };
    case 'reconnect':
      return {
        do: 'reconnect',
        node: id(fault.node),
        peers: [id(fault.node + 1), id(fault.node + 2)],
      };
    case 'partition':
      return {
        do: 'partition',
        groups: [
          servers.flatMap((server, i) => (((fault.group >> i) & 1) === 1 ? [server.id] : [])),
        ],
      };
    case 'cut':
    case 'heal':
    case 'link':
      return { ...fault, from: id(fault.from), to: id(fault.to) };
    case 'drop':
    case 'delay':
    case 'duplicate':
    case 'deliver': {
      const flying = exchanges.filter(isInFlight);
      const exchange = flying[fault.message % flying.length]?.id;
      if (exchange === undefined) return null;
      return fault.do === 'delay'
        ? { do: 'delay', exchange, by: fault.by }
        : { do: fault.do, exchange };
    }
    case 'lose':
      return { do: 'configure', settings: { loss: fault.share } };
    case 'slow':
      return { do: 'configure', settings: { latency: fault.latency } };
    case 'stream':
      return { do: 'stream', to: CURRENT_LEADER_ALIAS, every: fault.every };
    case 'weather':
      return fault;
    case 'heal-all':
    case 'meet':
    case 'spread':
      return { do: fault.do };
  }
}

/** Carries out a script. An `InvariantChecker` checks every event, and throws if something breaks. */
export function playFaultScript(
  { seed, nodes, blows }: FaultScript,
  run = new TestRun({ seed, nodes, settings: entryLimitFor(seed) }),
): TestRun {
  blows.forEach(([after, fault], i) => injectFault(run.pass(after), fault, i));
  return run.pass(500);
}

/** A run that collects all its worlds. */
export class WorldCollectingRun extends TestRun {
  readonly worlds: World[] = [this.world];

  override next(): void {
    super.next();
    this.worlds.push(this.world);
  }

  override do(command: Parameters<TestRun['do']>[0]): ReturnType<TestRun['do']> {
    const facts = super.do(command);
    this.worlds.push(this.world);
    return facts;
  }
}
