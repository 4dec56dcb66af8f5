import type { LoggedFact } from './logged-fact.js';
import type { DeviationFact } from './deviation-fact.js';
import type { LineEdits } from '../edits/editable-lines.js';
import type { BugName } from '../edits/bugs.js';
import type { CapabilityName } from '../raft/capabilities.js';
import type { RaftFact } from '../raft/facts.js';
import type { NodeId } from '../raft/node.js';
import type { ClientReply, ClientRequest, DiskLoss } from '../server/raft-server.js';
import type { CommandSource, NetworkLink } from './command.js';
import type { Exchange, ExchangeFailure, MessageLossReason } from './exchange.js';
import type { RulePresetName, NumberRange, SimulationSettings } from './settings.js';
import type { PanicCause } from '../server/panic-cause.js';

/** Identifies a message without retaining the whole exchange in memory. */
export interface MessageRef {
  readonly exchange: number;
  readonly from: NodeId;
  readonly to: NodeId;
  readonly path: Exchange['path'];
  readonly leg: 'request' | 'reply';
}

/** Reasons why a command was not carried out. */
export type CommandRefusalReason =
  | 'no-such-node'
  | 'no-such-link'
  | 'node-down'
  | 'node-up'
  | 'node-paused'
  | 'node-not-paused'
  | 'no-leader'
  | 'leader-has-no-election-timer'
  | 'no-heartbeat-timer'
  | 'cannot-send'
  | 'no-election-timers'
  | 'not-a-command'
  | 'no-such-message'
  | 'wrong-setting'
  | 'node-in-two-groups'
  | 'no-such-mistake'
  | 'unreadable-line'
  | 'capability-off'
  | 'leads-already'
  | 'not-a-voter'
  /** A snapshot was asked for, but would replace no entry, or one that is not applied. */
  | 'nothing-to-compact'
  | 'not-applied';

/** The field that facts about a command share: who issued the command. */
export interface CommandFactFields {
  readonly by: CommandSource;
}

/**
 * Facts from outside the Raft algorithm: processes, network, clients and the user.
 *
 * Give each variant a single `kind`. A union such as `'a' | 'b'` fails the type check wherever a fact is selected by
 * its kind.
 */
export type WorldFact =
  // Commands that were carried out
  /** A process was crashed. `loses` lists what its disk lost, and `term` and `entries` describe what remains. */
  | (CommandFactFields & {
      readonly kind: 'killed';
      readonly node: NodeId;
      readonly loses: readonly DiskLoss[];
      readonly term: number;
      readonly entries: number;
      /**
       * The lastIncludedIndex of the snapshot on disk, if any. `entries` includes the entries that the snapshot covers.
       */
      readonly snapshot?: number;
      /** Set in a recorded run, which does not show what another implementation keeps on its disk. */
      readonly recorded?: true;
    })
  | (CommandFactFields & {
      readonly kind: 'restarted';
      readonly node: NodeId;
      readonly entries: number;
      readonly snapshot?: number;
      /**
       * Present only if the restart comes from a recording. `commitIndex` is the server's commit index immediately
       * after the restart, or null if the recording does not include that value.
       */
      readonly recorded?: { readonly commitIndex: number | null };
    })
  | (CommandFactFields & { readonly kind: 'wiped'; readonly node: NodeId })
  | (CommandFactFields & { readonly kind: 'frozen'; readonly node: NodeId })
  /** A paused process resumed. `waiting` is the number of its queued messages. */
  | (CommandFactFields & {
      readonly kind: 'thawed';
      readonly node: NodeId;
      readonly waiting: number;
    })
  | (CommandFactFields & { readonly kind: 'timed-out-by-hand'; readonly node: NodeId })
  | (CommandFactFields & {
      readonly kind: 'beat-by-hand';
      readonly node: NodeId;
      /** Set if the timer is the one with which a candidate repeats its requests. */
      readonly isCandidate?: true;
    })
  /** A leader sends `to` its entries from the index `first` to `upTo`. */
  | (CommandFactFields & {
      readonly kind: 'sent-by-hand';
      readonly node: NodeId;
      readonly to: NodeId;
      readonly first: number;
      readonly upTo: number;
    })
  | (CommandFactFields & {
      readonly kind: 'transfer-by-hand';
      readonly node: NodeId;
      readonly to: NodeId;
    })
  | (CommandFactFields & {
      readonly kind: 'compact-by-hand';
      readonly node: NodeId;
      readonly index: number;
    })
  | (CommandFactFields & {
      readonly kind: 'reconfigure-by-hand';
      readonly node: NodeId;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    })
  | (CommandFactFields & {
      readonly kind: 'clock-set';
      readonly node: NodeId;
      readonly rate: number;
    })
  | (CommandFactFields & {
      readonly kind: 'timer-set';
      readonly node: NodeId;
      readonly ms: number;
    })
  /** A leader's message has restarted an election timer that `set-timer` had set. */
  | {
      readonly kind: 'timer-reset';
      readonly node: NodeId;
      readonly leader: NodeId;
      readonly isHeartbeat: boolean;
    }
  | (CommandFactFields & {
      readonly kind: 'timers-met';
      readonly at: number;
      readonly nodes: readonly NodeId[];
    })
  | (CommandFactFields & { readonly kind: 'timers-spread'; readonly nodes: readonly NodeId[] })
  | (CommandFactFields & {
      readonly kind: 'stream-set';
      readonly to: NodeId;
      readonly every: number | null;
    })
  | (CommandFactFields & {
      readonly kind: 'cluster-begun';
      readonly nodes: number;
      readonly preset: RulePresetName;
      /** The new cluster's capabilities, omitted if there are none. */
      readonly capabilities?: readonly CapabilityName[];
    })
  | (CommandFactFields & {
      readonly kind: 'settings-changed';
      readonly settings: SimulationSettings;
    })
  | (CommandFactFields & { readonly kind: 'link-cut' } & Required<NetworkLink>)
  | (CommandFactFields & { readonly kind: 'link-healed' } & Required<NetworkLink>)
  | (CommandFactFields & {
      readonly kind: 'partitioned';
      readonly groups: readonly (readonly NodeId[])[];
    })
  | (CommandFactFields & { readonly kind: 'isolated'; readonly node: NodeId })
  | (CommandFactFields & {
      readonly kind: 'reconnected';
      readonly node: NodeId;
      readonly peers: readonly NodeId[];
    })
  | (CommandFactFields & { readonly kind: 'network-healed' })
  | (CommandFactFields & {
      readonly kind: 'link-set';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly latency: NumberRange | null;
      readonly loss: number | null;
    })
  | (CommandFactFields & {
      readonly kind: 'latency-set';
      readonly from: NodeId;
      readonly to: NodeId;
      readonly ms: number;
    })
  | (CommandFactFields & { readonly kind: 'message-dropped' } & MessageRef)
  | (CommandFactFields & { readonly kind: 'message-delivered' } & MessageRef)
  | (CommandFactFields & { readonly kind: 'message-delayed'; readonly ms: number } & MessageRef)
  | (CommandFactFields & { readonly kind: 'message-duplicated' } & MessageRef)
  | (CommandFactFields & { readonly kind: 'weather-set'; readonly strength: number })
  /** The rules were edited. Empty `edits` restore the paper's Figure 2. */
  | (CommandFactFields & { readonly kind: 'lines-edited'; readonly edits: LineEdits })
  | (CommandFactFields & {
      readonly kind: 'mistake-set';
      readonly mistake: BugName | null;
      readonly node: NodeId | null;
    })
  // Events that no command causes directly
  | {
      readonly kind: 'panicked';
      readonly node: NodeId;
      readonly message: string;
      readonly cause?: PanicCause;
    }
  /** A message reached a frozen process and waits. */
  | ({ readonly kind: 'message-held' } & MessageRef)
  | ({ readonly kind: 'message-lost'; readonly loss: MessageLossReason } & MessageRef)
  | ({ readonly kind: 'call-refused' } & MessageRef)
  | ({ readonly kind: 'call-failed'; readonly failure: ExchangeFailure } & MessageRef)
  | (ClientRequest & {
      readonly kind: 'client-asked';
      readonly call: number;
      readonly node: NodeId;
    })
  | {
      readonly kind: 'client-forwarded';
      readonly call: number;
      readonly node: NodeId;
      readonly leader: NodeId;
      readonly command: string;
    }
  | {
      readonly kind: 'client-answered';
      readonly call: number;
      readonly node: NodeId;
      readonly command: string;
      readonly answer: ClientReply | { readonly failure: ExchangeFailure };
    }
  // Observations of real processes
  | LoggedFact
  | {
      readonly kind: 'node-seen';
      readonly node: NodeId;
      readonly term: number;
      readonly leads: boolean;
      readonly entries: number;
      /** First contact, contact after a break, or contact after a restart. */
      readonly how: 'first' | 'again' | 'restarted';
    }
  | { readonly kind: 'node-out-of-reach'; readonly node: NodeId }
  | {
      readonly kind: 'fault-used';
      readonly node: NodeId;
      readonly fault: 'pause' | 'resume' | 'cut' | 'heal' | 'stop' | 'start';
      /** The other end of the fault; null for all peers. */
      readonly peer: NodeId | null;
    }
  | {
      readonly kind: 'command-refused';
      readonly reason: CommandRefusalReason;
      readonly node: NodeId | null;
    };

export type Fact = RaftFact | WorldFact | DeviationFact;
export type FactOfKind<Kind extends Fact['kind']> = Extract<Fact, { kind: Kind }>;
