import * as fc from 'fast-check';
import { Run } from '../../src/core/history/run.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type TimedCommand,
} from '../../src/core/simulation/command.js';
import type { Origin } from '../../src/core/simulation/world.js';

const constant = fc.constant;

/** A time in ms for `set-timer`: below, inside or far above the default range of election timeouts. */
export const arbitraryTimeLeft: fc.Arbitrary<number> = fc.constantFrom(1, 40, 200, 900, 600_000);

function arbitraryCommand(nodes: number): fc.Arbitrary<SimulationCommand> {
  const node = fc.integer({ min: 1, max: nodes }).map((n) => `S${n}`);
  const exchange = fc.integer({ min: 1, max: 200 });
  const command = fc.nat(99).map((n) => `SET x = ${n}`);
  return fc.oneof(
    {
      weight: 4,
      arbitrary: fc.record({
        do: constant('request' as const),
        to: constant(CURRENT_LEADER_ALIAS),
        command,
      }),
    },
    fc.record({ do: constant('request' as const), to: node, command }),
    { weight: 2, arbitrary: fc.record({ do: constant('kill' as const), node }) },
    { weight: 3, arbitrary: fc.record({ do: constant('restart' as const), node }) },
    fc.record({
      do: fc.constantFrom('time-out', 'beat', 'wipe', 'isolate'),
      node,
    }) as fc.Arbitrary<SimulationCommand>,
    fc.record({ do: constant('set-timer' as const), node, ms: arbitraryTimeLeft }),
    fc.record({ do: constant('reconnect' as const), node, peers: fc.tuple(node, node) }),
    { weight: 2, arbitrary: fc.record({ do: constant('freeze' as const), node }) },
    { weight: 3, arbitrary: fc.record({ do: constant('thaw' as const), node }) },
    fc.record({
      do: fc.constantFrom('meet', 'spread', 'heal-all'),
    }) as fc.Arbitrary<SimulationCommand>,
    fc.record({
      do: constant('cluster' as const),
      nodes: fc.constantFrom(3, 5),
      preset: constant('figure-2' as const),
    }),
    fc.record({
      do: constant('partition' as const),
      groups: fc.constantFrom([['S1']], [['S1', 'S2']]),
    }),
    fc.record({ do: constant('cut' as const), from: node, to: node }),
    { weight: 2, arbitrary: fc.record({ do: constant('heal' as const), from: node, to: node }) },
    fc.record({
      do: fc.constantFrom('drop', 'duplicate', 'deliver'),
      exchange,
    }) as fc.Arbitrary<SimulationCommand>,
    fc.record({ do: constant('delay' as const), exchange, by: fc.nat(300) }),
  );
}

/** The start of a run with many faults: losses, crashes, cut links, late and duplicated messages. */
export const arbitraryFaultyOrigin: fc.Arbitrary<Origin> = fc.constantFrom(3, 5).chain((nodes) =>
  fc.record({
    seed: fc.nat(99_999),
    nodes: constant(nodes),
    settings: fc.record({ loss: fc.constantFrom(0, 0.05, 0.2) }),
    agenda: fc.array(
      fc.record({ at: fc.integer({ min: 150, max: 2500 }), command: arbitraryCommand(nodes) }),
      { minLength: 5, maxLength: 40 },
    ) satisfies fc.Arbitrary<readonly TimedCommand[]>,
  }),
);

/** A run with this number of events. */
export function playEvents(origin: Origin, events: number): Run {
  const run = new Run(origin);
  for (let i = 0; i < events; i++) run.next(0, run.branch(0).tip);
  return run;
}
