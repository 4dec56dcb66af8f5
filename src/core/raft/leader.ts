import { commitByCounting } from './commit.js';
import { beyondAtStart } from './follower-contact.js';
import { stepDownAlone } from './check-quorum.js';
import { giveUpTransfer } from './transfer.js';
import type { Input } from './messages.js';
import { clusterSize, lastLogIndex } from './node.js';
import { sendEntries, sendHeartbeats } from './progress.js';
import { followersOf } from './quorum.js';
import type { Turn } from './step-context.js';

/** Figure 2, "Volatile state on leaders", "Reinitialized after election"; then the first heartbeat (Leaders 1). */
export function becomeLeader(turn: Turn): void {
  const node = turn.edit();
  const next = lastLogIndex(node.log) + 1;
  const followers = followersOf(node);
  node.leaderId = node.id;
  const { electionTimer, rememberedMatch } = node;
  node.electionTimer = null;
  node.candidacy = null;
  node.leadership = {
    nextIndex: Object.fromEntries(followers.map((peer) => [peer, next])),
    matchIndex: Object.fromEntries(followers.map((peer) => [peer, rememberedMatch?.[peer] ?? 0])),
    heartbeatTimer: turn.rules.leaderTimer(turn.heartbeatTimer(), electionTimer),
    sent: {},
    beyond: beyondAtStart(turn),
  };
  node.rememberedMatch = null;
  const firstTerm = turn.rules.firstEntryTerm(node.currentTerm, node.log);
  if (firstTerm !== null) node.log = node.log.append({ term: firstTerm, command: NO_OP });
  sendHeartbeats(turn);
  if (firstTerm !== null) tellStored(turn, 'no-op', followers.length);
  commitByCounting(turn);
}

/** §8: the command of the entry with which a new leader begins its term. The state machine ignores it. */
export const NO_OP = '';

/**
 * Leaders 1: at the end of its interval, a leader sends every follower a heartbeat with the entries it may still lack
 * (§5.3).
 */
export function sendHeartbeat(turn: Turn): void {
  giveUpTransfer(turn);
  stepDownAlone(turn);
  const { id, currentTerm, leadership } = turn.node;
  if (leadership === null) return;
  if (followersOf(turn.node).length > 0)
    turn.tell({ kind: 'heartbeat-sent', rule: 'leaders-1', node: id, term: currentTerm });
  turn.edit().leadership = { ...leadership, heartbeatTimer: turn.heartbeatTimer() };
  sendHeartbeats(turn);
}

/** Leaders 2: appends a client's command to the leader's log and sends it to the others at once. */
export function receiveCommand(turn: Turn, input: Extract<Input, { kind: 'command' }>): void {
  const { node, rules } = turn;
  const { command, client, sequence } = input;
  const { leadership } = node;
  const successor = leadership?.beyond?.transfer?.to ?? null;
  const isTransferring = successor !== null && !rules.takesCommandsInTransfer();
  if (leadership === null || isTransferring) {
    turn.tell({
      kind: 'not-leader',
      rule: 'client-to-leader',
      node: node.id,
      leader: node.leaderId,
      command,
      ...(isTransferring && { successor }),
    });
    return;
  }
  const entry = { term: node.currentTerm, command };
  const isNumbered = client !== undefined && sequence !== undefined && rules.hasSessions();
  turn.edit().log = node.log.append(
    isNumbered ? { ...entry, session: { client, sequence } } : entry,
  );
  replicate(turn, 'leaders-2');
  // A single node is its own majority.
  if (rules.majority(clusterSize(node)) === 1) commitByCounting(turn);
}

/** Sends the entry that the leader has just appended. */
export function replicate(turn: Turn, rule: 'leaders-2' | 'members'): void {
  const before = turn.sends.length;
  sendEntries(turn, followersOf(turn.node));
  tellStored(turn, rule, turn.sends.length - before);
}

/** Reports the leader's last entry, which it has just sent to `sent` followers. */
function tellStored(turn: Turn, rule: 'leaders-2' | 'no-op' | 'members', sent: number): void {
  const { id, log, currentTerm, leadership } = turn.node;
  const index = lastLogIndex(log);
  const { term, command } = log.at(index);
  const fact = {
    kind: 'entry-stored',
    rule,
    node: id,
    index,
    term,
    command,
    sent,
    others: followersOf(turn.node).length,
  } as const;
  if (term !== currentTerm) turn.tell({ ...fact, despite: 'other-term' });
  else if (leadership?.beyond?.transfer == null || rule === 'members') turn.tell(fact);
  else turn.tell({ ...fact, despite: 'transferring' });
}
