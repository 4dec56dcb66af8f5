import { advanceCommitIndex } from './commit.js';
import { initialLeaderCapabilityState } from './follower-contact.js';
import { stepDownWithoutQuorum } from './check-quorum.js';
import { abortOverdueTransfer } from './leadership-transfer.js';
import type { RaftInput } from './messages.js';
import { numberOfVoters, lastLogIndex } from './node.js';
import { sendEntries, sendHeartbeats } from './send-entries.js';
import { followersOf } from './quorum.js';
import type { StepContext } from './step-context.js';

/** Figure 2, "Volatile state on leaders", "Reinitialized after election"; then the first heartbeat (Leaders 1). */
export function becomeLeader(ctx: StepContext): void {
  const node = ctx.editNode();
  const nextIndex = lastLogIndex(node.log) + 1;
  const followers = followersOf(node);
  node.leaderId = node.id;
  const { electionTimer, rememberedMatch } = node;
  node.electionTimer = null;
  node.candidacy = null;
  node.leadership = {
    nextIndex: Object.fromEntries(followers.map((peer) => [peer, nextIndex])),
    matchIndex: Object.fromEntries(followers.map((peer) => [peer, rememberedMatch?.[peer] ?? 0])),
    heartbeatTimer: ctx.rules.leaderTimer(ctx.newHeartbeatTimer(), electionTimer),
    sent: {},
    beyond: initialLeaderCapabilityState(ctx),
  };
  node.rememberedMatch = null;
  const firstTerm = ctx.rules.firstEntryTerm(node.currentTerm, node.log);
  if (firstTerm !== null) node.log = node.log.append({ term: firstTerm, command: NO_OP_COMMAND });
  sendHeartbeats(ctx);
  if (firstTerm !== null) emitEntryStored(ctx, 'no-op', followers.length);
  advanceCommitIndex(ctx);
}

/** §8: the command of the entry with which a new leader begins its term. The state machine ignores it. */
export const NO_OP_COMMAND = '';

/**
 * Leaders 1: at the end of its interval, a leader sends every follower a heartbeat with the entries it may still lack
 * (§5.3).
 */
export function handleHeartbeatTimeout(ctx: StepContext): void {
  abortOverdueTransfer(ctx);
  stepDownWithoutQuorum(ctx);
  const { id, currentTerm, leadership } = ctx.node;
  if (leadership === null) return;
  if (followersOf(ctx.node).length > 0)
    ctx.emit({ kind: 'heartbeat-sent', rule: 'leaders-1', node: id, term: currentTerm });
  ctx.editNode().leadership = { ...leadership, heartbeatTimer: ctx.newHeartbeatTimer() };
  sendHeartbeats(ctx);
}

/** Leaders 2: appends a client's command to the leader's log and sends it to the others at once. */
export function receiveCommand(
  ctx: StepContext,
  input: Extract<RaftInput, { kind: 'command' }>,
): void {
  const { node, rules } = ctx;
  const { command, client, sequence } = input;
  const { leadership } = node;
  const successor = leadership?.beyond?.transfer?.to ?? null;
  const isTransferring = successor !== null && !rules.takesCommandsInTransfer();
  if (leadership === null || isTransferring) {
    ctx.emit({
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
  const hasSession = client !== undefined && sequence !== undefined && rules.hasSessions();
  ctx.editNode().log = node.log.append(
    hasSession ? { ...entry, session: { client, sequence } } : entry,
  );
  replicateNewEntry(ctx, 'leaders-2');
  // A single node is its own majority.
  if (rules.majority(numberOfVoters(node)) === 1) advanceCommitIndex(ctx);
}

/** Sends the entry that the leader has just appended. */
export function replicateNewEntry(ctx: StepContext, rule: 'leaders-2' | 'members'): void {
  const sendsBefore = ctx.sends.length;
  sendEntries(ctx, followersOf(ctx.node));
  emitEntryStored(ctx, rule, ctx.sends.length - sendsBefore);
}

/** Reports the leader's last entry, which it has just sent to `sent` followers. */
function emitEntryStored(
  ctx: StepContext,
  rule: 'leaders-2' | 'no-op' | 'members',
  sent: number,
): void {
  const { id, log, currentTerm, leadership } = ctx.node;
  const index = lastLogIndex(log);
  const { term, command } = log.at(index);
  const others = followersOf(ctx.node).length;
  const fact = {
    kind: 'entry-stored',
    rule,
    node: id,
    index,
    term,
    command,
    sent,
    others,
  } as const;
  const isCommandInTransfer = leadership?.beyond?.transfer != null && rule !== 'members';
  if (term !== currentTerm) ctx.emit({ ...fact, despite: 'other-term' });
  else if (isCommandInTransfer) ctx.emit({ ...fact, despite: 'transferring' });
  else ctx.emit(fact);
}
