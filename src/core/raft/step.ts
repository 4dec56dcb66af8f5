import { receiveVoteReply, retryVoteRequests, startElection } from './election.js';
import { handleHeartbeatTimeout, receiveCommand } from './leader.js';
import { continueTransfer, startTransfer } from './leadership-transfer.js';
import {
  adoptLoggedConfiguration,
  continueMembershipChange,
  startMembershipChange,
} from './membership-change.js';
import type { RaftInput, RaftRequest, ReplyInput, StepClockAndTimeouts } from './messages.js';
import type { RaftNode } from './node.js';
import { receivePreVote, receivePreVoteReply, startPreVote } from './pre-vote.js';
import { receiveRead, resolveConfirmedReads } from './reads.js';
import { receiveAppendEntries } from './receive-append-entries.js';
import { receiveAppendReply } from './receive-append-reply.js';
import { receiveRequestVote } from './receive-request-vote.js';
import type { Rules } from './rules.js';
import { sendEntriesUpTo } from './send-entries.js';
import { compactLog, receiveSnapshot, receiveSnapshotReply } from './snapshots.js';
import { StepContext, type StepResult } from './step-context.js';
import { adoptNewerReplyTerm } from './term-and-role-changes.js';
import { receiveTimeoutNow } from './timeout-now.js';

/**
 * Handles one input to one node, and returns the node's new state. The function is pure: its caller sends the requests
 * in `sends`, delivers `reply` and records `facts`.
 *
 * This is the entry point for all of Figure 2 in the extended Raft paper. README.md lists the function for each rule.
 */
export function step(
  node: RaftNode,
  input: RaftInput,
  time: StepClockAndTimeouts,
  rules: Rules,
): StepResult {
  const ctx = new StepContext(node, input, time, rules);
  receiveInput(ctx, input);

  // [capability: read-index, transfer, learners, joint-consensus, single-server]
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
    case 'send':
      return sendEntriesUpTo(ctx, input.to, input.upTo);

    // [capability: read-index, transfer, snapshots, learners, joint-consensus, single-server]
    case 'read':
      return receiveRead(ctx, input);
    case 'transfer':
      return startTransfer(ctx, input.to);
    case 'compact':
      return compactLog(ctx, input);
    case 'reconfigure':
      return startMembershipChange(ctx, input);
  }
}

/** Replies to an RPC (Followers 1). Every node handles every RPC; capabilities only decide which ones are sent. */
function receiveRequest(ctx: StepContext, { path, body }: RaftRequest): void {
  switch (path) {
    case '/request_vote':
      return receiveRequestVote(ctx, body);
    case '/append_entries':
      return receiveAppendEntries(ctx, body);

    // [capability: snapshots, pre-vote, transfer]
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
      return receiveVoteReply(ctx, reply);
    case '/append_entries':
      return receiveAppendReply(ctx, reply);

    // [capability: snapshots, pre-vote, transfer]
    case '/install_snapshot':
      return receiveSnapshotReply(ctx, reply);
    case '/pre_vote':
      return receivePreVoteReply(ctx, reply);
    case '/timeout_now':
      adoptNewerReplyTerm(ctx, reply.body.term, reply.path);
  }
}

/** Handles the node's timer. A leader has a heartbeat timer, and the others have an election timer. */
function handleTimeout(ctx: StepContext): void {
  const { leadership, electionTimer } = ctx.node;
  if (leadership !== null) return handleHeartbeatTimeout(ctx);

  // If the election timer has not expired, the candidate's retry timer has.
  if (electionTimer === null || electionTimer.deadline > ctx.time.now)
    return retryVoteRequests(ctx);

  // [capability: pre-vote]
  if (ctx.rules.usesPreVote()) return startPreVote(ctx);

  // Followers 2 and Candidates 4: start an election when the election timer expires.
  startElection(ctx, 'timeout');
}

/** Continues any membership change, read or leadership transfer that the input has unblocked. */
function continuePendingWork(ctx: StepContext, before: RaftNode): void {
  const { leadership, log } = ctx.node;
  if (leadership === null) return adoptLoggedConfiguration(ctx, before);
  if (log.configured !== null) continueMembershipChange(ctx);
  resolveConfirmedReads(ctx);
  continueTransfer(ctx);
}
