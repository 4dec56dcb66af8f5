import { receiveAppendEntries } from './receive-append-entries.js';
import { receiveAppendReply } from './receive-append-reply.js';
import { receiveCommand, handleHeartbeatTimeout } from './leader.js';
import {
  continueMembershipChange,
  adoptLoggedConfiguration,
  startMembershipChange,
} from './membership-change.js';
import type { StepClockAndTimeouts, RaftInput, RaftRequest, ReplyInput } from './messages.js';
import type { RaftNode } from './node.js';
import { receivePreVote, receivePreVoteReply, startPreVote } from './pre-vote.js';
import { receiveRead, resolveConfirmedReads } from './reads.js';
import {
  receiveRequestVote,
  receiveVoteReply,
  retryVoteRequests,
  startElection,
} from './election.js';
import type { Rules } from './rules.js';
import { sendEntriesUpTo } from './send-entries.js';
import { compactLog, receiveSnapshot, receiveSnapshotReply } from './snapshots.js';
import { StepContext, type StepResult } from './step-context.js';
import { adoptNewerReplyTerm } from './term-and-role-changes.js';
import { receiveTimeoutNow } from './timeout-now.js';
import { continueTransfer, startTransfer } from './leadership-transfer.js';

/**
 * Takes one node through one input. Pure: the node's driver sends `sends`, returns `reply` to the caller and reports
 * `facts`.
 *
 * Implements all of Figure 2 in the extended Raft paper: elections (§5.2, §5.4.1) and log replication (§5.3, §5.4.2).
 */
export function step(
  node: RaftNode,
  input: RaftInput,
  time: StepClockAndTimeouts,
  rules: Rules,
): StepResult {
  const ctx = new StepContext(node, time, rules);
  receiveInput(ctx, input);
  continuePendingWork(ctx, node);
  const { sends, reply, facts, reads } = ctx;
  return { node: ctx.node, sends, reply, facts, reads };
}

function receiveInput(ctx: StepContext, input: RaftInput): void {
  switch (input.kind) {
    case 'deadline':
      return handleTimeout(ctx);
    case 'command':
      return receiveCommand(ctx, input);
    case 'request':
      return receiveRequest(ctx, input);
    case 'reply':
      return receiveReply(ctx, input);
    case 'read':
      return receiveRead(ctx, input);
    case 'send':
      return sendEntriesUpTo(ctx, input.to, input.upTo);
    case 'transfer':
      return startTransfer(ctx, input.to);
    case 'compact':
      return compactLog(ctx, input);
    case 'reconfigure':
      return startMembershipChange(ctx, input);
  }
}

/** Every node handles every RPC. Capabilities only decide who sends one. */
function receiveRequest(ctx: StepContext, { path, body }: RaftRequest): void {
  switch (path) {
    case '/request_vote':
      return receiveRequestVote(ctx, body);
    case '/append_entries':
      return receiveAppendEntries(ctx, body);
    case '/install_snapshot':
      return receiveSnapshot(ctx, body);
    case '/pre_vote':
      return receivePreVote(ctx, body);
    case '/timeout_now':
      return receiveTimeoutNow(ctx, body);
  }
}

function receiveReply(ctx: StepContext, reply: ReplyInput): void {
  switch (reply.path) {
    case '/request_vote':
      return receiveVoteReply(ctx, reply.from, reply.request, reply.body);
    case '/append_entries':
      return receiveAppendReply(ctx, reply);
    case '/install_snapshot':
      return receiveSnapshotReply(ctx, reply);
    case '/pre_vote':
      return receivePreVoteReply(ctx, reply);
    case '/timeout_now':
      adoptNewerReplyTerm(ctx, reply.body.term, reply.path);
  }
}

/** Handles the node's timer. A leader has a heartbeat timer, all others have an election timer. */
function handleTimeout(ctx: StepContext): void {
  const { leadership, electionTimer } = ctx.node;
  if (leadership !== null) handleHeartbeatTimeout(ctx);
  else if (electionTimer === null || electionTimer.deadline > ctx.time.now) retryVoteRequests(ctx);
  else if (ctx.rules.usesPreVote()) startPreVote(ctx);
  else startElection(ctx, 'timeout');
}

/** Any input can let a membership change, a read or a leadership transfer proceed. */
function continuePendingWork(ctx: StepContext, before: RaftNode): void {
  const { leadership, log } = ctx.node;
  if (leadership === null) return adoptLoggedConfiguration(ctx, before);
  if (log.configured !== null) continueMembershipChange(ctx);
  resolveConfirmedReads(ctx);
  continueTransfer(ctx);
}
