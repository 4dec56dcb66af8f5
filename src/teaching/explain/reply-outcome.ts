import type { RpcPath } from '../../core/raft/messages.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { hasFactPurpose } from '../../core/history/fact-traits.js';
import { RPC_INTERPRETERS, type ExpectedReplyOutcome } from './knowledge/rpc-interpreters.js';
import { findRpcDecision } from './rpc-rule-checks.js';

/**
 * Returns what the reply will mean to the request's sender, or why there is no reply. `facts` are from the event in
 * which the request arrived.
 */
export function expectedReplyOutcome(
  exchange: Exchange,
  facts: readonly Fact[],
): ExpectedReplyOutcome {
  if (exchange.lost !== null) return { says: 'nothing' };
  if (exchange.path !== '/request') return expectedRpcOutcome(exchange);
  if (exchange.reply !== null) return { says: 'done' };
  const { kind } = findRpcDecision(facts) ?? {};
  if (kind === 'read-taken' || kind === 'read-waits') return { says: 'not-confirmed' };
  return { says: kind === 'entry-stored' ? 'not-committed' : 'not-passed-on' };
}

function expectedRpcOutcome<Path extends RpcPath>({
  path,
  reply,
  request,
}: Exchange<Path>): ExpectedReplyOutcome {
  const body = reply?.body ?? null;
  if (body === null) return { says: 'nothing' };
  if (body.term > request.term) return { says: 'later-term', term: body.term };
  return RPC_INTERPRETERS[path].expected(body, request);
}

/**
 * Returns the facts that describe a node's reaction to a reply. The list is empty if the reply contained nothing new.
 */
export function reactionsToReply(facts: readonly Fact[]): readonly Fact[] {
  return facts.filter(
    (fact) =>
      hasFactPurpose(fact, 'reacts') &&
      !(fact.kind === 'append-acknowledged' && fact.matchIndex === fact.before),
  );
}
