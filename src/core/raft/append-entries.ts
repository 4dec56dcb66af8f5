import { commitAndApply } from './commit.js';
import { logChange, type LogChange } from './log-change.js';
import type { AppendEntries, AppendEntriesReply } from './messages.js';
import { lastLogIndex, termAt, type Log } from './node.js';
import { figure2, firstConflict } from './rules.js';
import { adoptTerm, heedHeartbeat, recogniseLeader } from './terms.js';
import type { Turn } from './step-context.js';

/** AppendEntries RPC, receiver (Figure 2). */
export function receiveAppendEntries(turn: Turn, request: AppendEntries): void {
  adoptTerm(turn, request.term);
  heedHeartbeat(turn, request);
  const success = acceptsEntries(turn, request);
  const { node, rules } = turn;
  const { currentTerm: term, log } = node;
  const reply = { term, success, matchIndex: success ? rules.matchAfter(request, log) : 0 };
  turn.reply = success ? reply : { ...reply, ...hintFor(turn, request) };
}

/** §5.3, end: the hint that a follower adds to a rejection, so that the leader need not try every index. */
function hintFor({ node, rules }: Turn, { term, prevLogIndex }: AppendEntries): Hint {
  const { currentTerm, log } = node;
  if (rules.isTooShort(prevLogIndex, log.length))
    return rules.hintsLogLength() ? { lastLogIndex: log.length } : {};
  if (rules.isStale(term, currentTerm) || !rules.hintsConflict() || !log.has(prevLogIndex))
    return {};
  const conflictTerm = termAt(log, prevLogIndex);
  let conflictIndex = prevLogIndex;
  while (log.has(conflictIndex - 1) && termAt(log, conflictIndex - 1) === conflictTerm)
    conflictIndex--;
  return { conflictTerm, conflictIndex };
}

type Hint = Pick<AppendEntriesReply, 'lastLogIndex' | 'conflictTerm' | 'conflictIndex'>;

function acceptsEntries(turn: Turn, request: AppendEntries): boolean {
  const { rules } = turn;
  const { id, currentTerm, log } = turn.node;
  const { term, leaderId: leader, prevLogIndex, prevLogTerm, entries } = request;
  if (rules.isStale(term, currentTerm)) {
    turn.tell({
      kind: 'append-refused',
      rule: 'append-entries-1',
      reason: 'stale-term',
      node: id,
      leader,
      term,
      currentTerm,
      ...(turn.node.electionTimer !== null &&
        rules.appendRestartsTimer(request, currentTerm) && { resetsTimer: true }),
    });
    return false;
  }
  recogniseLeader(turn, request);
  const rest = afterSnapshot(log, request);
  if (rules.isChecked(request) && !rules.logMatches(log, rest.prevLogIndex, rest.prevLogTerm)) {
    const ownTerm = prevLogIndex <= log.length ? termAt(log, rest.prevLogIndex) : null;
    const { conflictIndex } = hintFor(turn, request);
    turn.tell({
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
  const change = storeEntries(turn, rest);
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
  if (!figure2.logMatches(log, rest.prevLogIndex, rest.prevLogTerm)) {
    turn.tell({ ...fact, despite: 'no-match' });
  } else if (from + stored - 1 > prevLogIndex + entries.length) {
    turn.tell({ ...fact, despite: 'stored-already' });
  } else turn.tell(fact);
  learnCommit(turn, request);
  return true;
}

/** The part of a request after the receiver's snapshot. Entries in a snapshot are committed, so they match (§7). */
export function afterSnapshot(log: Log, request: AppendEntries): AppendEntries {
  const { start } = log;
  if (request.prevLogIndex >= start) return request;
  const entries = request.entries.slice(start - request.prevLogIndex);
  return { ...request, prevLogIndex: start, prevLogTerm: termAt(log, start), entries };
}

/** AppendEntries 3 and 4. Returns the change to the log, or null. */
function storeEntries(turn: Turn, { prevLogIndex, entries }: AppendEntries): LogChange | null {
  const { id, log: old } = turn.node;
  const log = turn.rules.store(old, prevLogIndex, entries);
  if (log === old) return null;
  turn.edit().log = log;
  const change = logChange(old, log, prevLogIndex);
  const { from, goneTo } = change;
  if (goneTo < from) return change;
  const fact = {
    kind: 'entries-deleted',
    rule: 'append-entries-3',
    node: id,
    from,
    to: goneTo,
    ownTerm: termAt(old, from),
    leaderTerm: entries[from - prevLogIndex - 1]?.term ?? null,
  } as const;
  if (firstConflict(old, prevLogIndex, entries) === null) {
    turn.tell({ ...fact, despite: 'no-conflict' });
  } else if (goneTo < old.length) turn.tell({ ...fact, despite: 'tail-kept' });
  else turn.tell(fact);
  return change;
}

/** AppendEntries 5: the follower learns how far the leader has committed, and applies entries up to there. */
function learnCommit(turn: Turn, request: AppendEntries): void {
  const { node, rules } = turn;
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
  const vouched = figure2.matchAfter(request, node.log);
  turn.tell(commitIndex > vouched ? { ...fact, despite: { vouched } } : fact);
  commitAndApply(turn, commitIndex);
}
