import type { RuleId } from '../../core/raft/facts.js';
import type { NodeId } from '../../core/raft/node.js';
import type { AppendExchange, Exchange, VoteExchange } from '../../core/simulation/exchange.js';
import type { Fact, FactOfKind } from '../../core/simulation/facts.js';
import { hasFactPurpose, type FactKindWithPurpose } from '../../core/history/fact-traits.js';

/** A rule that the receiver of a request checked: whether its condition held, and the compared values. */
export type RpcRuleCheck = { readonly rule: RuleId; readonly holds: boolean } & (
  | { readonly asks: 'term'; readonly term: number; readonly currentTerm: number }
  | { readonly asks: 'vote'; readonly candidate: NodeId; readonly votedFor: NodeId | null }
  | {
      readonly asks: 'log';
      readonly last: IndexAndTerm;
      /** The end of the voter's own log, if it decided the result. */
      readonly own: IndexAndTerm | null;
    }
  | {
      readonly asks: 'entry-before';
      readonly prev: IndexAndTerm;
      /**
       * `ownTerm` is the term of the receiver's entry at `prev.index`, and `ownLast` is the receiver's last index. Each
       * is null unless it decided the result.
       */
      readonly ownTerm: number | null;
      readonly ownLast: number | null;
    }
  | {
      readonly asks: 'conflict';
      readonly from: number;
      readonly to: number;
      readonly ownTerm: number;
      readonly leaderTerm: number | null;
    }
  | { readonly asks: 'new-entries'; readonly stored: number; readonly entries: number }
  | {
      readonly asks: 'commit';
      readonly leaderCommit: number;
      readonly from: number;
      readonly to: number;
    }
  | { readonly asks: 'in-snapshot'; readonly prevLogIndex: number; readonly snapshot: number }
  | { readonly asks: 'new-snapshot'; readonly lastIncludedIndex: number }
  | { readonly asks: 'leads'; readonly leader: NodeId | null }
);

/** An index in a log, and the term of the entry there. */
export interface IndexAndTerm {
  readonly index: number;
  readonly term: number;
}

/** The fact with the decision about a request. */
export function findRpcDecision(
  facts: readonly Fact[],
): FactOfKind<FactKindWithPurpose<'decides'>> | null {
  return facts.find((fact) => hasFactPurpose(fact, 'decides')) ?? null;
}

/** The receiver's rules up to the one that decided, from the facts of the event. */
export function listRpcRuleChecks(
  { path, request }: Exchange,
  facts: readonly Fact[],
): readonly RpcRuleCheck[] {
  const decision = findRpcDecision(facts);
  switch (decision?.kind) {
    case 'vote-granted':
    case 'vote-refused':
      return path === '/request_vote' ? voteChecks(decision, request, facts) : [];
    case 'append-accepted':
    case 'append-refused':
      return path === '/append_entries' ? appendChecks(decision, request, facts) : [];
    case 'entry-stored':
      if (path !== '/request') return [];
      return [{ rule: decision.rule, holds: true, asks: 'leads', leader: decision.node }];
    case 'not-leader':
      if (decision.successor !== undefined) return [];
      return [{ rule: decision.rule, holds: false, asks: 'leads', leader: decision.leader }];
    case 'snapshot-refused':
      return [termCheck(decision.rule, decision, facts)];
    case 'snapshot-ignored':
    case 'snapshot-installed': {
      const { rule, lastIncludedIndex } = decision;
      const holds =
        'commitIndex' in decision
          ? lastIncludedIndex > decision.commitIndex
          : decision.despite !== 'old';
      return [
        termCheck(rule, decision, facts),
        { rule, holds, asks: 'new-snapshot', lastIncludedIndex },
      ];
    }
    case 'pre-vote-granted':
    case 'pre-vote-refused':
    case 'timeout-now-ignored':
    case 'read-taken':
    case 'read-waits':
    case 'read-by-lease':
    case 'read-locally':
    case 'message-lost':
    case 'call-refused':
    case 'panicked':
    case undefined:
      return [];
  }
}

/**
 * Returns the term check that begins each RPC. It uses the receiver's term from before it adopted the request's term.
 */
function termCheck(
  rule: RuleId,
  decision: { readonly term: number; readonly currentTerm?: number },
  facts: readonly Fact[],
): RpcRuleCheck {
  const { term } = decision;
  if (decision.currentTerm !== undefined) {
    return { rule, holds: false, asks: 'term', term, currentTerm: decision.currentTerm };
  }
  const adopted = facts.find((fact) => fact.kind === 'term-adopted');
  return { rule, holds: true, asks: 'term', term, currentTerm: adopted?.from ?? term };
}

function voteChecks(
  decision: FactOfKind<'vote-granted' | 'vote-refused'>,
  request: VoteExchange['request'],
  facts: readonly Fact[],
): readonly RpcRuleCheck[] {
  const reason = 'reason' in decision ? decision.reason : null;
  // List no checks, because a node that still hears from a leader ignores the request before checking any rule.
  if (reason === 'has-leader') return [];
  const term = termCheck('request-vote-1', decision, facts);
  if (!term.holds || reason === 'not-a-voter') return [term];
  const rule = 'request-vote-2';
  const { candidate } = decision;
  if (decision.kind === 'vote-refused' && 'votedFor' in decision) {
    return [term, { rule, holds: false, asks: 'vote', candidate, votedFor: decision.votedFor }];
  }
  const own =
    'ownLastLogIndex' in decision
      ? { index: decision.ownLastLogIndex, term: decision.ownLastLogTerm }
      : null;
  const last = { index: request.lastLogIndex, term: request.lastLogTerm };
  const votedFor = decision.kind === 'vote-granted' ? decision.votedFor : null;
  const despite = 'despite' in decision ? decision.despite : undefined;
  // Report what correct Raft would decide, even if a bug led to a different reply.
  const isUpToDate = despite === 'up-to-date' || (own === null && despite !== 'log-behind');
  return [
    term,
    { rule, holds: despite !== 'already-voted', asks: 'vote', candidate, votedFor },
    { rule, holds: isUpToDate, asks: 'log', last, own },
  ];
}

function appendChecks(
  decision: FactOfKind<'append-accepted' | 'append-refused'>,
  request: AppendExchange['request'],
  facts: readonly Fact[],
): readonly RpcRuleCheck[] {
  const term = termCheck('append-entries-1', decision, facts);
  if (!term.holds) return [term];
  const updates = facts.flatMap(logUpdateChecks);
  if ('uncompared' in decision) return [term, ...updates];
  const prev = { index: request.prevLogIndex, term: request.prevLogTerm };
  const rule = 'append-entries-2';
  if ('ownTerm' in decision) {
    const { ownTerm, lastLogIndex: ownLast } = decision;
    return [term, { rule, holds: false, asks: 'entry-before', prev, ownTerm, ownLast }];
  }
  const snapshot = 'snapshot' in decision ? decision.snapshot : 0;
  if (prev.index < snapshot) {
    const covered = { prevLogIndex: prev.index, snapshot };
    return [term, { rule, holds: true, asks: 'in-snapshot', ...covered }, ...updates];
  }
  const holds = !('despite' in decision) || decision.despite !== 'no-match';
  const undecided = { ownTerm: null, ownLast: null };
  return [term, { rule, holds, asks: 'entry-before', prev, ...undecided }, ...updates];
}

/** Rules 3 to 5 of AppendEntries, if they changed something. */
function logUpdateChecks(fact: Fact): readonly RpcRuleCheck[] {
  switch (fact.kind) {
    case 'entries-deleted': {
      const { rule, from, to, ownTerm, leaderTerm, despite } = fact;
      const holds = despite !== 'no-conflict';
      return [{ rule, holds, asks: 'conflict', from, to, ownTerm, leaderTerm }];
    }
    case 'append-accepted': {
      const { rule, stored, entries, despite } = fact;
      const holds = despite !== 'stored-already';
      return entries === 0 ? [] : [{ rule, holds, asks: 'new-entries', stored, entries }];
    }
    case 'commit-learned': {
      const { rule, leaderCommit, from, to } = fact;
      return [{ rule, holds: true, asks: 'commit', leaderCommit, from, to }];
    }
    default:
      return [];
  }
}
