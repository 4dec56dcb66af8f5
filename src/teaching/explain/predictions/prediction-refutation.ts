import { trimRequestToSnapshot } from '../../../core/raft/snapshots.js';
import {
  firstConflictIndex,
  FIGURE_2_RULES,
  type LastLogIndexAndTerm,
} from '../../../core/raft/rules.js';
import { lastLogTerm, type RaftNode } from '../../../core/raft/node.js';
import { findServer, type World } from '../../../core/simulation/world.js';
import { termOrNullAt } from '../log-lookup.js';
import type {
  MessagePredictionQuestion,
  DecisionOutcome,
  PredictionQuestion,
} from './prediction-question.js';
import { leaderContactOf } from './leader-contact.js';
import { isRightAnswer } from './right-answers.js';
import { refuteCapabilityPrediction, type CapabilityRefutation } from './capability-refutations.js';

/** The reason why a predicted outcome did not happen. */
export type PredictionRefutation =
  /** The request's term is not outdated: it is the node's own term, or higher. */
  | { readonly kind: 'not-over'; readonly term: number; readonly own: number }
  /** The node has not voted in that term yet, or it voted for this candidate. */
  | { readonly kind: 'free' | 'same'; readonly term: number }
  /** The candidate's log is at least as up to date. */
  | {
      readonly kind: 'up-to-date';
      readonly last: LastLogIndexAndTerm;
      readonly own: LastLogIndexAndTerm;
    }
  /** The previous entry exists, or none is needed because its index is 0. */
  | { readonly kind: 'matches'; readonly index: number; readonly term: number }
  | { readonly kind: 'no-conflict' }
  /** The candidate has too few votes. */
  | { readonly kind: 'fewer'; readonly votes: number; readonly needed: number }
  /** This number is a majority of votes, or of copies of an entry. */
  | { readonly kind: 'votes'; readonly count: number; readonly size: number }
  | {
      readonly kind: 'copies';
      readonly count: number;
      readonly size: number;
      readonly index: number;
    }
  /** The entry is from the leader's own term. */
  | { readonly kind: 'own-term'; readonly index: number; readonly term: number }
  /** The reply's term is not higher. */
  | { readonly kind: 'no-higher'; readonly term: number; readonly own: number }
  | CapabilityRefutation;

/**
 * Why a predicted outcome did not happen in correct Raft; null if the prediction is right, or if the actual outcome
 * already explains it. Only for questions that no bug decided.
 */
export function refutePrediction(
  question: PredictionQuestion,
  before: World,
  predicted: DecisionOutcome,
): PredictionRefutation | null {
  const node = findServer(before, question.node)?.node;
  if (node === undefined || isRightAnswer(question, before, predicted)) return null;
  if (question.decision === 'snapshot' && predicted === 'stale-term')
    return { kind: 'not-over', term: question.given.term, own: node.currentTerm };
  if ('given' in question) return refuteCapabilityPrediction(question, before, node, predicted);
  switch (question.decision) {
    case 'vote':
    case 'voteWithLeaderCheck':
    case 'append':
    case 'preVote':
      return refuteRequestPrediction(question, before, node, predicted);
    case 'election':
    case 'commit':
    case 'refusal':
      return refuteReplyPrediction(question, node, predicted);
  }
}

function refuteRequestPrediction(
  { exchange, outcome, time }: MessagePredictionQuestion,
  before: World,
  node: RaftNode,
  predicted: DecisionOutcome,
): PredictionRefutation | null {
  const { term } = exchange.request;
  if (predicted === 'stale-term') return { kind: 'not-over', term, own: node.currentTerm };
  if (exchange.path !== '/append_entries') {
    const { lastLogIndex, lastLogTerm: lastTerm } = exchange.request;
    if (predicted === 'already-voted') {
      if (outcome === 'stale-term') return null;
      const hasVoted = term === node.currentTerm && node.votedFor !== null;
      return { kind: hasVoted ? 'same' : 'free', term };
    }
    if (predicted === 'has-leader') {
      if ('transfer' in exchange.request) return { kind: 'invited' };
      const { ms, limit } = leaderContactOf(node, before, time);
      if (ms >= limit) return { kind: 'no-recent-leader' };
      // Give no reason for a higher term. A real node counts ticks, so it may treat the leader as gone slightly early.
      return term > node.currentTerm ? null : { kind: 'only-higher-term' };
    }
    if (predicted === 'log-behind') {
      const last = { index: lastLogIndex, term: lastTerm };
      const own = { index: node.log.length, term: lastLogTerm(node.log) };
      return FIGURE_2_RULES.isUpToDate(last, own) ? { kind: 'up-to-date', last, own } : null;
    }
    return null;
  }

  const { prevLogIndex, prevLogTerm, entries } = trimRequestToSnapshot(node.log, exchange.request);
  if (predicted === 'no-match') {
    if (prevLogIndex <= node.log.start && prevLogIndex > 0) return null;
    return FIGURE_2_RULES.logMatches(node.log, prevLogIndex, prevLogTerm)
      ? { kind: 'matches', index: prevLogIndex, term: prevLogTerm }
      : null;
  }
  if (predicted === 'replaced' && outcome === 'accepted') {
    return firstConflictIndex(node.log, prevLogIndex, entries) === null
      ? { kind: 'no-conflict' }
      : null;
  }
  return null;
}

function refuteReplyPrediction(
  { exchange, fact }: MessagePredictionQuestion,
  { currentTerm, log }: RaftNode,
  predicted: DecisionOutcome,
): PredictionRefutation | null {
  switch (predicted) {
    case 'steps-down': {
      const term = exchange.reply?.body?.term ?? currentTerm;
      return { kind: 'no-higher', term, own: currentTerm };
    }
    case 'leads':
      return fact.kind === 'vote-counted'
        ? { kind: 'fewer', votes: fact.votes, needed: fact.needed }
        : null;
    case 'waits':
      return fact.kind === 'became-leader'
        ? { kind: 'votes', count: fact.votes, size: fact.clusterSize }
        : null;
    case 'too-few':
      return fact.kind === 'committed' && !fact.ofVoters
        ? { kind: 'copies', count: fact.copies, size: fact.clusterSize, index: fact.to }
        : null;
    case 'earlier-term': {
      const matchIndex = 'matchIndex' in fact ? fact.matchIndex : 0;
      const index = fact.kind === 'committed' ? fact.to : matchIndex;
      const term = termOrNullAt(log, index);
      return term === currentTerm ? { kind: 'own-term', index, term } : null;
    }
    default:
      return null;
  }
}
