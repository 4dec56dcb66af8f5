import { inputOf } from '../judge/input.js';
import { awaiting, isYes, recorded } from '../judge/known.js';
import { hasTerm, offeredIn } from '../judge/logs.js';
import type { RaftFact } from '../../core/raft/facts.js';
import { draftOf, type Log, type RaftNode } from '../../core/raft/node.js';
import { canLead } from '../../core/raft/quorum.js';
import { figure2, type Rules } from '../../core/raft/rules.js';
import { step as take } from '../../core/raft/step.js';
import { UNTOLD_ENTRY, type Step } from '../traces/trace.js';
import { restOf } from './unexplained-changes.js';

/** A server's state after a step, with the facts to report. */
export interface Taken {
  readonly node: RaftNode;
  readonly facts: readonly RaftFact[];
}

/**
 * Replays a recorded step on our own node, with rules that decide everything as recorded, so the same code explains the
 * step and compares it with the paper. `waitedMs` is how long its election timer has run, or 0 if unknown.
 * `resetsTimer` is given if the trace shows whether the step reset the timer.
 */
export function asRecorded(
  before: RaftNode,
  step: Step,
  waited: number,
  resetsTimer?: boolean,
): Taken {
  const folded = compacted(before, step);
  const outcome = outcomeOf(folded.node, step, waited, resetsTimer);
  const should = outcome?.node ?? folded.node;
  const node = draftOf(recorded(should, step.state, should.log));
  node.lastApplied = Math.max(step.state.lastApplied ?? node.commitIndex, node.log.start);
  // A former leader does not know the new one yet.
  if (node.leadership === null && node.leaderId === node.id) node.leaderId = null;
  const facts = [...folded.facts, ...(outcome?.facts ?? []), ...restOf(should, node, step)];
  return { node, facts };
}

/** A server's own snapshot, which may not have a line of its own. */
function compacted(before: RaftNode, step: Step): Taken {
  const { id, log } = before;
  const snapshot = step.state.log?.snapshot;
  if (!snapshot || offeredIn(step) !== null) return { node: before, facts: [] };
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const entries = lastIncludedIndex - log.start;
  if (entries === 0 || !hasTerm(log, lastIncludedIndex, lastIncludedTerm))
    return { node: before, facts: [] };
  const taken = { node: id, lastIncludedIndex, lastIncludedTerm, entries };
  return {
    node: Object.assign(draftOf(before), { log: log.after(snapshot) }),
    facts: [{ kind: 'snapshot-taken', rule: 'snapshots', ...taken }],
  };
}

function outcomeOf(
  before: RaftNode,
  step: Step,
  waited: number,
  resetsTimer: boolean | undefined,
): Taken | null {
  const input = inputOf(step);
  if (input === null) return null;
  const at = { now: step.at, electionTimeout: 1, heartbeatInterval: 1 };
  const given = draftOf(awaiting(before, step));
  if (!canLead(given)) given.electionTimer = null;
  if (input.kind === 'deadline') given.leadership = null;
  if (input.kind === 'deadline' || given.electionTimer !== null) {
    given.electionTimer = { deadline: step.at, duration: waited };
  }
  // Makes a new leader start with the recorded matchIndex.
  const isElected = step.state.role === 'leader' && before.leadership === null;
  if (isElected) given.rememberedMatch = step.state.matchIndex ?? null;
  try {
    const { node, facts, reply } = take(given, input, at, rulesOf(before, step, resetsTimer));
    // It rejected something without a known reason, or supported a candidate in a way that our node does not.
    const isOdd = step.reply !== null && reply !== null && isYes(reply) !== isYes(step.reply);
    const tellsTerm = step.state.currentTerm !== undefined;
    if (isOdd) return { node: before, facts: tellsTerm ? facts.filter(isOfTerm) : [] };
    return { node, facts: facts.filter(isCertain) };
  } catch (error) {
    // A foreign state can be impossible, with an index past the end of the log.
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** Only the recording can show that a snapshot is sent, and a new one may just be installed later. */
const isCertain = (fact: RaftFact) =>
  fact.kind !== 'snapshot-sent' &&
  (fact.kind !== 'next-index-lowered' || fact.snapshot === undefined) &&
  (fact.kind !== 'snapshot-ignored' || fact.lastIncludedIndex <= fact.commitIndex);

const isOfTerm = ({ kind }: RaftFact) => kind === 'term-adopted' || kind === 'leader-recognised';

/** Rules that decide as the server did in a step, or like correct Raft if the file does not say. */
function rulesOf(
  before: RaftNode,
  { event, peer, request, reply, state }: Step,
  resetsTimer: boolean | undefined,
): Rules {
  const { currentTerm, role, log, commitIndex, matchIndex } = state;
  const hasAgreed = event === 'request' && reply !== null && isYes(reply);
  const commits = (committed: number, byPaper: number) =>
    commitIndex === undefined ? byPaper : Math.max(committed, commitIndex);
  const rises = currentTerm === undefined || currentTerm > before.currentTerm;
  const isPreVote = request?.path === '/pre_vote';
  // Some programs grant a pre-vote with the term that was asked for.
  const isSupport = isPreVote && reply !== null && isYes(reply);
  return {
    ...figure2,
    usesPreVote: () => state.isPreCandidate === true,
    hasRecentLeader: () => false,
    ...(log !== undefined && {
      isOldSnapshot: (index) => index !== log.start || index === before.log.start,
      keepsAfterSnapshot: () => log.length > log.start,
    }),
    ...(hasAgreed && {
      isStale: () => false,
      mayVoteFor: () => true,
      isUpToDate: () => true,
      isChecked: () => false,
    }),
    ...(resetsTimer !== undefined && {
      voteRestartsTimer: () => resetsTimer,
      appendRestartsTimer: () => resetsTimer,
    }),
    electionTerm: (term) => currentTerm ?? figure2.electionTerm(term),
    isNewer: (term, own) => rises && figure2.isNewer(term, own),
    replyHasNewerTerm: (...terms) => rises && !isSupport && figure2.replyHasNewerTerm(...terms),
    majority: (size) =>
      role === undefined || (isPreVote && rises)
        ? figure2.majority(size)
        : role === 'leader'
          ? 0
          : Infinity,
    // A late vote counts if it made a leader.
    isCurrentReply: (asked, own, path) =>
      figure2.isCurrentReply(asked, own, path) ||
      (path === '/request_vote' && role === 'leader' && before.leadership === null),
    logAfterStepDown: (own) => (request?.path === '/request_vote' ? (log ?? own) : own),
    store: (own, prevLogIndex, entries) => {
      if (log !== undefined) return log;
      const filled = filledUpTo(own, prevLogIndex);
      return filled === null ? own : figure2.store(filled, prevLogIndex, entries);
    },
    followerCommit: (own, request, now) => commits(own, figure2.followerCommit(own, request, now)),
    leaderCommit: (own, matches, _, now, term) => {
      const byPaper = figure2.leaderCommit(
        own,
        matches,
        figure2.majority(matches.length),
        now,
        term,
      );
      const to = commits(own, byPaper);
      // Entries that it appends in the same step are reported afterwards.
      return to > now.length && log?.has(to) === true ? byPaper : to;
    },
    nextIndexAfterRejection: (...refused) =>
      Math.min(
        state.nextIndex?.[peer ?? ''] ?? Infinity,
        figure2.nextIndexAfterRejection(...refused),
      ),
    matchAfter: (request, now) => {
      const vouched = figure2.matchAfter(request, now);
      const known = Math.max(vouched, before.leadership?.matchIndex[peer ?? ''] ?? 0);
      const told = matchIndex?.[peer ?? ''] ?? 0;
      return event === 'reply' && told > known ? told : vouched;
    },
  };
}

const LONGEST_GAP = 10_000;

/** Pads a log with unknown entries; null if that would take too many. */
function filledUpTo(log: Log, index: number): Log | null {
  if (index - log.length > LONGEST_GAP) return null;
  let filled = log;
  while (filled.length < index) filled = filled.append(UNTOLD_ENTRY);
  return filled;
}
