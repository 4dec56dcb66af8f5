import type { RpcPath } from '../../../core/raft/messages.js';
import type { NodeId } from '../../../core/raft/node.js';
import { hasQuorum, nodesWithEntry, voterSetsOf } from '../../../core/raft/quorum.js';
import { whyNotCommittable } from '../../../core/raft/reports/commit.js';
import type { Exchange } from '../../../core/simulation/exchange.js';
import type { Fact } from '../../../core/simulation/facts.js';
import { rulesOf, findServer, type World } from '../../../core/simulation/world.js';
import { hasFactPurpose } from '../../../core/history/fact-traits.js';
import {
  CAPABILITY_PREDICTION_OPTIONS,
  findCapabilityDecision,
  type CapabilityDecision,
} from './capability-predictions.js';
import { replayEventWithoutBugs } from '../replay-without-bugs.js';
import { findExchangeOfEvent } from '../find-exchange-of-event.js';
import { findRpcDecision } from '../rpc-rule-checks.js';

/** The possible outcomes of each decision that a message causes. */
const MESSAGE_OUTCOMES = {
  /** A voter replies to a candidate (RequestVote 1 and 2). */
  vote: ['granted', 'stale-term', 'already-voted', 'log-behind'],
  /**
   * A voter replies to a candidate, in a cluster whose nodes ignore candidates while they hear from a leader (D§4.2.3).
   */
  voteWithLeaderCheck: ['granted', 'stale-term', 'already-voted', 'log-behind', 'has-leader'],
  /** A node says whether it would vote (D§9.6). */
  preVote: ['granted', 'stale-term', 'log-behind', 'has-leader'],
  /** A follower replies to a leader (AppendEntries 1 to 4). */
  append: ['accepted', 'replaced', 'stale-term', 'no-match'],
  /** A candidate receives a voter's reply (Candidates 2). */
  election: ['leads', 'waits', 'steps-down'],
  /** A leader learns that a follower has more entries than before (Leaders 4). */
  commit: ['commits', 'too-few', 'earlier-term'],
  /** A leader receives a rejection (Leaders 3). */
  refusal: ['tries-again', 'steps-down'],
} as const;

export const OUTCOMES_BY_DECISION = { ...MESSAGE_OUTCOMES, ...CAPABILITY_PREDICTION_OPTIONS };

export type DecisionKind = keyof typeof OUTCOMES_BY_DECISION;
export type DecisionOutcome = (typeof OUTCOMES_BY_DECISION)[DecisionKind][number];
export type TableByDecisionAndOutcome<T> = {
  readonly [D in DecisionKind]: Readonly<Record<(typeof OUTCOMES_BY_DECISION)[D][number], T>>;
};

/** For each RPC, the decision to ask about when its reply has a higher term. Other RPCs produce no questions. */
const HIGHER_TERM_DECISIONS = {
  '/request_vote': 'election',
  '/append_entries': 'refusal',
  '/pre_vote': 'election',
} as const satisfies { readonly [Path in RpcPath]?: DecisionKind };

type QuestionPath = keyof typeof HIGHER_TERM_DECISIONS;

const raisesQuestion = (exchange: Exchange): exchange is Exchange<QuestionPath> =>
  Object.hasOwn(HIGHER_TERM_DECISIONS, exchange.path);

/** Returns the index up to which an AppendEntries request reaches, or 0 for another request. */
export const lastIndexSent = ({ request }: Exchange<QuestionPath>): number =>
  'entries' in request ? request.prevLogIndex + request.entries.length : 0;

/** A question about a message right before it arrives, and its outcome. */
export interface MessagePredictionQuestion {
  readonly decision: keyof typeof MESSAGE_OUTCOMES;
  /** The node that decides, which is the receiver. */
  readonly node: NodeId;
  readonly exchange: Exchange<QuestionPath>;
  readonly outcome: DecisionOutcome;
  /** The outcome in correct Raft. It differs only if a bug decided, and is null if nothing would happen. */
  readonly byPaper: DecisionOutcome | null;
  /** The fact with the outcome. */
  readonly fact: Fact;
  /** The time of the decision, in ms. */
  readonly time: number;
}

/** A question for Predict. `exchange` is null if a timer or client request triggered a capability's decision. */
export type PredictionQuestion =
  | MessagePredictionQuestion
  | (CapabilityDecision &
      Pick<MessagePredictionQuestion, 'byPaper' | 'time'> & { readonly exchange: Exchange | null });

/** The question about an event, from the worlds before and after it; null if nothing was decided. */
export function predictionQuestionFor(before: World, after: World): PredictionQuestion | null {
  const exchange = findExchangeOfEvent(before, after);
  const decisionIn = (world: World) =>
    findCapabilityDecision(before, world) ?? findMessageDecision(exchange, world);
  const decided = decisionIn(after);
  if (decided === null) return null;
  const hasBug = before.oddities.mistakes[decided.node] !== undefined || 'despite' in decided.fact;
  const byPaper = hasBug
    ? (decisionIn(replayEventWithoutBugs(before, after))?.outcome ?? null)
    : decided.outcome;
  return { exchange, ...decided, byPaper, time: after.time };
}

function findMessageDecision(
  exchange: Exchange | null,
  world: World,
): Omit<MessagePredictionQuestion, 'byPaper' | 'time'> | null {
  if (exchange === null || !raisesQuestion(exchange)) return null;
  const { facts } = world.event;
  const isRequest = exchange.phase === 'request';
  const node = isRequest ? exchange.to : exchange.from;
  const decided = isRequest
    ? decisionOnRequest(facts, world)
    : decisionOnReply(exchange, facts, world);
  return decided === null ? null : { ...decided, node, exchange };
}

type MessageDecision = Pick<MessagePredictionQuestion, 'decision' | 'outcome' | 'fact'>;

function decisionOnRequest(facts: readonly Fact[], world: World): MessageDecision | null {
  const fact = findRpcDecision(facts);
  const vote = rulesOf(world).ignoresCandidates() ? 'voteWithLeaderCheck' : 'vote';
  switch (fact?.kind) {
    case 'vote-granted':
      return { decision: vote, outcome: 'granted', fact };
    case 'vote-refused':
      return fact.reason === 'not-a-voter' ? null : { decision: vote, outcome: fact.reason, fact };
    case 'pre-vote-granted':
      return { decision: 'preVote', outcome: 'granted', fact };
    case 'pre-vote-refused':
      return { decision: 'preVote', outcome: fact.reason, fact };
    case 'append-refused': {
      const outcome = fact.reason === 'stale-term' ? fact.reason : 'no-match';
      return { decision: 'append', outcome, fact };
    }
    case 'append-accepted': {
      const deleted = facts.find(({ kind }) => kind === 'entries-deleted');
      if (deleted !== undefined) return { decision: 'append', outcome: 'replaced', fact: deleted };
      // Ask no question about an empty heartbeat, unless the follower learns from it who the leader is.
      const matters = fact.entries > 0 || facts.some(({ kind }) => kind === 'leader-recognised');
      return matters ? { decision: 'append', outcome: 'accepted', fact } : null;
    }
    case 'entry-stored':
    case 'not-leader':
    case 'read-taken':
    case 'read-waits':
    case 'read-by-lease':
    case 'read-locally':
    case 'timeout-now-ignored':
    case 'snapshot-refused':
    case 'snapshot-ignored':
    case 'snapshot-installed':
    case 'message-lost':
    case 'call-refused':
    case 'panicked':
    case undefined:
      return null;
  }
}

/** Returns the decision that a reply caused. Searches the facts backwards, since the last is the most informative. */
function decisionOnReply(
  exchange: Exchange<QuestionPath>,
  facts: readonly Fact[],
  world: World,
): MessageDecision | null {
  for (const fact of facts.toReversed()) {
    if (fact.kind === 'commit-withheld') {
      return { decision: 'commit', outcome: 'earlier-term', fact };
    }
    if (!hasFactPurpose(fact, 'reacts')) continue;
    switch (fact.kind) {
      case 'became-leader':
        return { decision: 'election', outcome: 'leads', fact };
      case 'vote-counted':
        return { decision: 'election', outcome: 'waits', fact };
      case 'committed':
        // The question is about the last entry that the reply confirms, even if an earlier entry is committed.
        if (fact.to < lastIndexSent(exchange)) break;
        return { decision: 'commit', outcome: 'commits', fact };
      case 'append-acknowledged':
        return decisionToWait(fact, world);
      case 'next-index-lowered':
        if (fact.snapshot !== undefined) return null;
        return { decision: 'refusal', outcome: 'tries-again', fact };
      case 'term-adopted': {
        if (fact.role === 'follower') return null;
        return { decision: HIGHER_TERM_DECISIONS[exchange.path], outcome: 'steps-down', fact };
      }
      case 'reply-ignored':
      case 'rejection-ignored':
      case 'pre-vote-counted':
      case 'timeout-now-sent':
      case 'read-confirmed':
      case 'snapshot-sent':
      case 'snapshot-acknowledged':
      case 'client-answered':
      case 'message-lost':
      case 'call-failed':
        break;
      default:
        fact satisfies never;
    }
  }
  return null;
}

/**
 * Returns the reason why a leader cannot commit after a follower has acknowledged new entries. Returns null if the
 * reply confirms nothing new, or if those entries are committed.
 */
function decisionToWait(
  fact: Extract<Fact, { kind: 'append-acknowledged' }>,
  world: World,
): MessageDecision | null {
  const { matchIndex, before } = fact;
  const node = findServer(world, fact.node)?.node;
  if (!node?.leadership || matchIndex === before || matchIndex <= node.commitIndex) return null;
  const isOlder = whyNotCommittable(node, matchIndex, Infinity) !== null;
  const isWithheld = isOlder && hasQuorum(voterSetsOf(node), nodesWithEntry(node, matchIndex));
  return { decision: 'commit', outcome: isWithheld ? 'earlier-term' : 'too-few', fact };
}
