/*
 * A server with threads often fixes a request's term first, and reads the rest of its state a moment later. If the term
 * ends in between, the request shows a newer state than that of its term. `earlier` is what the checker had seen and done
 * when the request arrived.
 */
import type { AppendEntries, RequestVote } from '../../../core/raft/messages.js';
import { isAccepted, type MessageEvent } from './transcript.js';

/** True if the node may have built the request after winning or losing its election, so that no reply can count. */
export const mayFollowItsElection = (
  { term }: RequestVote,
  earlier: readonly MessageEvent[],
): boolean =>
  earlier.some(
    ({ kind, exchange }) =>
      exchange.request.term >= term &&
      (exchange.path === '/append_entries' || (kind === 'answered' && isAccepted(exchange))),
  );

/** Returns the requests that the node had accepted from the leaders after `term`. */
export const requestsOfSuccessors = (
  term: number,
  earlier: readonly MessageEvent[],
): AppendEntries[] =>
  earlier.flatMap(({ kind, exchange }) => {
    const isNewer = kind === 'received' && exchange.request.term > term && isAccepted(exchange);
    return isNewer && exchange.path === '/append_entries' ? exchange.request : [];
  });
