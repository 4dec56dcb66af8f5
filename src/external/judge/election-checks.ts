import { canLead } from '../../core/raft/quorum.js';
import type { Detail } from '../traces/trace.js';
import type { Case, Check } from './case.js';
import type { Divergence } from './finding.js';
import { lateVoteBy } from './known.js';
import { shortOf, votersIn } from './voters.js';

/** Sources of a higher term. If one of them is never recorded, the term may have come from there. */
export const INPUTS: readonly Detail[] = ['request', 'reply', 'timeout'];

/** All servers 2: a term only rises, and only to one that the server has heard of. */
export function termOf({ before, step, was, should, now, tells }: Case): Divergence | null {
  const { currentTerm: term } = now;
  if (term === should.currentTerm || before.state.currentTerm === undefined) return null;
  if (term < was.currentTerm) return { kind: 'term-lowered', from: was.currentTerm, to: term };
  if (term > should.currentTerm) {
    if (!INPUTS.every((input) => tells.has(input))) return null;
    const explained = should.currentTerm;
    return {
      kind: 'term-unexplained',
      before: was.currentTerm,
      since: before.step,
      explained,
      term,
    };
  }
  if (step.event === 'timeout') return { kind: 'term-reused', term };
  return { kind: 'term-ignored', heard: should.currentTerm, term };
}

/** RequestVote 2: one recorded vote per term. A follower may record its leader as its vote. */
export const vote: Check = ({ step, is, was, should }) => {
  const { votedFor } = is;
  const term = should.currentTerm;
  if (votedFor === undefined || votedFor === should.votedFor) return null;
  const hasJustVoted = should.votedFor !== null && should.votedFor !== was.votedFor;
  if (hasJustVoted) return { kind: 'vote-unnoted', candidate: should.votedFor, votedFor };
  if (should.votedFor !== null) {
    return { kind: 'vote-changed', term, from: should.votedFor, to: votedFor };
  }
  return votedFor === was.votedFor && votedFor !== null && votedFor !== step.peer
    ? { kind: 'vote-kept', term, votedFor }
    : null;
};

/** Candidates 2 and 3, All servers 2: winning an election, and stepping down. */
export const role: Check = (one) => {
  const { before, step, is, was, should, now, rules } = one;
  const { request } = step;
  const { currentTerm: term } = now;
  if (is.role === undefined || is.role === 'follower') return null;
  if (term > was.currentTerm && step.event !== 'timeout') {
    return { kind: 'role-kept', role: is.role, term };
  }
  if (is.role === 'candidate') {
    const leader = request?.path === '/append_entries' && step.event === 'request';
    return leader && should.candidacy === null
      ? { kind: 'candidate-goes-on', leader: request.body.leaderId, term }
      : null;
  }
  const wasElected = was.leadership !== null;
  if (before.joinedIn === term) return null;
  if (wasElected) return null;
  const granted = should.candidacy?.granted ?? [];
  const shorts = votersIn(one).map((voters) => shortOf(voters, granted, rules));
  const [short] = shorts;
  if (!short || shorts.includes(null)) return null;
  const late = lateVoteBy(before, step, term);
  return { kind: 'elected-by-few', term, votes: short.of, needed: short.needed, late };
};

/**
 * Followers 2: events that reset the election timer, and events that must not. Its duration is free, and so is a reset
 * by a new term.
 */
export const timer: Check = ({ before, step, is, was, should, now }) => {
  const { deadline } = is;
  const then = before.state.deadline;
  if (deadline === undefined || then === undefined || now.leadership !== null) return null;
  const { event, request, peer } = step;
  // Servers that cannot lead need no timer, and Figure 13 does not mention it.
  if (!canLead(was) || !canLead(now) || request?.path === '/install_snapshot') return null;
  const isRestarted = deadline !== then;
  const shouldBe = should.electionTimer !== was.electionTimer;
  if (isRestarted === shouldBe) return null;
  if (isRestarted) {
    const { currentTerm: term } = was;
    return event === 'request' && term === now.currentTerm && peer !== null
      ? { kind: 'timer-restarted', by: peer, term: request?.body.term ?? term }
      : null;
  }
  if (was.leadership === null) {
    // Two resets at the same time can give the same deadline.
    return event === 'request' && step.at !== before.step.at
      ? { kind: 'timer-not-restarted', why: request?.path === '/request_vote' ? 'vote' : 'leader' }
      : null;
  }
  // A leader may have kept its election timer running.
  return deadline <= step.at ? { kind: 'timer-not-restarted', why: 'stepped-down' } : null;
};
