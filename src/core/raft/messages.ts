import type { TargetMembers } from './configuration.js';
import type { ClientIdAndSequence, Snapshot } from './log.js';
import type { Entry, NodeId } from './node.js';

/** Body of `POST /request_vote` (Figure 2, RequestVote RPC). */
export interface RequestVote {
  readonly term: number;
  readonly candidateId: NodeId;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
  /** Set if the leader has asked for this election, so that nodes that hear from it vote too (D§3.10). */
  readonly transfer?: true;
}

export interface RequestVoteReply {
  readonly term: number;
  readonly voteGranted: boolean;
}

/** The field that a leader adds to its requests while reads are waiting (D§6.4). */
export interface ReadRoundField {
  /** The round of the newest waiting read. The receiver ignores it, and the leader looks at it when the reply arrives. */
  readonly readRound?: number;
}

/** Body of `POST /append_entries` (Figure 2, AppendEntries RPC). Without entries, it is a heartbeat. */
export interface AppendEntries extends ReadRoundField {
  readonly term: number;
  readonly leaderId: NodeId;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

/** The reply to AppendEntries. Figure 2 has only `term` and `success`. */
export interface AppendEntriesReply {
  readonly term: number;
  readonly success: boolean;
  /** The last index that the request confirmed, or 0 after a rejection. */
  readonly matchIndex: number;
  /** The length of the follower's log after a rejection, if it sends hints (§5.3, after Figure 7). */
  readonly lastLogIndex?: number;
  /**
   * After a rejection because of a conflicting entry, if the follower sends hints: the term of its own entry at
   * prevLogIndex, and the first index in its log with that term (§5.3, end).
   */
  readonly conflictTerm?: number;
  readonly conflictIndex?: number;
}

/** Body of `POST /timeout_now` (D§3.10): the leader asks another node to start an election. */
export interface TimeoutNow {
  readonly term: number;
  readonly leaderId: NodeId;
}

export interface TimeoutNowReply {
  readonly term: number;
}

/** Body of `POST /install_snapshot` (Figure 13). The snapshot is not split into chunks. */
export interface InstallSnapshot extends Snapshot, ReadRoundField {
  readonly term: number;
  readonly leaderId: NodeId;
}

export interface InstallSnapshotReply {
  readonly term: number;
}

/**
 * The bodies of each RPC by its path. For a new one, the type check names each table that needs an entry.
 *
 * `raftarium judge` needs no entry, because it checks only the RPCs in Figures 2 and 13.
 */
export interface RpcBodies {
  readonly '/request_vote': { readonly request: RequestVote; readonly reply: RequestVoteReply };
  readonly '/append_entries': {
    readonly request: AppendEntries;
    readonly reply: AppendEntriesReply;
  };
  /** Has the body of RequestVote, with the term that the node would start (D§9.6). */
  readonly '/pre_vote': { readonly request: RequestVote; readonly reply: RequestVoteReply };
  readonly '/timeout_now': { readonly request: TimeoutNow; readonly reply: TimeoutNowReply };
  readonly '/install_snapshot': {
    readonly request: InstallSnapshot;
    readonly reply: InstallSnapshotReply;
  };
}

export type RpcPath = keyof RpcBodies;

export type RaftRequest<Path extends RpcPath = RpcPath> = {
  readonly [P in Path]: { readonly path: P; readonly body: RpcBodies[P]['request'] };
}[Path];

/** A request to be sent by the node's driver. */
export type OutgoingRequest = RaftRequest & { readonly to: NodeId };

export type RaftReply = RpcBodies[RpcPath]['reply'];

/** The RPCs of Figure 2, which recorded runs contain. */
export type VoteOrAppendRequest = RaftRequest<'/request_vote' | '/append_entries'>;
export type VoteOrAppendReply = RequestVoteReply | AppendEntriesReply;

/** A reply with its request, as in HTTP: its meaning depends on the request and on the term in which that was sent. */
export type ReplyInput<Path extends RpcPath = RpcPath> = {
  readonly [P in Path]: {
    readonly kind: 'reply';
    readonly from: NodeId;
    readonly path: P;
    readonly request: RpcBodies[P]['request'];
    /** Sending time in ms, by the node's own clock. */
    readonly sentAt: number;
    /** Set if the request left before the leader's current attempt began, in the same ms. */
    readonly precedesAttempt?: true | undefined;
    readonly body: RpcBodies[P]['reply'];
  };
}[Path];

/** Everything that can happen to a node. */
export type RaftInput =
  | { readonly kind: 'deadline' }
  | ({ readonly kind: 'command'; readonly command: string } & Partial<ClientIdAndSequence>)
  /** A read that needs no log entry (D§6.4). `call` is the driver's number for it. */
  | {
      readonly kind: 'read';
      readonly call: number;
      readonly command: string;
      readonly by: ReadConfirmationMethod;
    }
  /** Tells a leader to send a follower only the entries up to an index. */
  | { readonly kind: 'send'; readonly to: NodeId; readonly upTo: number }
  /** Tells a leader to hand over (D§3.10). */
  | { readonly kind: 'transfer'; readonly to: NodeId }
  /** Replaces the entries up to an index with `data`, the state that they produced (§7). */
  | { readonly kind: 'compact'; readonly index: number; readonly data: unknown }
  /** Tells a leader to change the members (§6). With `catchUp: false`, new voters count at once. */
  | { readonly kind: 'reconfigure'; readonly members: TargetMembers; readonly catchUp?: boolean }
  | ({ readonly kind: 'request' } & RaftRequest)
  | ReplyInput;

/** The way in which a leader makes sure that a read is not stale: by asking a majority, or by its lease (D§6.4). */
export type ReadConfirmationMethod = 'index' | 'lease';

/** The time of a step, and the durations and limits it may use. Times are in ms. A node has no clock or randomness of its own. */
export interface StepClockAndTimeouts {
  readonly now: number;
  /** The election timeout to use if the step resets the timer. It is drawn at random for every step. */
  readonly electionTimeout: number;
  readonly heartbeatInterval: number;
  /** The shortest and longest election timeout. Both default to `electionTimeout`. */
  readonly electionTimeouts?: readonly [least: number, most: number];
  /** The most entries that a leader puts in one request. The default is `MAX_ENTRIES_PER_REQUEST`. */
  readonly entriesPerRequest?: number | undefined;
}
