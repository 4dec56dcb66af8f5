import { amend } from './follower-contact.js';
import type { NodeId } from './node.js';
import { sendEntries } from './progress.js';
import { otherVotersOf } from './quorum.js';
import type { Turn } from './step-context.js';

/** D§3.10: the leader stops taking commands, completes the other node's log and asks it to start an election. */
export function startTransfer(turn: Turn, to: NodeId): void {
  const { node, at } = turn;
  const { leadership } = node;
  if (leadership?.beyond == null || !otherVotersOf(node).includes(to)) return;
  const until = at.now + at.electionTimeout;
  amend(turn, { transfer: { to, since: at.now, until, isTold: false } });
  turn.tell({
    kind: 'transfer-started',
    rule: 'transfer',
    node: node.id,
    to,
    term: node.currentTerm,
    missing: node.log.length - (leadership.matchIndex[to] ?? 0),
  });
  sendEntries(turn, [to]);
}

/** Tells the other node to take over as soon as its log is complete. */
export function continueTransfer(turn: Turn): void {
  const { node, rules } = turn;
  const transfer = node.leadership?.beyond?.transfer;
  if (transfer == null || transfer.isTold) return;
  const { to } = transfer;
  if (!rules.isCaughtUp(node.leadership?.matchIndex[to] ?? 0, node.log.length)) return;
  amend(turn, { transfer: { ...transfer, isTold: true }, hasYielded: true });
  turn.send({ to, path: '/timeout_now', body: { term: node.currentTerm, leaderId: node.id } });
  turn.tell({
    kind: 'timeout-now-sent',
    rule: 'transfer',
    node: node.id,
    to,
    term: node.currentTerm,
    ...(node.leadership?.matchIndex[to] !== node.log.length && { despite: 'behind' }),
  });
}

/** After an election timeout, the leader takes commands again. */
export function giveUpTransfer(turn: Turn): void {
  const { node, rules, at } = turn;
  const transfer = node.leadership?.beyond?.transfer;
  if (transfer == null) return;
  const { to, since, until } = transfer;
  const waited = at.now - since;
  if (!rules.givesUpTransfer(waited, until - since)) return;
  amend(turn, { transfer: null });
  turn.tell({ kind: 'transfer-given-up', rule: 'transfer', node: node.id, to, waited });
}
