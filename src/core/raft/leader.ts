import { stepDownWithoutQuorum } from './check-quorum.js';
import { advanceCommitIndex } from './commit.js';
import { initialLeaderCapabilityState } from './follower-contact.js';
import { abortOverdueTransfer } from './leadership-transfer.js';
import type { RaftInput } from './messages.js';
import { lastLogIndex, type Entry, type LeaderVolatileState } from './node.js';
import { followersOf } from './quorum.js';
import { reportCommandRejected, reportEntryStored, reportHeartbeat } from './reports/leader.js';
import { sendEntries, sendHeartbeats } from './send-entries.js';
import type { StepContext } from './step-context.js';

/** The command of the empty entry with which a new leader begins its term (§8). The state machine ignores it. */
export const NO_OP_COMMAND = '';

/** Makes the node the leader, and sends its first heartbeats. */
export function becomeLeader(ctx: StepContext): void {
  const node = ctx.editNode();
  node.leadership = initialLeaderState(ctx);
  node.leaderId = node.id;
  node.electionTimer = null;
  node.candidacy = null;
  // [bug hook] This field is always null in correct Raft.
  node.rememberedMatch = null;

  // [capability: no-op] Begin the term with an empty entry (§8).
  const noOpTerm = ctx.rules.firstEntryTerm(node.currentTerm, node.log);
  if (noOpTerm !== null) node.log = node.log.append({ term: noOpTerm, command: NO_OP_COMMAND });

  // Leaders 1: send every follower a heartbeat as soon as the election is won (§5.2).
  sendHeartbeats(ctx);

  // [capability: no-op] In a cluster of one server, the empty entry is committed at once.
  if (noOpTerm !== null) reportEntryStored(ctx, 'no-op', followersOf(node).length);
  advanceCommitIndex(ctx);
}

/** Returns the state with which a leader begins (Figure 2, "Volatile state on leaders"). */
function initialLeaderState(ctx: StepContext): LeaderVolatileState {
  const { node, rules } = ctx;
  const { log, electionTimer } = node;
  const followers = followersOf(node);
  return {
    // nextIndex starts just after the leader's last entry, and matchIndex starts at 0.
    nextIndex: Object.fromEntries(followers.map((peer) => [peer, lastLogIndex(log) + 1])),
    // [bug hook] `firstMatchIndex` is always 0 in correct Raft.
    matchIndex: Object.fromEntries(
      followers.map((peer) => [peer, rules.firstMatchIndex(node, peer)]),
    ),
    // [bug hook] Correct Raft uses the new heartbeat timer.
    heartbeatTimer: rules.leaderTimer(ctx.newHeartbeatTimer(), electionTimer),
    sent: {},
    // [capability: check-quorum, transfer, read-index, learners]
    beyond: initialLeaderCapabilityState(ctx),
  };
}

/** Sends the next heartbeats when the leader's timer expires. */
export function handleHeartbeatTimeout(ctx: StepContext): void {
  // [capability: transfer, check-quorum]
  abortOverdueTransfer(ctx);
  stepDownWithoutQuorum(ctx);
  const { leadership } = ctx.node;
  if (leadership === null) return;

  // Leaders 1: repeat the heartbeats, so that no follower's election timer expires (§5.2).
  reportHeartbeat(ctx);
  ctx.editNode().leadership = { ...leadership, heartbeatTimer: ctx.newHeartbeatTimer() };
  sendHeartbeats(ctx);
}

type CommandInput = Extract<RaftInput, { kind: 'command' }>;

/** Handles a client's command. Only the leader accepts commands (§8). */
export function receiveCommand(ctx: StepContext, input: CommandInput): void {
  const { node, rules } = ctx;
  if (node.leadership === null) return reportCommandRejected(ctx, input.command);

  // [capability: transfer] A leader that is handing over accepts no commands.
  const successor = node.leadership.beyond?.transfer?.to;
  if (successor !== undefined && !rules.takesCommandsInTransfer())
    return reportCommandRejected(ctx, input.command, successor);

  // Leaders 2: append the command to the log. The client gets its reply when the entry is applied (§5.3).
  ctx.editNode().log = node.log.append(entryForCommand(ctx, input));

  // Leaders 3: send the new entry to the followers.
  replicateNewEntry(ctx, 'leaders-2');

  // Leaders 4: the leader's own copy counts too. In a cluster of one server, it is a majority.
  advanceCommitIndex(ctx);
}

function entryForCommand(
  { node, rules }: StepContext,
  { command, client, sequence }: CommandInput,
): Entry {
  const entry = { term: node.currentTerm, command };

  // [capability: sessions] The entry also identifies the request, so that a retry can be detected.
  const hasSession = client !== undefined && sequence !== undefined && rules.hasSessions();
  return hasSession ? { ...entry, session: { client, sequence } } : entry;
}

/** Sends the entry that the leader has just appended. */
export function replicateNewEntry(ctx: StepContext, rule: 'leaders-2' | 'members'): void {
  const sendsBefore = ctx.sends.length;
  sendEntries(ctx, followersOf(ctx.node));
  reportEntryStored(ctx, rule, ctx.sends.length - sendsBefore);
}
