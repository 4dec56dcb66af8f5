import type { BugName } from '../../core/edits/bugs.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { NodeId } from '../../core/raft/node.js';
import type { DiskContents } from '../../core/server/raft-server.js';
import type { SimulationCommand, TimedCommand } from '../../core/simulation/command.js';
import type { SimulationSettings } from '../../core/simulation/settings.js';
import type { Origin } from '../../core/simulation/world.js';
import type { RunMetrics } from './measure-run.js';

/**
 * The result of a bug: a safety property breaks, a node's code throws, or everything stays safe and a measured
 * value gets worse.
 */
export type BugSymptom =
  | 'election-safety'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'fresh-reads'
  | 'exactly-once'
  | 'panic'
  | keyof RunMetrics;

/** A command with its time in ms, as in a run file. */
export type ReproCommand = { readonly at: number } & SimulationCommand;

/** The smallest run that shows a bug. Its fields are those of a run file (docs/reference/run-file.md). */
export interface BugRepro {
  readonly breaks: BugSymptom;
  readonly seed?: number;
  readonly nodes?: number;
  readonly capabilities?: readonly CapabilityName[];
  readonly members?: readonly NodeId[];
  readonly settings?: Partial<SimulationSettings>;
  readonly disks?: readonly DiskContents[];
  readonly agenda?: readonly ReproCommand[];
}

/** S1 leads from 40 ms on, and has the replies to its first heartbeats at 60. */
export const ELECT_S1_COMMAND = {
  at: 20,
  do: 'time-out',
  node: 'S1',
} as const satisfies ReproCommand;

export function diskWithTerms(...terms: readonly number[]): DiskContents {
  const log = terms.map((term, i) => ({ term, command: `SET x = ${term}${i + 1}` }));
  return { currentTerm: terms.at(-1) ?? 0, votedFor: null, log };
}

/** The latency of every message. It is fixed, so that a run's times are easy to follow. */
const LATENCY_MS = 10;

/** Builds the starting point of a run in which all nodes have the bug. If `bug` is null, they run correct Raft. */
export function runSetupOfRepro(bug: BugName | null, repro: BugRepro): Origin {
  const {
    seed = 1,
    nodes = 3,
    capabilities = [],
    members,
    settings,
    disks = [],
    agenda = [],
  } = repro;
  const enableBug: TimedCommand = { at: 0, command: { do: 'mistake', mistake: bug, node: null } };
  return {
    seed,
    nodes,
    ...(capabilities.length > 0 && { capabilities }),
    ...(members !== undefined && { members }),
    settings: { latency: [LATENCY_MS, LATENCY_MS], ...settings },
    disks,
    agenda: [enableBug, ...agenda.map(({ at, ...command }): TimedCommand => ({ at, command }))],
  };
}
