import { hasFactPurpose } from '../../core/history/fact-traits.js';
import type { RequestVote } from '../../core/raft/messages.js';
import { lastLogTerm, type Log } from '../../core/raft/node.js';
import type { Exchange } from '../../core/simulation/exchange.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findRpcDecision, listRpcRuleChecks, type RpcRuleCheck } from './rpc-rule-checks.js';

/**
 * Maps each message field that the receiver checked to whether the check passed. For a reply, the key `request.term`
 * refers to the term of the original request.
 */
export type FieldChecks = Readonly<Record<string, boolean>>;

/** The checks of the request or reply that arrived in the event between two worlds. */
export function fieldChecksOf(arrived: Exchange, before: World, after: World): FieldChecks {
  return arrived.phase === 'reply'
    ? replyChecks(arrived, after.event.facts, before)
    : requestChecks(arrived, before, after);
}

function requestChecks(exchange: Exchange, before: World, after: World): FieldChecks {
  const { facts } = after.event;
  // A bug can cut the log of a leader that steps down, before it compares. Only an accepted request changes it later.
  const isAccepted = facts.some(({ kind }) => kind === 'append-accepted');
  const log = findServer(isAccepted ? before : after, exchange.to)?.node.log;
  if (log === undefined) return {};
  if (exchange.path === '/pre_vote') return preVoteChecks(exchange.request, facts, log);
  return Object.fromEntries(
    listRpcRuleChecks(exchange, facts).flatMap((check) => Object.entries(fieldsOfRule(check, log))),
  );
}

function fieldsOfRule(check: RpcRuleCheck, log: Log): FieldChecks {
  const { holds } = check;
  switch (check.asks) {
    case 'term':
      return { term: holds };
    case 'vote':
      return { candidateId: holds };
    case 'log':
      return upToDateChecks(holds, check.last.term, log);
    case 'entry-before':
      return holds || check.prev.index <= log.length
        ? { prevLogIndex: true, prevLogTerm: holds }
        : { prevLogIndex: false };
    case 'in-snapshot':
      return { prevLogIndex: holds };
    case 'new-snapshot':
      return { lastIncludedIndex: holds };
    // Report no field checks for these rules, because they never reject a request over a field's value.
    case 'conflict':
    case 'new-entries':
    case 'commit':
    case 'leads':
      return {};
  }
}

/** Returns the field checks for the up-to-date rule. Indexes are compared only if the last terms are equal (§5.4.1). */
function upToDateChecks(holds: boolean, lastTerm: number, log: Log): FieldChecks {
  return lastTerm === lastLogTerm(log)
    ? { lastLogTerm: true, lastLogIndex: holds }
    : { lastLogTerm: holds };
}

function preVoteChecks(request: RequestVote, facts: readonly Fact[], log: Log): FieldChecks {
  const decision = findRpcDecision(facts);
  if (decision?.kind !== 'pre-vote-granted' && decision?.kind !== 'pre-vote-refused') return {};
  if ('reason' in decision && decision.reason !== 'log-behind')
    return { term: decision.reason !== 'stale-term' };
  // Report what correct Raft would decide, even if a bug led to a different reply.
  const lead = request.lastLogTerm - lastLogTerm(log) || request.lastLogIndex - log.length;
  return { term: true, ...upToDateChecks(lead >= 0, request.lastLogTerm, log) };
}

/**
 * Returns the field checks of a reply. Its term must equal the receiver's term; for a pre-vote it may also be lower.
 */
function replyChecks(exchange: Exchange, facts: readonly Fact[], before: World): FieldChecks {
  if (exchange.path === '/request' || exchange.reply?.body == null) return {};
  const { body } = exchange.reply;
  const ownTerm = findServer(before, exchange.from)?.node.currentTerm ?? 0;
  const term = exchange.path === '/pre_vote' ? body.term <= ownTerm : body.term === ownTerm;
  // A stale reply is detected by the request's term, so the reply's own term is not shown as passed.
  if (facts.some((fact) => fact.kind === 'reply-ignored' && fact.reason === 'older-term'))
    return { 'request.term': exchange.request.term === ownTerm, ...(!term && { term }) };
  if (!facts.some((fact) => hasFactPurpose(fact, 'uses reply')))
    return facts.some(({ kind }) => kind === 'term-adopted' || kind === 'reply-ignored')
      ? { term }
      : {};
  if ('success' in body) return { term, success: body.success };
  return 'voteGranted' in body ? { term, voteGranted: body.voteGranted } : { term };
}
