/* Generates a user's run, and a change of its setup. */
import * as fc from 'fast-check';
import { ETCD_CAPABILITIES, type CapabilityName } from '../../src/core/raft/capabilities.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';
import type { Origin, SetupChange } from '../../src/core/simulation/world.js';
import type { SetupComparison } from '../../src/teaching/comparison/compare-setups.js';
import { compareOrThrow, playOwnRun, type TimedAction } from '../support/compared-runs.js';

/** In the actions, `L` is the leader at 600 ms, and `F1`, `F2`, … are its followers. */
export interface ComparisonInput {
  readonly origin: Origin;
  readonly actions: readonly TimedAction[];
  readonly change: SetupChange;
}

export function compareInput({ origin, actions, change }: ComparisonInput): SetupComparison {
  const own = playOwnRun(origin, (leader, followers) => {
    const json = JSON.stringify(actions)
      .replaceAll('"L"', `"${leader}"`)
      .replaceAll(/"F(\d)"/g, (_, n: string) => `"${followers[Number(n) - 1]}"`);
    return JSON.parse(json) as readonly TimedAction[];
  });
  return compareOrThrow(own, change);
}

const capabilities = fc.constantFrom<(readonly CapabilityName[])[]>(
  [],
  ['pre-vote'],
  ['check-quorum'],
  ['no-op', 'fast-backup'],
  ['pre-vote', 'check-quorum', 'transfer'],
  ['lease-reads', 'sessions'],
  ['joint-consensus', 'snapshots'],
  ETCD_CAPABILITIES,
);

const settings = fc.constantFrom<NonNullable<Origin['settings']>[]>(
  { electionTimeout: [400, 800] },
  { electionTimeout: [110, 140] },
  { latency: [40, 70] },
  { latency: [2, 5] },
  { heartbeatInterval: 40 },
  { loss: 0.15 },
  { loss: 0 },
  { snapshotAfter: 3, entriesPerRequest: 1 },
);

const preset = fc.constantFrom('figure-2', 'figure-2', 'figure-2', 'memory-only');

const one = (command: fc.Arbitrary<SimulationCommand>) => command.map((only) => [only]);

/** One or several commands that a user gives in the same millisecond. */
function arbitraryStep(nodes: number): fc.Arbitrary<readonly SimulationCommand[]> {
  const all = ['L', ...Array.from({ length: nodes - 1 }, (_, i) => `F${i + 1}`)];
  const node = fc.constantFrom('L', 'F1', ...all);
  const to = fc.constantFrom('leader', 'leader', 'L', 'F1');
  const onNode = (...kinds: ('kill' | 'restart' | 'wipe' | 'freeze' | 'thaw' | 'isolate')[]) =>
    node.map((id) => kinds.map((kind) => ({ do: kind, node: id })));
  const request = fc.oneof(
    fc.nat(999).map((n) => `SET y = ${n}`),
    fc.constantFrom('GET y', 'ADD z 1'),
  );
  return fc.oneof(
    { weight: 6, arbitrary: one(fc.record({ do: fc.constant('request'), to, command: request })) },
    { weight: 2, arbitrary: onNode('kill') },
    { weight: 2, arbitrary: onNode('kill', 'restart') },
    onNode('restart'),
    onNode('wipe', 'restart'),
    onNode('freeze'),
    onNode('thaw'),
    onNode('isolate'),
    one(fc.record({ do: fc.constant('time-out'), node })),
    one(fc.record({ do: fc.constant('cut'), from: node, to: node, both: fc.boolean() })),
    one(fc.record({ do: fc.constant('configure'), settings })),
    one(fc.record({ do: fc.constant('stream'), to, every: fc.constantFrom(90, 250, null) })),
    {
      weight: 7,
      arbitrary: fc.constantFrom<(readonly SimulationCommand[])[]>(
        [{ do: 'heal-all' }],
        [{ do: 'cut', from: 'L', to: 'F1', both: true }],
        [{ do: 'heal', from: 'L', to: 'F1', both: true }],
        [{ do: 'reconnect', node: 'L', peers: all.slice(1) }],
        [{ do: 'set-latency', from: 'L', to: 'F1', ms: 60 }],
        [{ do: 'partition', groups: [['L', 'F1']] }],
        [{ do: 'weather', strength: 0.3 }],
        [{ do: 'weather', strength: 0 }],
        [{ do: 'cluster', nodes, preset: 'figure-2' }],
        [{ do: 'reconfigure', voters: all.slice(1) }],
        [{ do: 'reconfigure', voters: all.slice(0, -1) }],
        [{ do: 'transfer', to: 'F1' }],
        [{ do: 'kill', node: 'F1', loses: 1 }],
        all.flatMap((id) => [
          { do: 'kill', node: id },
          { do: 'restart', node: id },
        ]),
      ),
    },
  );
}

export const arbitraryChange: fc.Arbitrary<SetupChange> = fc.oneof(
  fc.record({ capabilities }),
  fc.record({ settings }),
  fc.record({ capabilities, settings }),
  fc.constantFrom<SetupChange[]>(
    { preset: 'memory-only', capabilities: [] },
    { preset: 'figure-2' },
  ),
);

export const arbitraryComparisonInput: fc.Arbitrary<ComparisonInput> = fc
  .constantFrom(3, 3, 3, 5, 5, 9)
  .chain((nodes) =>
    fc.record({
      origin: fc.record({
        seed: fc.nat(99_999),
        nodes: fc.constant(nodes),
        preset,
        capabilities: fc.oneof(fc.constant([]), capabilities),
        settings: fc.constantFrom({}, {}, {}, { loss: 0.1 }, { snapshotAfter: 2 }),
      }),
      actions: fc
        .array(fc.tuple(fc.constantFrom(0, 15, 70, 200, 450), arbitraryStep(nodes)), {
          minLength: 1,
          maxLength: 8,
        })
        .map((steps) => {
          let at = 600;
          return steps.flatMap(([wait, commands]) => {
            at += wait;
            return commands.map((command): TimedAction => [at, command]);
          });
        }),
      change: arbitraryChange,
    }),
  );
