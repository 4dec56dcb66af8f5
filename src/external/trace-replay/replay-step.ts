import { raftInputOfStep } from '../judge/to-raft-input.js';
import {
  withDefaultNextAndMatchIndex,
  isSuccessOrVoteGranted,
  withTraceNodeState,
} from '../judge/known-trace-node-state.js';
import { logHasTermAt, snapshotReceivedIn } from '../judge/log-helpers.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { mutableCopyOfNode, type Log, type RaftNode } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';
import { FIGURE_2_RULES, type Rules } from '../../core/raft/rules.js';
import { step as stepNode } from '../../core/raft/step.js';
import { UNKNOWN_LOG_ENTRY, type TraceStep } from '../traces/trace.js';
import { factsForUnexplainedChanges } from './unexplained-change-facts.js';

/** A server's state after a step, with the facts to report. */
export interface ReplayedStep {
  readonly node: RaftNode;
  readonly facts: readonly RaftFact[];
}

/**
 * Replays a recorded step on our own Raft node, with rules that make the same decisions as the recorded server. This
 * produces the same kinds of facts as a simulated step.
 *
 * `waitedMs` is how long the server's election timer has run, or 0 if unknown. `resetsTimer` is given if the trace
 * shows whether the step reset the timer.
 */
export function replayRecordedStep(
  before: RaftNode,
  step: TraceStep,
  waitedMs: number,
  resetsTimer?: boolean,
): ReplayedStep {
  const afterCompaction = applyOwnSnapshot(before, step);
  const outcome = runNodeStep(afterCompaction.node, step, waitedMs, resetsTimer);
  const expected = outcome?.node ?? afterCompaction.node;
  const node = mutableCopyOfNode(withTraceNodeState(expected, step.state, expected.log));
  node.lastApplied = Math.max(step.state.lastApplied ?? node.commitIndex, node.log.start);
  // Clear a former leader's `leaderId`, because it does not know the new leader yet.
  if (node.leadership === null && node.leaderId === node.id) node.leaderId = null;
  const facts = [
    ...afterCompaction.facts,
    ...(outcome?.facts ?? []),
    ...factsForUnexplainedChanges(expected, node, step),
  ];
  return { node, facts: facts.filter((fact) => !isAboutUnknownEntry(fact)) };
}

/** True if a fact is about a placeholder for an unknown entry, and so does not describe the server's real entry. */
function isAboutUnknownEntry(fact: RaftFact): boolean {
  if ('ownTerm' in fact) return fact.ownTerm === UNKNOWN_LOG_ENTRY.term;
  return 'command' in fact && 'term' in fact && fact.term === UNKNOWN_LOG_ENTRY.term;
}

/** Applies a snapshot that the server took itself, which the trace may not record as a separate step. */
function applyOwnSnapshot(before: RaftNode, step: TraceStep): ReplayedStep {
  const { id, log } = before;
  const snapshot = step.state.log?.snapshot;
  if (!snapshot || snapshotReceivedIn(step) !== null) return { node: before, facts: [] };
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const entries = lastIncludedIndex - log.start;
  if (entries === 0 || !logHasTermAt(log, lastIncludedIndex, lastIncludedTerm))
    return { node: before, facts: [] };
  const snapshotFields = { node: id, lastIncludedIndex, lastIncludedTerm, entries };
  return {
    node: Object.assign(mutableCopyOfNode(before), { log: log.withSnapshot(snapshot) }),
    facts: [{ kind: 'snapshot-taken', rule: 'snapshots', ...snapshotFields }],
  };
}

function runNodeStep(
  before: RaftNode,
  step: TraceStep,
  waitedMs: number,
  resetsTimer: boolean | undefined,
): ReplayedStep | null {
  const input = raftInputOfStep(step);
  if (input === null) return null;
  const timing = { now: step.at, electionTimeout: 1, heartbeatInterval: 1 };
  const prepared = mutableCopyOfNode(withDefaultNextAndMatchIndex(before, step));
  if (!canLead(prepared)) prepared.electionTimer = null;
  if (input.kind === 'deadline') prepared.leadership = null;
  if (input.kind === 'deadline' || prepared.electionTimer !== null) {
    prepared.electionTimer = { deadline: step.at, duration: waitedMs };
  }
  // Makes a new leader start with the recorded matchIndex.
  const isElected = step.state.role === 'leader' && before.leadership === null;
  if (isElected) prepared.rememberedMatch = step.state.matchIndex ?? null;
  try {
    const rules = rulesMatchingStep(before, step, resetsTimer);
    const { node, facts, reply } = stepNode(prepared, input, timing, rules);
    // The recorded reply is unexplained if our node accepts what the server rejected, or the reverse.
    const isReplyUnexplained =
      step.reply !== null &&
      reply !== null &&
      isSuccessOrVoteGranted(reply) !== isSuccessOrVoteGranted(step.reply);
    const recordsTerm = step.state.currentTerm !== undefined;
    if (isReplyUnexplained)
      return { node: before, facts: recordsTerm ? facts.filter(isTermFact) : [] };
    return { node, facts: facts.filter(isCertain).map(withoutHint) };
  } catch (error) {
    // Skip the replay if the recorded state is invalid, such as an index past the end of the log.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/**
 * False for facts that a replay cannot establish. Only the recording shows that a snapshot was sent, a seemingly ignored
 * snapshot may be installed later, and other systems have their own rules for late rejections.
 */
function isCertain(fact: RaftFact): boolean {
  if (fact.kind === 'next-index-lowered') return fact.snapshot === undefined;
  if (fact.kind === 'snapshot-ignored') return fact.lastIncludedIndex <= fact.commitIndex;
  return fact.kind !== 'snapshot-sent' && fact.kind !== 'rejection-ignored';
}

/** Removes the reason for a new nextIndex, because a recording does not show how the server used a follower's hint. */
function withoutHint(fact: RaftFact): RaftFact {
  if (fact.kind !== 'next-index-lowered') return fact;
  const { hint: _hint, conflictTerm: _conflictTerm, ...rest } = fact;
  return rest;
}

const isTermFact = ({ kind }: RaftFact) => kind === 'term-adopted' || kind === 'leader-recognised';

/** Rules that decide as the server did in a step, or like correct Raft if the file does not say. */
function rulesMatchingStep(
  before: RaftNode,
  { event, peer, request, reply, state }: TraceStep,
  resetsTimer: boolean | undefined,
): Rules {
  const { currentTerm, role, log, commitIndex, matchIndex } = state;
  const hasAccepted = event === 'request' && reply !== null && isSuccessOrVoteGranted(reply);
  const recordedCommit = (committed: number, byPaper: number) =>
    commitIndex === undefined ? byPaper : Math.max(committed, commitIndex);
  const termRises = currentTerm === undefined || currentTerm > before.currentTerm;
  const isPreVote = request?.path === '/pre_vote';
  // Do not adopt the term of a granted pre-vote, because some programs reply with the proposed term.
  const grantsPreVote = isPreVote && reply !== null && isSuccessOrVoteGranted(reply);
  return {
    ...FIGURE_2_RULES,
    usesPreVote: () => state.isPreCandidate === true,
    hasRecentLeader: () => false,
    ...(log !== undefined && {
      isOldSnapshot: (index) => index !== log.start || index === before.log.start,
      keepsAfterSnapshot: () => log.length > log.start,
    }),
    ...(hasAccepted && {
      isStale: () => false,
      mayVoteFor: () => true,
      isUpToDate: () => true,
      isChecked: () => false,
    }),
    ...(resetsTimer !== undefined && {
      voteRestartsTimer: () => resetsTimer,
      appendRestartsTimer: () => resetsTimer,
    }),
    electionTerm: (term) => currentTerm ?? FIGURE_2_RULES.electionTerm(term),
    isNewer: (term, own) => termRises && FIGURE_2_RULES.isNewer(term, own),
    replyHasNewerTerm: (...terms) =>
      termRises && !grantsPreVote && FIGURE_2_RULES.replyHasNewerTerm(...terms),
    majority: (size) => {
      if (role === undefined || (isPreVote && termRises)) return FIGURE_2_RULES.majority(size);
      return role === 'leader' ? 0 : Infinity;
    },
    // Count a late vote if the recorded server became leader with it.
    isCurrentReply: (requestTerm, own, path) =>
      FIGURE_2_RULES.isCurrentReply(requestTerm, own, path) ||
      (path === '/request_vote' && role === 'leader' && before.leadership === null),
    logAfterStepDown: (own) => (request?.path === '/request_vote' ? (log ?? own) : own),
    store: (own, prevLogIndex, entries) => {
      if (log !== undefined) return log;
      const filled = padLogTo(own, prevLogIndex);
      return filled === null ? own : FIGURE_2_RULES.store(filled, prevLogIndex, entries);
    },
    followerCommit: (own, request, now) =>
      recordedCommit(own, FIGURE_2_RULES.followerCommit(own, request, now)),
    leaderCommit: (own, matches, _, now, term) => {
      const majority = FIGURE_2_RULES.majority(matches.length);
      const byPaper = FIGURE_2_RULES.leaderCommit(own, matches, majority, now, term);
      const to = recordedCommit(own, byPaper);
      // Leave out a commit of entries that the leader appends in this same step, because both are reported afterwards.
      return to > now.length && log?.has(to) === true ? byPaper : to;
    },
    nextIndexAfterRejection: (...args) =>
      Math.min(
        state.nextIndex?.[peer ?? ''] ?? Infinity,
        FIGURE_2_RULES.nextIndexAfterRejection(...args),
      ),
    matchAfter: (request) => {
      const confirmed = FIGURE_2_RULES.matchAfter(request);
      const known = Math.max(confirmed, before.leadership?.matchIndex[peer ?? ''] ?? 0);
      const recordedMatch = matchIndex?.[peer ?? ''] ?? 0;
      return event === 'reply' && recordedMatch > known ? recordedMatch : confirmed;
    },
  };
}

const MAX_UNKNOWN_ENTRIES = 10_000;

/** Pads a log with unknown entries; null if that would take too many. */
function padLogTo(log: Log, index: number): Log | null {
  if (index - log.length > MAX_UNKNOWN_ENTRIES) return null;
  let filled = log;
  while (filled.length < index) filled = filled.append(UNKNOWN_LOG_ENTRY);
  return filled;
}
