import type { CapabilityName } from '../raft/capabilities.js';
import type { Configuration } from '../raft/configuration.js';
import type { RaftFact } from '../raft/facts.js';
import type { Snapshot } from '../raft/log.js';
import type { RaftReply, RaftRequest } from '../raft/messages.js';
import type {
  LeaderCapabilityState,
  Candidacy,
  Entry,
  LeaderVolatileState,
  NodeId,
  Timer,
} from '../raft/node.js';
import type { ClientReply, ClientRequest, ServerInput } from './raft-server.js';
import type { PlainReplicatedState } from './state-machine-state.js';

/**
 * One step of a real process, as `GET /events` reports it: input, decisions, output, and the resulting state. Times are
 * ms by the process's own clock (Unix epoch, with a fraction); the clocks of processes can differ.
 */
export interface NodeStepEvent {
  /** The step's sequence number. It starts at 1 and has no gaps during the life of the process. */
  readonly seq: number;
  /** The boot ID, which changes each time the process starts. `seq` then restarts at 1. */
  readonly boot: string;
  readonly node: NodeId;
  readonly at: number;
  readonly input: NodeStepEventInput;
  /** The requests sent in this step. Each has an exchange name, which its receiver also gets. */
  readonly sends: readonly NodeStepEventRequest[];
  /** Replies to this step's request, or to waiting clients. */
  readonly answers: readonly NodeStepEventReply[];
  readonly facts: readonly RaftFact[];
  readonly state: NodeStepEventState;
}

/** The fields of `POST /request` besides the command. */
export type ClientRequestOptions = Omit<ClientRequest, 'command'>;

/** An input from an operator. A node also compacts its log by itself. */
export type AdminInput = Extract<ServerInput, { kind: 'transfer' | 'compact' | 'reconfigure' }>;

/**
 * The input that triggered a step. `exchange` is a unique name for a call, chosen by the caller and reported by both
 * ends. A node's exchange names contain its `boot`.
 */
export type NodeStepEventInput =
  | { readonly kind: 'start'; readonly capabilities?: readonly CapabilityName[] }
  /** The whole state instead of a step, for a reader who missed earlier events. */
  | { readonly kind: 'snapshot'; readonly capabilities?: readonly CapabilityName[] }
  | AdminInput
  | { readonly kind: 'deadline' }
  | ({
      readonly kind: 'request';
      readonly exchange: string;
      readonly from: NodeId;
    } & RaftRequest)
  | (ClientRequestOptions & {
      readonly kind: 'command';
      readonly exchange: string;
      /** The node that forwards the command, or `client`. */
      readonly from: NodeId;
      readonly command: string;
    })
  | {
      readonly kind: 'reply';
      readonly exchange: string;
      readonly from: NodeId;
      readonly status: number;
      readonly body: RaftReply | ClientReply | { readonly error: string };
    }
  /** A call without a valid HTTP reply. */
  | {
      readonly kind: 'failure';
      readonly exchange: string;
      readonly from: NodeId;
      readonly failure: 'connection-refused' | 'connection-reset' | 'timed-out' | 'bad-answer';
    }
  /**
   * A fault injected through `--allow-faults`. `start` is only possible if something keeps serving the node's address
   * after the node has stopped.
   */
  | {
      readonly kind: 'fault';
      readonly fault: 'pause' | 'resume' | 'cut' | 'heal' | 'stop' | 'start';
      readonly peer: NodeId | null;
    };

export type NodeStepEventRequest = {
  readonly exchange: string;
  readonly to: NodeId;
  /** The time at which it will arrive, if that is known. */
  readonly arrives?: number;
} & (RaftRequest | { readonly path: '/request'; readonly body: ClientRequest });

export interface NodeStepEventReply {
  readonly exchange: string;
  readonly status: number;
  readonly body: RaftReply | ClientReply | { readonly error: string };
  /** The time at which it will arrive, if that is known. */
  readonly arrives?: number;
}

/** Makes timer fields nullable, because real systems may not report their timers. */
export type WithNullableTimer<State, Field extends keyof State> = Omit<State, Field> & {
  readonly [Key in Field]: Timer | null;
};

/**
 * A node's state with the names of Figure 2. Only the part of the log that may have changed is included, from index
 * `from` on.
 */
export interface NodeStepEventState {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly log: {
    readonly length: number;
    /** The index of the first of `entries`. Earlier entries are unchanged. */
    readonly from: number;
    readonly entries: readonly Entry[];
    /** The last index that its snapshot covers. Default: 0. */
    readonly start?: number;
    /** The log's snapshot. It is omitted if there is none or it is unchanged. */
    readonly snapshot?: Snapshot;
  };
  /** The initial members, which apply until the log contains a configuration. Omitted if the members cannot change. */
  readonly firstConfiguration?: Configuration;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly leaderId: NodeId | null;
  readonly electionTimer: Timer | null;
  readonly candidacy: WithNullableTimer<Candidacy, 'retryTimer'> | null;
  /** The leader's state. `sent` is omitted, because the reported calls already show what is in flight. */
  readonly leadership:
    | (WithNullableTimer<Omit<LeaderVolatileState, 'sent' | 'beyond'>, 'heartbeatTimer'> & {
        readonly beyond?: LeaderCapabilityState;
      })
    | null;
  /** When the node last heard from a leader. Omitted if it has not heard from one since it started. */
  readonly leaderHeardAt?: number;
  readonly machine: PlainReplicatedState['machine'];
  readonly sessions?: PlainReplicatedState['sessions'] | undefined;
  readonly paused: boolean;
  /**
   * True if the node has stopped, and another process reports on its behalf. The state is then the content of the
   * node's disk.
   */
  readonly down?: boolean;
  /** Peers that a fault has cut off. */
  readonly cut: readonly NodeId[];
}
