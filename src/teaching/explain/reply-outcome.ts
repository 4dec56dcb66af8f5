import type { RpcPath } from '../../core/raft/messages.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { hasFactPurpose } from '../../core/history/fact-traits.js';
import { RPC_INTERPRETERS, type ExpectedReplyOutcome } from './rpc-interpreters.js';
import { findRpcDecision } from './rpc-rule-checks.js';

/** The expected reaction of a request's sender, from the reply itself and from the facts of the request's arrival. */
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

/** The reaction to a reply; empty if the reply contained nothing new. */
export function reactionsToReply(facts: readonly Fact[]): readonly Fact[] {
  return facts.filter(
    (fact) =>
      hasFactPurpose(fact, 'reacts') &&
      !(fact.kind === 'append-acknowledged' && fact.matchIndex === fact.before),
  );
}

/** A field that differs from the previous request. */
export interface RequestFieldChange {
  readonly field: string;
  readonly before: string;
  readonly now: string;
}

/** The differences between a request and the previous one. For entries, only their number is compared. */
export function diffRequests(
  exchange: Exchange,
  before: Exchange | null,
): readonly RequestFieldChange[] {
  if (before === null || before.path !== exchange.path) return [];
  const previousFields = Object.entries(before.request) as readonly (readonly [string, unknown])[];
  return previousFields.flatMap(([field, value]) => {
    const current: unknown = Reflect.get(exchange.request, field);
    if (JSON.stringify(value) === JSON.stringify(current)) return [];
    return [{ field, before: abbreviate(value), now: abbreviate(current) }];
  });
}

function abbreviate(value: unknown): string {
  if (Array.isArray(value)) return `[${value.length}]`;
  return value instanceof Object ? '{…}' : String(value);
}
