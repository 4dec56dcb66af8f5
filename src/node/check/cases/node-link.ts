import type { RequestVote, RequestVoteReply } from '../../../core/raft/messages.js';
import type { AppendExchange, VoteExchange } from '../../../core/simulation/exchange.js';
import type { CaseExchange } from '../case-result.js';
import type { NodeUnderTest } from '../node-under-test.js';
import type { AppendReply } from '../../dialect/dialect.js';

export type RequestToNode = VoteExchange | AppendExchange;

/**
 * Connects the simulated peers to the tested node. In a check, that is the user's program (`real-link.ts`). In a
 * scenario that explains a failure, it is a correct simulated S1 (`simulated-link.ts`).
 */
export interface TestedNodeConnection extends Omit<
  NodeUnderTest,
  'withOutput' | 'longestStall' | 'requestVote' | 'appendEntries'
> {
  /** The amount to add to the highest term so far, to get a term that the node's own elections will not reach first. */
  readonly termGap: number;
  deliver(request: RequestToNode, isReplyLost: boolean): Promise<RequestVoteReply | AppendReply>;
  /** Delivers a request that only measures the machine. It is not judged, and scenarios leave it out. */
  ping?(request: RequestVote): Promise<RequestVoteReply>;
}

/** What the network does with a request. A delayed request can be delivered later. */
export type NetworkAction = 'deliver' | 'drop' | 'delay';

/** A request from the node. `reply` is set when a reply is on its way back. */
export type SentRequest = CaseExchange & {
  readonly at: number;
  route(action: NetworkAction): void;
};

export type SentVoteRequest = Extract<SentRequest, { path: '/request_vote' }>;
export type SentAppendEntries = Extract<SentRequest, { path: '/append_entries' }>;

export const isVoteRequest = (sent: SentRequest): sent is SentVoteRequest =>
  sent.path === '/request_vote';

export const isSentAppendEntries = (sent: SentRequest): sent is SentAppendEntries =>
  sent.path === '/append_entries';

/** The last index that an AppendEntries covers. */
export const lastIndexOf = ({ request }: SentAppendEntries): number =>
  request.prevLogIndex + request.entries.length;

/** Strips the fields that are not in Figure 2 from a reply. */
export function toFigure2Reply(
  reply: RequestVoteReply | AppendReply,
): RequestVoteReply | AppendReply {
  return 'success' in reply ? { term: reply.term, success: reply.success } : reply;
}
