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
  /** Starts at 1 and has no gaps during the life of the process. */
  readonly seq: number;
  /** Different for each start of the process, after which `seq` starts again. */
  readonly boot: string;
  readonly node: NodeId;
  readonly at: number;
  readonly input: NodeStepEventInput;
  /** Sent requests. Each has a name that its receiver gets too. */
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
 * The input. `exchange` is the caller's name for the call, equal at both ends and never used again: a node's names
 * contain its `boot`.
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
  /** A fault from `--allow-faults`. `start` is only possible if the address outlives its process. */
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

/** Real systems may not report their timers, which are then null. */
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
    /** Left out if there is none, or if it is unchanged. */
    readonly snapshot?: Snapshot;
  };
  /** The members until its log names others. Left out if they cannot change. */
  readonly firstConfiguration?: Configuration;
  readonly commitIndex: number;
  readonly lastApplied: number;
  readonly leaderId: NodeId | null;
  readonly electionTimer: Timer | null;
  /** Processes of the first release do not report its term, which is their own. */
  readonly candidacy:
    | (WithNullableTimer<Omit<Candidacy, 'term'>, 'retryTimer'> & { readonly term?: number })
    | null;
  /** The calls themselves show what is in flight to followers. */
  readonly leadership:
    | (WithNullableTimer<Omit<LeaderVolatileState, 'sent' | 'beyond'>, 'heartbeatTimer'> & {
        readonly beyond?: LeaderCapabilityState;
      })
    | null;
  /** Left out if it has not heard from any leader since its start. */
  readonly leaderHeardAt?: number;
  readonly machine: PlainReplicatedState['machine'];
  readonly sessions?: PlainReplicatedState['sessions'] | undefined;
  readonly paused: boolean;
  /** True if the process has ended and another one reports for it. Then the state is the one on its disk. */
  readonly down?: boolean;
  /** Peers that a fault has cut off. */
  readonly cut: readonly NodeId[];
}
