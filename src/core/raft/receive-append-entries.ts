import { commitAndApply } from './commit.js';
import { diffLogs, type LogChange } from './diff-logs.js';
import type { AppendEntries, AppendEntriesReply } from './messages.js';
import { lastLogIndex, termAt, type Log } from './node.js';
import { FIGURE_2_RULES, firstConflictIndex } from './rules.js';
import { adoptNewerTerm, resetTimerOnAppend, acceptLeader } from './term-and-role-changes.js';
import type { StepContext } from './step-context.js';

/** AppendEntries RPC, receiver (Figure 2). */
export function receiveAppendEntries(ctx: StepContext, request: AppendEntries): void {
  adoptNewerTerm(ctx, request.term);
  resetTimerOnAppend(ctx, request);
  const success = tryAcceptEntries(ctx, request);
  const { node, rules } = ctx;
  const { currentTerm: term, log } = node;
  const reply = { term, success, matchIndex: success ? rules.matchAfter(request, log) : 0 };
  ctx.reply = success ? reply : { ...reply, ...rejectionHint(ctx, request) };
}

/** §5.3, end: the hint that a follower adds to a rejection, so that the leader need not try every index. */
function rejectionHint(
  { node, rules }: StepContext,
  { term, prevLogIndex }: AppendEntries,
): RejectionHint {
  const { currentTerm, log } = node;
  if (rules.isTooShort(prevLogIndex, log.length))
    return rules.hintsLogLength() ? { lastLogIndex: log.length } : {};
  const hasConflict = !rules.isStale(term, currentTerm) && log.has(prevLogIndex);
  if (!hasConflict || !rules.hintsConflict()) return {};
  const conflictTerm = termAt(log, prevLogIndex);
  let conflictIndex = prevLogIndex;
  while (log.has(conflictIndex - 1) && termAt(log, conflictIndex - 1) === conflictTerm)
    conflictIndex--;
  return { conflictTerm, conflictIndex };
}

type RejectionHint = Pick<AppendEntriesReply, 'lastLogIndex' | 'conflictTerm' | 'conflictIndex'>;

function tryAcceptEntries(ctx: StepContext, request: AppendEntries): boolean {
  const { rules } = ctx;
  const { id, currentTerm, log } = ctx.node;
  const { term, leaderId: leader, prevLogIndex, prevLogTerm, entries } = request;
  if (rules.isStale(term, currentTerm)) {
    const resetsTimer =
      ctx.node.electionTimer !== null && rules.appendRestartsTimer(request, currentTerm);
    ctx.emit({
      kind: 'append-refused',
      rule: 'append-entries-1',
      reason: 'stale-term',
      node: id,
      leader,
      term,
      currentTerm,
      ...(resetsTimer && { resetsTimer }),
    });
    return false;
  }
  acceptLeader(ctx, request);
  const uncovered = trimRequestToSnapshot(log, request);
  const passesCheck =
    !rules.isChecked(request) ||
    rules.logMatches(log, uncovered.prevLogIndex, uncovered.prevLogTerm);
  if (!passesCheck) {
    const ownTerm = prevLogIndex <= log.length ? termAt(log, uncovered.prevLogIndex) : null;
    const { conflictIndex } = rejectionHint(ctx, request);
    ctx.emit({
      kind: 'append-refused',
      rule: 'append-entries-2',
      reason: ownTerm === null ? 'no-entry' : 'other-term',
      node: id,
      leader,
      term,
      prevLogIndex,
      prevLogTerm,
      lastLogIndex: lastLogIndex(log),
      ownTerm,
      ...(conflictIndex !== undefined && { conflictIndex }),
    });
    return false;
  }
  const change = storeEntries(ctx, uncovered);
  const { from, stored } = change ?? { from: prevLogIndex + 1, stored: 0 };
  const fact = {
    kind: 'append-accepted',
    rule: entries.length === 0 ? 'append-entries-2' : 'append-entries-4',
    node: id,
    leader,
    term,
    prevLogIndex,
    entries: entries.length,
    from,
    stored,
    ...(log.start > 0 && prevLogIndex <= log.start && { snapshot: log.start }),
  } as const;
  if (!FIGURE_2_RULES.logMatches(log, uncovered.prevLogIndex, uncovered.prevLogTerm)) {
    ctx.emit({ ...fact, despite: 'no-match' });
  } else if (from + stored - 1 > prevLogIndex + entries.length) {
    ctx.emit({ ...fact, despite: 'stored-already' });
  } else ctx.emit(fact);
  followLeaderCommit(ctx, request);
  return true;
}

/** The part of a request after the receiver's snapshot. Entries in a snapshot are committed, so they match (§7). */
export function trimRequestToSnapshot(log: Log, request: AppendEntries): AppendEntries {
  const { start } = log;
  if (request.prevLogIndex >= start) return request;
  const entries = request.entries.slice(start - request.prevLogIndex);
  return { ...request, prevLogIndex: start, prevLogTerm: termAt(log, start), entries };
}

/** AppendEntries 3 and 4. Returns the change to the log, or null. */
function storeEntries(
  ctx: StepContext,
  { prevLogIndex, entries }: AppendEntries,
): LogChange | null {
  const { id, log: oldLog } = ctx.node;
  const log = ctx.rules.store(oldLog, prevLogIndex, entries);
  if (log === oldLog) return null;
  ctx.editNode().log = log;
  const change = diffLogs(oldLog, log, prevLogIndex);
  const { from, deletedTo } = change;
  if (deletedTo < from) return change;
  const fact = {
    kind: 'entries-deleted',
    rule: 'append-entries-3',
    node: id,
    from,
    to: deletedTo,
    ownTerm: termAt(oldLog, from),
    leaderTerm: entries[from - prevLogIndex - 1]?.term ?? null,
  } as const;
  if (firstConflictIndex(oldLog, prevLogIndex, entries) === null) {
    ctx.emit({ ...fact, despite: 'no-conflict' });
  } else if (deletedTo < oldLog.length) ctx.emit({ ...fact, despite: 'tail-kept' });
  else ctx.emit(fact);
  return change;
}

/** AppendEntries 5: the follower learns how far the leader has committed, and applies entries up to there. */
function followLeaderCommit(ctx: StepContext, request: AppendEntries): void {
  const { node, rules } = ctx;
  const commitIndex = rules.followerCommit(node.commitIndex, request, node.log);
  if (commitIndex === node.commitIndex) return;
  const fact = {
    kind: 'commit-learned',
    rule: 'append-entries-5',
    node: node.id,
    from: node.commitIndex,
    to: commitIndex,
    leaderCommit: request.leaderCommit,
  } as const;
  const vouched = FIGURE_2_RULES.matchAfter(request, node.log);
  ctx.emit(commitIndex > vouched ? { ...fact, despite: { vouched } } : fact);
  commitAndApply(ctx, commitIndex);
}
