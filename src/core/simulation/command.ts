import type { LineEdits } from '../edits/editable-lines.js';
import type { BugName } from '../edits/bugs.js';
import type { CapabilityName } from '../raft/capabilities.js';
import type { NodeId } from '../raft/node.js';
import type { ClientRequest } from '../server/raft-server.js';
import type { RulePresetName, NumberRange, SimulationSettings } from './settings.js';

/** A target name that resolves to whichever node is leader when the request is sent. */
export const CURRENT_LEADER_ALIAS = 'leader';

/**
 * Everything that a user can do to a run, as data. Times in ms. A request goes to a node by name, or to
 * `CURRENT_LEADER_ALIAS`.
 */
export type SimulationCommand =
  // Clients
  /**
   * Sends a client request. A `foreign` command belongs to another state machine, so it is stored unchanged and the
   * key-value store ignores it.
   */
  | (ClientRequest & { readonly do: 'request'; readonly to: NodeId; readonly foreign?: true })
  /** Sends `SET x = 1`, `SET x = 2`, … at this interval in ms; null stops it. */
  | { readonly do: 'stream'; readonly to: NodeId; readonly every: number | null }
  // Processes
  /** Crashes the process. `loses` counts its newest entries that had not reached the disk. */
  | { readonly do: 'kill'; readonly node: NodeId; readonly loses?: number }
  | { readonly do: 'restart'; readonly node: NodeId }
  /** Crashes the process and deletes its disk. */
  | { readonly do: 'wipe'; readonly node: NodeId }
  /** Suspends the process, as by SIGSTOP; its messages queue up. */
  | { readonly do: 'freeze'; readonly node: NodeId }
  | { readonly do: 'thaw'; readonly node: NodeId }
  /** Makes the leader hand over to this node (D§3.10). */
  | { readonly do: 'transfer'; readonly to: NodeId }
  /** Makes the node replace its entries up to an index with a snapshot (§7). Default: lastApplied. */
  | { readonly do: 'compact'; readonly node: NodeId; readonly index?: number }
  /** Asks the leader, or the node `to`, to change the members (§6). With `catchUp: false`, new voters count at once. */
  | {
      readonly do: 'reconfigure';
      readonly voters: readonly NodeId[];
      readonly learners?: readonly NodeId[];
      readonly catchUp?: boolean;
      readonly to?: NodeId;
    }
  // Timers
  | ({ readonly do: 'time-out' } & ForcedTimer)
  /** Expires the heartbeat timer, so that a leader sends heartbeats or a candidate requests votes again. */
  | ({ readonly do: 'beat' } & ForcedTimer)
  /** Makes the node's running election timer expire in `ms`. Its clock and its later timeouts do not change. */
  | { readonly do: 'set-timer'; readonly node: NodeId; readonly ms: number }
  /** Makes the node's clock run `rate` times as fast. Applies to timers set from now on. */
  | { readonly do: 'clock'; readonly node: NodeId; readonly rate: number }
  /** Makes all election timers expire together, at the time of the earliest. */
  | { readonly do: 'meet' }
  /** Makes the election timers expire one at a time, spread evenly over the allowed range. */
  | { readonly do: 'spread' }
  // Links
  | ({ readonly do: 'cut' } & NetworkLink)
  | ({ readonly do: 'heal' } & NetworkLink)
  /** Partitions the network, so that nodes reach only their own group. Unlisted nodes form one more group. */
  | { readonly do: 'partition'; readonly groups: readonly (readonly NodeId[])[] }
  | { readonly do: 'heal-all' }
  /** Cuts all links of a node in both directions. Other links stay as they are. */
  | { readonly do: 'isolate'; readonly node: NodeId }
  /** Repairs the links between a node and its `peers` in both directions. Other links stay as they are. */
  | { readonly do: 'reconnect'; readonly node: NodeId; readonly peers: readonly NodeId[] }
  /** Sets a latency and loss for this link alone; null restores those of the network. */
  | {
      readonly do: 'link';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly latency: NumberRange | null;
      readonly loss: number | null;
    }
  /** Gives both directions of a link a fixed latency. Each direction keeps its loss. */
  | { readonly do: 'set-latency'; readonly from: NodeId; readonly to: NodeId; readonly ms: number }
  // Messages
  /** Makes a leader send a follower its entries from nextIndex up to the index `upTo`, and not the later ones. */
  | { readonly do: 'send'; readonly from: NodeId; readonly to: NodeId; readonly upTo: number }
  | { readonly do: 'drop'; readonly exchange: number }
  | { readonly do: 'delay'; readonly exchange: number; readonly by: number }
  | { readonly do: 'duplicate'; readonly exchange: number }
  /** Delivers the message now, before anything else happens. A program may add `usesSendOrder`, which names the default. */
  | { readonly do: 'deliver'; readonly exchange: number; readonly usesSendOrder?: boolean }
  // The run
  /** Replaces the cluster by new nodes with empty disks. Settings stay. */
  | {
      readonly do: 'cluster';
      readonly nodes: number;
      readonly preset: RulePresetName;
      readonly capabilities?: readonly CapabilityName[];
      readonly members?: readonly NodeId[];
    }
  | { readonly do: 'configure'; readonly settings: Partial<SimulationSettings> }
  /** Causes random faults, more often as `strength` approaches 1. 0 ends them and repairs everything. */
  | { readonly do: 'weather'; readonly strength: number }
  /** Changes lines of Figure 2 for all nodes. Lines that are not named are as in the paper. */
  | { readonly do: 'edit'; readonly edits: LineEdits }
  /** Switches on a bug in one node, or in all (null). A null `mistake` fixes it. */
  | {
      readonly do: 'mistake';
      readonly mistake: BugName | null;
      readonly node: NodeId | null;
    };

/** A timer that fires early. Its server's clock skips to the timer's deadline. */
export interface ForcedTimer {
  readonly node: NodeId;
  /** Set if the clock does not skip. */
  readonly keepsClock?: boolean;
}

export type ForcedTimerCommand = Extract<SimulationCommand, { do: 'time-out' | 'beat' }>;

export const isForcedTimer = (command: SimulationCommand): command is ForcedTimerCommand =>
  command.do === 'time-out' || command.do === 'beat';

/** A link in one direction, or in both. */
export interface NetworkLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly both?: boolean;
}

export interface TimedCommand {
  readonly at: number;
  readonly command: SimulationCommand;
  /** Set if `Origin.ignoresSendOrder` stops applying with this command. */
  readonly usesSendOrder?: true;
  /** Set on an action that repeats a scripted command, so that it is not credited to the user. */
  readonly scripted?: true;
}

/** The source of a command: the user, the run's script, or the random faults. */
export type CommandSource = 'you' | 'script' | 'weather';
