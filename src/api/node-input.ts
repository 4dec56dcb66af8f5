import type { Entry } from './node-state.js';

/** Body of `POST /request_vote`. */
export interface RequestVote {
  readonly term: number;
  readonly candidateId: string;
  readonly lastLogIndex: number;
  readonly lastLogTerm: number;
}

export interface RequestVoteReply {
  readonly term: number;
  readonly voteGranted: boolean;
}

/** Body of `POST /append_entries`; without entries it is a heartbeat. */
export interface AppendEntries {
  readonly term: number;
  readonly leaderId: string;
  readonly prevLogIndex: number;
  readonly prevLogTerm: number;
  readonly entries: readonly Entry[];
  readonly leaderCommit: number;
}

export interface AppendEntriesReply {
  readonly term: number;
  readonly success: boolean;
  /** The last index that this reply confirms, 0 on a rejection. */
  readonly matchIndex: number;
}

export type Request =
  | { readonly path: '/request_vote'; readonly body: RequestVote }
  | { readonly path: '/append_entries'; readonly body: AppendEntries };

export type Reply = RequestVoteReply | AppendEntriesReply;

/**
 * A request that the caller must send for the node, with its creation time. When the reply arrives, pass this object to
 * `step` together with the reply.
 */
export type Send = Request & { readonly to: string; readonly sentAt: number };

/** Everything that can happen to a node. */
export type Input =
  /** The node's `deadline` has passed. */
  | { readonly kind: 'timeout' }
  /** A client's command; only a leader stores it. */
  | { readonly kind: 'command'; readonly command: string }
  | ({ readonly kind: 'request' } & Request)
  | { readonly kind: 'reply'; readonly send: Send; readonly body: Reply };

/** The current time and the random timeout for one step, in ms. A node has no clock or random source of its own. */
export interface Time {
  readonly now: number;
  /** Used if this step resets the election timer. Draw it at random for every step. */
  readonly electionTimeout: number;
  /** The time between a leader's heartbeats. The default is 100. */
  readonly heartbeatInterval?: number;
}

export interface NodeOptions {
  readonly id: string;
  /** The other servers of the cluster. */
  readonly peers: readonly string[];
  /** The contents of the node's disk. */
  readonly currentTerm?: number;
  readonly votedFor?: string | null;
  readonly log?: readonly Entry[];
}
