import type { AppendEntries, RequestVote, RequestVoteReply } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import type { AppendReply } from '../dialect/dialect.js';
import type { LogSummary } from './reply-extras.js';

/** The name of the node under test, in cases and on the page. The other servers are S2, S3 and so on. */
export const TESTED_SERVER = 'S1';

/**
 * Whether the node's entries show a submitted command. They may hide it in an encoding that the checker does not know, or
 * have no content at all.
 */
export type CommandVisibility = 'shown' | 'hidden' | 'missing';

/** How much of the node's messages the checker understands, beyond the numbers of Figure 2. */
export interface NodeTraits {
  readonly commands: CommandVisibility;
  /** True if the node, as leader, has replied to a command with a status that means a wrong route or body. */
  readonly refusesCommands: boolean;
  /** The fields of its rejections whose values follow no rule that the checker knows. */
  readonly unknownHints: readonly string[];
}

export const FULLY_UNDERSTOOD: NodeTraits = {
  commands: 'shown',
  refusesCommands: false,
  unknownHints: [],
};

/**
 * One running node, as a case sees it. Bodies have Figure 2's field names, the first entry has index 1, and an empty log
 * ends at index 0 in term 0. Times are in ms.
 */
export interface NodeUnderTest {
  readonly traits: NodeTraits;
  now(): number;
  /** Resolves after the node's next request has been passed to `onCall`, or after `ms` if there is none. */
  waitForCall(ms: number): Promise<void>;
  /** Sends the RPC to the node. Like `appendEntries`, it rejects with a `NoReplyError` if there is no usable reply. */
  requestVote(request: RequestVote): Promise<RequestVoteReply>;
  appendEntries(request: AppendEntries): Promise<AppendReply>;
  /** Sends a client's command, and does not wait for the result. */
  submit(command: string): void;
  /**
   * Crashes the node and starts it with the same disk. Resolves when it listens again. From then on, no request of the
   * crashed process arrives.
   */
  restart(): Promise<void>;
  /** Replaces the node by a process with an empty disk. Only a user's program can be started like that. */
  restartAfresh?(): Promise<void>;
  /** Like `restartAfresh`, but with another id. */
  restartWithOtherId?(): Promise<void>;
  stop(): Promise<void>;
  /** The longest time for which the checker itself could not run, since this node was started. */
  longestStall(): number;
  /** Adds the end of what the node has printed to a sentence. */
  withOutput(sentence: string): string;
}

/**
 * Starts a node with an empty disk in a cluster of `servers`, and resolves when the node listens. `onCall` receives
 * each RequestVote and AppendEntries that the node sends, possibly before the promise resolves. Pre-votes are granted
 * without calling `onCall`.
 */
export type StartNode = (
  servers: number,
  onCall: (call: RpcFromTestedNode) => void,
) => Promise<NodeUnderTest>;

/** An AppendEntries that the node has rejected, and its reply. */
export interface Rejection {
  readonly request: AppendEntries;
  readonly reply: AppendReply;
}

/** What determines the fields of a reply that Figure 2 does not have. */
export interface Replier {
  readonly log: LogSummary;
  /** The node's own rejection from when it had the same log. Its hints are copied. */
  readonly model?: Rejection | undefined;
}

interface Call<Path, Request, Reply> {
  readonly path: Path;
  readonly to: NodeId;
  readonly request: Request;
  /** The time of arrival, by the clock of `NodeUnderTest.now`. */
  readonly at: number;
  /** Sends the reply, which can be done at any later time. Returns false if the node has closed the connection. */
  reply(body: Reply, replier?: Replier): boolean;
  /** Closes the connection without a reply. */
  drop(): void;
}

export type VoteCall = Call<'/request_vote', RequestVote, RequestVoteReply>;
export type AppendCall = Call<'/append_entries', AppendEntries, AppendReply>;

/** A request from the node to another server. */
export type RpcFromTestedNode = VoteCall | AppendCall;

/** Thrown when the program does not meet the checker's requirements. The message says which. */
export class ProgramError extends Error {}

/** The node gave no usable reply. The message is a whole sentence. Any other error ends the check. */
export class NoReplyError extends Error {
  /**
   * `failed` is a crash, an error status or an unreadable reply. The others break no rule: `no-route` is status 404 from
   * a half-written node, `not-understood` is a difference in format, and a timeout proves nothing on a busy machine.
   */
  readonly reason: 'failed' | 'no-route' | 'not-understood' | 'timed-out';

  constructor(reason: NoReplyError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}
