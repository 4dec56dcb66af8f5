import { commitByCounting, tellWithheld } from './commit.js';
import { noteContact } from './follower-contact.js';
import { offerSnapshot } from './snapshots.js';
import type { RaftFact } from './facts.js';
import type { ReplyInput } from './messages.js';
import type { Leadership, RaftNode } from './node.js';
import { advanceTo, goBackTo, sendEntries } from './progress.js';
import { figure2 } from './rules.js';
import { heedReply, isCurrentReply } from './terms.js';
import type { Turn } from './step-context.js';

type Answered = ReplyInput<'/append_entries'>;

/**
 * AppendEntries RPC, the reply at the leader (Leaders 3): sends the next missing entries, or retries from an earlier
 * index.
 */
export function receiveAppendReply(turn: Turn, answered: Answered): void {
  const { from, request, body } = answered;
  if (heedReply(turn, body.term, '/append_entries')) return;
  if (!isCurrentReply(turn, from, '/append_entries', request.term)) return;
  noteContact(turn, from, answered.sentAt);
  const { leadership, log } = turn.node;
  const next = leadership?.nextIndex[from];
  // A server can be removed while its reply is in flight.
  if (leadership === null || next === undefined) return;
  if (turn.rules.isSuccess(body)) acknowledge(turn, leadership, answered, next);
  else if (next > log.start) stepBack(turn, leadership, answered);
  offerSnapshot(turn, from, answered.sentAt);
}

function acknowledge(turn: Turn, leadership: Leadership, answered: Answered, next: number): void {
  const { node, rules } = turn;
  const { from: follower, request } = answered;
  const before = leadership.matchIndex[follower] ?? 0;
  // Replies can be late or duplicated, so matchIndex never decreases.
  const confirmed = rules.matchAfter(request, node.log);
  const matchIndex = Math.max(before, confirmed);
  const fact = {
    kind: 'append-acknowledged',
    rule: 'leaders-3',
    node: node.id,
    follower,
    matchIndex,
    before,
  } as const;
  const despite = objectionToCounting(node, answered, confirmed);
  turn.tell(despite === null ? fact : { ...fact, despite });
  // Based on the request, not on matchIndex: a follower that lost confirmed entries then gets all of them again.
  const nextIndex = Math.max(next, confirmed + 1);
  if (matchIndex === before && nextIndex === next) return;
  advanceTo(turn, leadership, follower, nextIndex, matchIndex);
  if (matchIndex > node.commitIndex) {
    commitByCounting(turn);
    if (matchIndex > before && matchIndex > turn.node.commitIndex)
      tellWithheld(turn, matchIndex, follower);
  }
  if (nextIndex <= node.log.length) sendEntries(turn, [follower]);
}

type Acknowledged = Extract<RaftFact, { kind: 'append-acknowledged' }>;

/** The reason why correct Raft would not count this reply as confirming an index; null if it would. */
function objectionToCounting(
  { currentTerm, log }: RaftNode,
  { request, body }: Answered,
  confirmed: number,
): NonNullable<Acknowledged['despite']> | null {
  if (!body.success) return 'refused';
  if (request.term !== currentTerm) return 'older-term';
  const vouched = figure2.matchAfter(request, log);
  return vouched === confirmed ? null : { vouched };
}

/** Only a rejection of the latest entries counts; others are late or duplicated. */
function stepBack(
  turn: Turn,
  leadership: Leadership,
  { from: follower, request, sentAt, body }: Answered,
): void {
  const { node, rules } = turn;
  const before = leadership.nextIndex[follower] ?? 1;
  const since = leadership.sent[follower]?.since ?? 0;
  if (rules.isLateRejection(request, sentAt, before, since)) return;
  const nextIndex = rules.nextIndexAfterRejection(request, body, node.log);
  if (nextIndex === before) return;
  turn.tell({
    kind: 'next-index-lowered',
    rule: 'leaders-3',
    node: node.id,
    follower,
    nextIndex,
    before,
    ...(nextIndex <= node.log.start && { snapshot: node.log.start }),
  });
  goBackTo(turn, leadership, follower, nextIndex);
  sendEntries(turn, [follower]);
}
