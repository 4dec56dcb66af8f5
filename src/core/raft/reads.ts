import { inContact } from './check-quorum.js';
import { amend } from './follower-contact.js';
import type { Input } from './messages.js';
import { termAt, type PendingRead } from './node.js';
import { sendHeartbeats } from './progress.js';
import { followersOf, hasQuorum, tallyOf, votersOf } from './quorum.js';
import { figure2 } from './rules.js';
import type { Turn } from './step-context.js';

type Read = Extract<Input, { kind: 'read' }>;

/**
 * D§6.4: a read that needs no log entry. The leader notes its commitIndex, and replies once a majority has confirmed
 * that it still led after the read arrived.
 */
export function receiveRead(turn: Turn, { call, command, by }: Read): void {
  const { node, at } = turn;
  const beyond = node.leadership?.beyond;
  if (beyond == null) {
    turn.tell({
      kind: 'not-leader',
      rule: 'client-to-leader',
      node: node.id,
      leader: node.leaderId,
      command,
    });
    return;
  }
  const readIndex = readIndexOf(turn);
  const about = { node: node.id, command } as const;
  const left = by === 'lease' && readIndex !== null ? leaseLeft(turn) : 0;
  if (readIndex !== null && left > 0) {
    const ended = leaseLeft(turn, figure2) === 0 && (beyond.hasYielded ? 'has-yielded' : 'expired');
    const despite = isEarly(turn, readIndex) ? 'no-commit-in-term' : ended;
    const fact = { kind: 'read-by-lease', rule: 'lease-reads', ...about, readIndex, left } as const;
    turn.tell(despite === false ? fact : { ...fact, despite });
    turn.settle({ call, command, readIndex });
    return;
  }
  amend(turn, { reads: [...beyond.reads, { call, command, askedAt: at.now, readIndex }] });
  if (readIndex === null) {
    const { currentTerm: term } = node;
    turn.tell({ kind: 'read-waits', rule: 'read-index', ...about, term });
  } else {
    const asked = followersOf(node).length;
    turn.tell({ kind: 'read-taken', rule: 'read-index', ...about, readIndex, asked });
  }
  sendHeartbeats(turn);
}

/** The commitIndex, once the leader has committed an entry of its own term and so knows everything that is committed. */
function readIndexOf({ node, rules }: Turn): number | null {
  const { log, commitIndex, currentTerm } = node;
  return rules.knowsCommitted(termAt(log, commitIndex), currentTerm) ? commitIndex : null;
}

/** Detects a readIndex from before the leader's first commit, which only a buggy rule takes. */
const isEarly = ({ node: { log, currentTerm } }: Turn, readIndex: number) =>
  termAt(log, Math.max(readIndex, log.start)) !== currentTerm;

/** D§6.4.1: the time for which no other node can be elected, because a majority has heard from this leader. */
function leaseLeft(turn: Turn, rules = turn.rules): number {
  const { node, at } = turn;
  const beyond = node.leadership?.beyond;
  if (beyond == null || (beyond.hasYielded && !rules.keepsLeaseInTransfer())) return 0;
  const [least] = turn.electionTimeouts();
  const lease = rules.leaseDuration(least);
  const contacts = [at.now, ...Object.values(beyond.heardAt)].toSorted((a, b) => b - a);
  const sure = contacts.find((time) => {
    const heard = inContact(node, (heardAt) => heardAt >= time);
    return hasQuorum(votersOf(node, rules), heard, rules);
  });
  return sure === undefined ? 0 : Math.max(0, sure + lease - at.now);
}

/** Resolves the reads that a majority has confirmed. The others keep waiting. */
export function settleReads(turn: Turn): void {
  const { node, rules } = turn;
  const open = node.leadership?.beyond?.reads ?? [];
  if (open.length === 0) return;
  const waiting: PendingRead[] = [];
  for (const read of open) {
    const { call, command, askedAt } = read;
    const readIndex = read.readIndex ?? readIndexOf(turn);
    const heard = inContact(node, (heardAt) => rules.confirmsRead(heardAt, askedAt));
    if (readIndex === null || !hasQuorum(votersOf(node, rules), heard, rules)) {
      waiting.push({ ...read, readIndex });
      continue;
    }
    turn.settle({ call, command, readIndex });
    const confirmed = inContact(node, (heardAt) => figure2.confirmsRead(heardAt, askedAt));
    const { count, size, joint } = tallyOf(node, confirmed);
    turn.tell({
      kind: 'read-confirmed',
      rule: 'read-index',
      node: node.id,
      command,
      readIndex,
      heard: count,
      clusterSize: size,
      ...joint,
      ...(isEarly(turn, readIndex) && { despite: 'no-commit-in-term' }),
      ...(!hasQuorum(votersOf(node), confirmed) && { despite: 'too-few' }),
    });
  }
  amend(turn, { reads: waiting });
}
