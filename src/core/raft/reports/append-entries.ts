import type { LogChange } from '../diff-logs.js';
import { rejectionHint } from '../fast-backup.js';
import type { AppendEntries } from '../messages.js';
import { lastLogIndex, termAt, type Log } from '../node.js';
import { FIGURE_2_RULES, firstConflictIndex } from '../rules.js';
import type { StepContext } from '../step-context.js';

/** Reports that a request was rejected because it is from an earlier term. */
export function reportStaleAppend(ctx: StepContext, request: AppendEntries): void {
  const { rules } = ctx;
  const { currentTerm } = ctx.node;
  const { term, leaderId: leader } = request;
  const resetsTimer =
    ctx.node.electionTimer !== null && rules.appendRestartsTimer(request, currentTerm);
  ctx.emit({
    kind: 'append-refused',
    rule: 'append-entries-1',
    reason: 'stale-term',
    node: ctx.node.id,
    leader,
    term,
    currentTerm,
    ...(resetsTimer && { resetsTimer }),
  });
}

/** Reports a failed consistency check, in which `trimmed` was compared with `log`. */
export function reportLogMismatch(
  ctx: StepContext,
  request: AppendEntries,
  trimmed: AppendEntries,
  log: Log,
): void {
  const { term, leaderId: leader, prevLogIndex, prevLogTerm } = request;
  const ownTerm = prevLogIndex <= log.length ? termAt(log, trimmed.prevLogIndex) : null;
  const { conflictIndex, lastLogIndex: reportedLength } = rejectionHint(ctx, request);
  ctx.emit({
    kind: 'append-refused',
    rule: 'append-entries-2',
    reason: ownTerm === null ? 'no-entry' : 'other-term',
    node: ctx.node.id,
    leader,
    term,
    prevLogIndex,
    prevLogTerm,
    lastLogIndex: lastLogIndex(log),
    ownTerm,
    ...(conflictIndex !== undefined && { conflictIndex }),
    ...(reportedLength !== undefined && { reportsLength: true }),
  });
}

/** Reports the entries that a request has deleted from the log, if there are any. */
export function reportDeletedEntries(
  ctx: StepContext,
  { prevLogIndex, entries }: AppendEntries,
  oldLog: Log,
  { from, deletedTo }: LogChange,
): void {
  if (deletedTo < from) return;
  const fact = {
    kind: 'entries-deleted',
    rule: 'append-entries-3',
    node: ctx.node.id,
    from,
    to: deletedTo,
    ownTerm: termAt(oldLog, from),
    leaderTerm: entries[from - prevLogIndex - 1]?.term ?? null,
  } as const;
  if (firstConflictIndex(oldLog, prevLogIndex, entries) === null) {
    ctx.emit({ ...fact, despite: 'no-conflict' });
  } else if (deletedTo < oldLog.length) ctx.emit({ ...fact, despite: 'tail-kept' });
  else ctx.emit(fact);
}

/**
 * Reports an accepted request. `log` is the log before the change, and `trimmed` is the part of the request after its
 * snapshot.
 */
export function reportAppendAccepted(
  ctx: StepContext,
  request: AppendEntries,
  trimmed: AppendEntries,
  log: Log,
  change: LogChange | null,
): void {
  const { term, leaderId: leader, prevLogIndex, entries, leaderCommit } = request;
  const commitIndex = FIGURE_2_RULES.followerCommit(ctx.node.commitIndex, request, log);
  const isShorter =
    change === null && entries.length > 0 && prevLogIndex + entries.length < log.length;
  const { from, stored } = change ?? { from: prevLogIndex + 1, stored: 0 };
  const fact = {
    kind: 'append-accepted',
    rule: entries.length === 0 ? 'append-entries-2' : 'append-entries-4',
    node: ctx.node.id,
    leader,
    term,
    prevLogIndex,
    entries: entries.length,
    from,
    stored,
    ...(log.start > 0 && prevLogIndex <= log.start && { snapshot: log.start }),
    ...(isShorter && { kept: log.length }),
    ...(commitIndex !== leaderCommit && { leaderCommit }),
  } as const;
  if (!FIGURE_2_RULES.logMatches(log, trimmed.prevLogIndex, trimmed.prevLogTerm)) {
    ctx.emit({ ...fact, despite: 'no-match' });
  } else if (from + stored - 1 > prevLogIndex + entries.length) {
    ctx.emit({ ...fact, despite: 'stored-already' });
  } else ctx.emit(fact);
}

/** Reports a follower's new commitIndex. Call it before commitIndex changes. */
export function reportCommitLearned(
  ctx: StepContext,
  request: AppendEntries,
  commitIndex: number,
): void {
  const { node } = ctx;
  const fact = {
    kind: 'commit-learned',
    rule: 'append-entries-5',
    node: node.id,
    from: node.commitIndex,
    to: commitIndex,
    leaderCommit: request.leaderCommit,
  } as const;
  const vouched = FIGURE_2_RULES.matchAfter(request);
  ctx.emit(commitIndex > vouched ? { ...fact, despite: { vouched } } : fact);
}
