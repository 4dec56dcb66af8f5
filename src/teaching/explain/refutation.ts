import { afterSnapshot } from '../../core/raft/append-entries.js';
import { firstConflict, figure2, type LastEntry } from '../../core/raft/rules.js';
import { lastLogTerm, type RaftNode } from '../../core/raft/node.js';
import { serverOf, type World } from '../../core/simulation/world.js';
import { termIn } from './entries.js';
import type { MessageQuestion, Outcome, Question } from './question.js';
import { againstBeyond, type BeyondRefutation } from './capability-refutations.js';

/** The reason why a predicted outcome did not happen. */
export type Refutation =
  /** The request's term is not outdated: it is the node's own term, or higher. */
  | { readonly kind: 'not-over'; readonly term: number; readonly own: number }
  /** The node has not voted in that term yet, or it voted for this candidate. */
  | { readonly kind: 'free' | 'same'; readonly term: number }
  /** The candidate's log is at least as up to date. */
  | { readonly kind: 'up-to-date'; readonly last: LastEntry; readonly own: LastEntry }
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
  | BeyondRefutation;

/** The prediction also applies, but another rule is checked first. */
const TOO: Refutation = { kind: 'too' };

/**
 * Why a predicted outcome did not happen in correct Raft; null if the actual outcome already explains it. Only
 * for questions that no bug decided.
 */
export function refutationOf(question: Question, before: World, said: Outcome): Refutation | null {
  const node = serverOf(before, question.node)?.node;
  if (node === undefined || said === question.outcome) return null;
  if (question.decision === 'snapshot' && said === 'stale-term')
    return { kind: 'not-over', term: question.given.term, own: node.currentTerm };
  if ('given' in question) return againstBeyond(question, before, node, said);
  switch (question.decision) {
    case 'vote':
    case 'loyalVote':
    case 'append':
    case 'preVote':
      return againstAnswer(question, before, node, said);
    case 'election':
    case 'commit':
    case 'refusal':
      return againstStep(question, node, said);
  }
}

function againstAnswer(
  { exchange, outcome }: MessageQuestion,
  { settings }: World,
  node: RaftNode,
  said: Outcome,
): Refutation | null {
  const { term } = exchange.request;
  if (said === 'stale-term') return { kind: 'not-over', term, own: node.currentTerm };
  if (exchange.path !== '/append_entries') {
    const { lastLogIndex, lastLogTerm: lastTerm } = exchange.request;
    if (said === 'already-voted') {
      if (outcome === 'stale-term') return null;
      const voted = term === node.currentTerm && node.votedFor !== null;
      return { kind: voted ? 'same' : 'free', term };
    }
    if (said === 'has-leader') {
      if (term <= node.currentTerm)
        return outcome === 'stale-term' ? null : { kind: 'only-higher-term' };
      if ('transfer' in exchange.request) return { kind: 'invited' };
      // A real node that counts ticks may reply a little before the timeout.
      const silence = exchange.arrivesAt - (node.leaderHeardAt ?? -Infinity);
      return silence < settings.electionTimeout[0] ? null : { kind: 'no-recent-leader' };
    }
    if (said === 'log-behind') {
      const last = { index: lastLogIndex, term: lastTerm };
      const own = { index: node.log.length, term: lastLogTerm(node.log) };
      return figure2.isUpToDate(last, own) ? { kind: 'up-to-date', last, own } : TOO;
    }
    return null;
  }

  const { prevLogIndex, prevLogTerm, entries } = afterSnapshot(node.log, exchange.request);
  if (said === 'no-match') {
    if (prevLogIndex <= node.log.start && prevLogIndex > 0) return null;
    return figure2.logMatches(node.log, prevLogIndex, prevLogTerm)
      ? { kind: 'matches', index: prevLogIndex, term: prevLogTerm }
      : TOO;
  }
  if (said === 'replaced' && outcome === 'accepted') {
    return firstConflict(node.log, prevLogIndex, entries) === null ? { kind: 'no-conflict' } : TOO;
  }
  return null;
}

function againstStep(
  { exchange, fact }: MessageQuestion,
  { currentTerm, log }: RaftNode,
  said: Outcome,
): Refutation | null {
  switch (said) {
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
      const index =
        fact.kind === 'committed' ? fact.to : 'matchIndex' in fact ? fact.matchIndex : 0;
      const term = termIn(log, index);
      return term === currentTerm ? { kind: 'own-term', index, term } : TOO;
    }
    default:
      return null;
  }
}
