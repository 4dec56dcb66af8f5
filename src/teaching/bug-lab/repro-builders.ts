import type { MistakeName } from '../../core/edits/bugs.js';
import type { CapabilityName } from '../../core/raft/capabilities.js';
import type { NodeId } from '../../core/raft/node.js';
import type { Disk } from '../../core/server/server.js';
import type { Command, Timed } from '../../core/simulation/command.js';
import type { Settings } from '../../core/simulation/settings.js';
import type { Origin } from '../../core/simulation/world.js';
import type { Figures } from './metrics.js';

/**
 * The result of a bug: a safety property breaks, a node's code throws, or everything stays safe and a measured
 * value gets worse.
 */
export type Harm =
  | 'election-safety'
  | 'log-matching'
  | 'leader-completeness'
  | 'state-machine-safety'
  | 'fresh-reads'
  | 'exactly-once'
  | 'panic'
  | keyof Figures;

/** A command with its time in ms, as in a run file. */
export type Act = { readonly at: number } & Command;

/** The smallest run that shows a bug. Its fields are those of a run file (docs/run-file.md). */
export interface Directed {
  readonly breaks: Harm;
  readonly seed?: number;
  readonly nodes?: number;
  readonly capabilities?: readonly CapabilityName[];
  readonly members?: readonly NodeId[];
  readonly settings?: Partial<Settings>;
  readonly disks?: readonly Disk[];
  readonly agenda?: readonly Act[];
}

/** S1 leads from 40 ms on, and has the replies to its first heartbeats at 60. */
export const elected = { at: 20, do: 'time-out', node: 'S1' } as const satisfies Act;

export function diskWith(...terms: readonly number[]): Disk {
  const log = terms.map((term, i) => ({ term, command: `SET x = ${term}${i + 1}` }));
  return { currentTerm: terms.at(-1) ?? 0, votedFor: null, log };
}

/** The same for every message, so that a run's times are easy to follow. */
const LATENCY = 10;

/** The starting point of a run in which all nodes have the bug. Null for correct Raft. */
export function originOf(mistake: MistakeName | null, run: Directed): Origin {
  const {
    seed = 1,
    nodes = 3,
    capabilities = [],
    members,
    settings,
    disks = [],
    agenda = [],
  } = run;
  const wrong: Timed = { at: 0, command: { do: 'mistake', mistake, node: null } };
  return {
    seed,
    nodes,
    ...(capabilities.length > 0 && { capabilities }),
    ...(members !== undefined && { members }),
    settings: { latency: [LATENCY, LATENCY], ...settings },
    disks,
    agenda: [wrong, ...agenda.map(({ at, ...command }): Timed => ({ at, command }))],
  };
}
