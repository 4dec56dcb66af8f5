import * as fc from 'fast-check';
import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../src/core/raft/capabilities.js';
import { newestVoterSet } from '../../src/core/raft/configuration.js';
import { configurationOf } from '../../src/core/raft/node.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../src/core/simulation/command.js';
import { findAllLeaders, type Origin, type World } from '../../src/core/simulation/world.js';
import { arbitraryFaultScript, injectFault, type FaultScript } from './fault-scripts.js';
import { entryLimitFor } from './entry-limit.js';
import { TestRun } from './test-run.js';

const USES = ['read', 'add', 'retry', 'transfer', 'compact', 'reconfigure'] as const;

/** A use of a capability, with a number that picks its nodes and values. */
type CapabilityUse = readonly [what: (typeof USES)[number], pick: number];

/** Faults in a cluster with capabilities. Before each fault, one of them is used. */
export interface CapabilityFaultScript extends FaultScript {
  readonly capabilities: readonly CapabilityName[];
  readonly uses: readonly CapabilityUse[];
}

export const arbitraryCapabilities: fc.Arbitrary<readonly CapabilityName[]> = fc
  .subarray([...CAPABILITY_NAMES], { minLength: 1 })
  .filter(areCapabilitiesCompatible);

export function arbitraryScriptWith(
  names: fc.Arbitrary<readonly CapabilityName[]>,
): fc.Arbitrary<CapabilityFaultScript> {
  const use = fc.tuple(fc.constantFrom(...USES), fc.noBias(fc.nat(9999)));
  return fc
    .tuple(
      arbitraryFaultScript,
      names.map(withRequiredCapabilities),
      fc.array(use, { minLength: 60, maxLength: 60 }),
    )
    .map(([faults, capabilities, uses]) => ({ ...faults, capabilities, uses }));
}

const changesVoters = (names: readonly CapabilityName[]) =>
  names.includes('joint-consensus') || names.includes('single-server');

export function scriptOrigin({ seed, nodes, capabilities }: CapabilityFaultScript): Origin {
  const hasRoom = changesVoters(capabilities) || capabilities.includes('learners');
  return {
    seed,
    nodes,
    capabilities,
    ...(hasRoom && { members: nodes === 3 ? ['S1', 'S2'] : ['S1', 'S2', 'S3'] }),
    settings: {
      ...entryLimitFor(Math.floor(seed / 7)),
      ...(capabilities.includes('snapshots') && { snapshotAfter: seed % 7 }),
    },
  };
}

export function playCapabilityScript(
  plan: CapabilityFaultScript,
  run = new TestRun(scriptOrigin(plan)),
): TestRun {
  const trustsClocks = plan.capabilities.includes('lease-reads');
  plan.blows.forEach(([after, fault], i) => {
    const use = plan.uses[i];
    run.pass(after);
    if (use !== undefined) run.do(commandFor(run, use));
    run.pass((use?.[1] ?? 0) % 60);
    // Leases are only safe if timers keep time.
    const mayEndEarly =
      fault.do === 'set-timer'
        ? fault.ms < run.world.settings.electionTimeout[0]
        : ['clock', 'time-out', 'meet'].includes(fault.do);
    if (!trustsClocks || !mayEndEarly) injectFault(run, fault, i);
  });
  return run.pass(500);
}

function commandFor(run: TestRun, [kind, pick]: CapabilityUse): SimulationCommand {
  const { world } = run;
  const { id, node } = world.servers[pick % world.servers.length]!;
  // Old leaders are asked too.
  const leaders = findAllLeaders(world);
  const to = leaders[pick % leaders.length]?.id ?? id;
  const client = `C${1 + (pick % 2)}`;
  const last =
    run.factsOfKind('client-asked').findLast((call) => call.client === client)?.sequence ?? 0;
  switch (kind) {
    case 'read':
      return { do: 'request', to, command: 'GET x' };
    case 'add':
      return {
        do: 'request',
        to: CURRENT_LEADER_ALIAS,
        command: 'ADD n 1',
        client,
        sequence: last + 1,
      };
    case 'retry':
      return { do: 'request', to: id, command: 'ADD n 1', client, sequence: last };
    case 'transfer':
      return { do: 'transfer', to: id };
    case 'compact':
      return { do: 'compact', node: id, index: Math.max(1, node.lastApplied - (pick % 4)) };
    case 'reconfigure':
      return {
        do: 'reconfigure',
        to,
        ...membersFor(world, newestVoterSet(configurationOf(run.node(to))), pick),
      };
  }
}

/** Other members that these capabilities allow. */
export function membersFor({ servers, capabilities }: World, old: readonly string[], pick: number) {
  const ids = servers.map(({ id }) => id);
  const isPicked = (bit: number) => ((pick >> bit) & 1) === 1;
  const changes = (i: number) =>
    capabilities.includes('joint-consensus') ? isPicked(i) : i === pick % ids.length;
  const voters = ids.filter(
    (id, i) => old.includes(id) !== (changesVoters(capabilities) && changes(i)),
  );
  const learners = ids.filter(
    (id, i) => capabilities.includes('learners') && !voters.includes(id) && isPicked(i + 5),
  );
  return { voters, learners };
}
