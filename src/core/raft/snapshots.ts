import { noteContact } from './follower-contact.js';
import { Log } from './log.js';
import type { Input, InstallSnapshot, ReplyInput } from './messages.js';
import { termAt, type NodeId } from './node.js';
import { advanceTo, sendEntries } from './progress.js';
import { adoptTerm, heedReply, isCurrentReply, recogniseLeader } from './terms.js';
import type { Turn } from './step-context.js';

/** §7: replaces applied entries with the state that they produced. Each node does this on its own. */
export function compact(turn: Turn, { index, data }: Extract<Input, { kind: 'compact' }>): void {
  const { id, log, lastApplied } = turn.node;
  if (!log.has(index) || index > lastApplied) return;
  const last = { lastIncludedIndex: index, lastIncludedTerm: termAt(log, index) };
  const lastConfig = log.truncate(index).configured?.configuration ?? null;
  turn.edit().log = log.after({ ...last, lastConfig, data });
  const entries = index - log.start;
  turn.tell({ kind: 'snapshot-taken', rule: 'snapshots', node: id, ...last, entries });
}

/**
 * §7: sends the snapshot to a follower that needs a deleted entry. Snapshots are large, so only a follower that has
 * just replied gets one. It gets another only if it still rejects a request from an election timeout later.
 */
export function offerSnapshot(turn: Turn, follower: NodeId, askedAt: number): void {
  const { id, currentTerm: term, log, leadership } = turn.node;
  const nextIndex = leadership?.nextIndex[follower] ?? Infinity;
  if (leadership === null || log.snapshot === null || nextIndex > log.start) return;
  const before = leadership.sent[follower];
  const [, patience] = turn.electionTimeouts();
  if (before?.isSnapshot && before.upTo >= nextIndex && askedAt < before.at + patience) return;
  const { now } = turn.at;
  const sent = { upTo: log.start, since: now, at: now, isSnapshot: true } as const;
  turn.edit().leadership = { ...leadership, sent: { ...leadership.sent, [follower]: sent } };
  const body = { term, leaderId: id, ...log.snapshot };
  turn.send({ to: follower, path: '/install_snapshot', body });
  turn.tell({
    kind: 'snapshot-sent',
    rule: 'snapshots',
    node: id,
    follower,
    nextIndex,
    lastIncludedIndex: body.lastIncludedIndex,
    lastIncludedTerm: body.lastIncludedTerm,
  });
}

/** InstallSnapshot RPC, receiver (Figure 13). */
export function receiveSnapshot(turn: Turn, request: InstallSnapshot): void {
  const { term, leaderId: leader, ...snapshot } = request;
  const { lastIncludedIndex, lastIncludedTerm } = snapshot;
  const { rules } = turn;
  adoptTerm(turn, term);
  const { id, currentTerm, commitIndex } = turn.node;
  const about = { rule: 'snapshots', node: id, leader, term, lastIncludedIndex } as const;
  turn.reply = { term: currentTerm };
  if (rules.isStale(term, currentTerm)) {
    turn.tell({ kind: 'snapshot-refused', ...about, currentTerm });
    return;
  }
  recogniseLeader(turn, request);
  const node = turn.edit();
  node.electionTimer &&= turn.electionTimer();
  if (rules.isOldSnapshot(lastIncludedIndex, commitIndex)) {
    turn.tell({ kind: 'snapshot-ignored', ...about, commitIndex });
    return;
  }
  const { log } = node;
  const hasLast = log.has(lastIncludedIndex) && termAt(log, lastIncludedIndex) === lastIncludedTerm;
  const keeps = lastIncludedIndex >= log.start && rules.keepsAfterSnapshot(hasLast);
  node.log = keeps ? log.after(snapshot) : Log.of([], snapshot);
  node.commitIndex = lastIncludedIndex;
  node.lastApplied = lastIncludedIndex;
  const kept = node.log.length - lastIncludedIndex;
  const discarded = log.length - log.start - kept;
  const fact = { kind: 'snapshot-installed', ...about, lastIncludedTerm, kept, discarded } as const;
  if (lastIncludedIndex <= commitIndex) turn.tell({ ...fact, despite: 'old' });
  else if (keeps === hasLast || log.length <= lastIncludedIndex) turn.tell(fact);
  else turn.tell({ ...fact, despite: keeps ? 'tail-kept' : 'tail-deleted' });
}

/** The reply at the leader: the follower now has everything that the snapshot covers. */
export function receiveSnapshotReply(turn: Turn, reply: ReplyInput<'/install_snapshot'>): void {
  const { from: follower, path, request, sentAt, body } = reply;
  if (heedReply(turn, body.term, path)) return;
  if (!isCurrentReply(turn, follower, path, request.term)) return;
  noteContact(turn, follower, sentAt);
  const { id, leadership } = turn.node;
  const before = leadership?.matchIndex[follower];
  if (leadership === null || before === undefined) return;
  const matchIndex = Math.max(before, request.lastIncludedIndex);
  const nextIndex = Math.max(leadership.nextIndex[follower] ?? 1, request.lastIncludedIndex + 1);
  const about = { rule: 'snapshots', node: id, follower } as const;
  turn.tell({ kind: 'snapshot-acknowledged', ...about, matchIndex, before });
  advanceTo(turn, leadership, follower, nextIndex, matchIndex);
  sendEntries(turn, [follower]);
  offerSnapshot(turn, follower, sentAt);
}
