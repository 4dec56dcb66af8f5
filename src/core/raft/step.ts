import { receiveAppendEntries } from './append-entries.js';
import { receiveAppendReply } from './append-reply.js';
import { receiveCommand, sendHeartbeat } from './leader.js';
import { continueChange, followConfiguration, reconfigure } from './members.js';
import type { At, Input, RaftRequest, ReplyInput } from './messages.js';
import type { RaftNode } from './node.js';
import { receivePreVote, receivePreVoteReply, startPreVote } from './pre-vote.js';
import { receiveRead, settleReads } from './reads.js';
import { receiveRequestVote, receiveVote, retryVotes, startElection } from './request-vote.js';
import type { Rules } from './rules.js';
import { compact, receiveSnapshot, receiveSnapshotReply } from './snapshots.js';
import { Turn, type Step } from './step-context.js';
import { heedReply } from './terms.js';
import { receiveTimeoutNow } from './timeout-now.js';
import { continueTransfer, startTransfer } from './transfer.js';

/**
 * Takes one node through one input. Pure: the node's driver sends `sends`, returns `reply` to the caller and reports
 * `facts`.
 *
 * Implements all of Figure 2 in the extended Raft paper: elections (§5.2, §5.4.1) and log replication (§5.3, §5.4.2).
 */
export function step(node: RaftNode, input: Input, at: At, rules: Rules): Step {
  const turn = new Turn(node, at, rules);
  receiveInput(turn, input);
  continuePendingWork(turn, node);
  const { sends, reply, facts, reads } = turn;
  return { node: turn.node, sends, reply, facts, reads };
}

function receiveInput(turn: Turn, input: Input): void {
  switch (input.kind) {
    case 'deadline':
      return passDeadline(turn);
    case 'command':
      return receiveCommand(turn, input);
    case 'request':
      return receiveRequest(turn, input);
    case 'reply':
      return receiveReply(turn, input);
    case 'read':
      return receiveRead(turn, input);
    case 'transfer':
      return startTransfer(turn, input.to);
    case 'compact':
      return compact(turn, input);
    case 'reconfigure':
      return reconfigure(turn, input);
  }
}

/** Every node handles every RPC. Capabilities only decide who sends one. */
function receiveRequest(turn: Turn, { path, body }: RaftRequest): void {
  switch (path) {
    case '/request_vote':
      return receiveRequestVote(turn, body);
    case '/append_entries':
      return receiveAppendEntries(turn, body);
    case '/install_snapshot':
      return receiveSnapshot(turn, body);
    case '/pre_vote':
      return receivePreVote(turn, body);
    case '/timeout_now':
      return receiveTimeoutNow(turn, body);
  }
}

function receiveReply(turn: Turn, reply: ReplyInput): void {
  switch (reply.path) {
    case '/request_vote':
      return receiveVote(turn, reply.from, reply.request, reply.body);
    case '/append_entries':
      return receiveAppendReply(turn, reply);
    case '/install_snapshot':
      return receiveSnapshotReply(turn, reply);
    case '/pre_vote':
      return receivePreVoteReply(turn, reply);
    case '/timeout_now':
      heedReply(turn, reply.body.term, reply.path);
  }
}

/** Handles the node's timer. A leader has a heartbeat timer, all others have an election timer. */
function passDeadline(turn: Turn): void {
  const { leadership, electionTimer } = turn.node;
  if (leadership !== null) sendHeartbeat(turn);
  else if (electionTimer === null || electionTimer.deadline > turn.at.now) retryVotes(turn);
  else if (turn.rules.usesPreVote()) startPreVote(turn);
  else startElection(turn, 'timeout');
}

/** Any input can let a membership change, a read or a leadership transfer proceed. */
function continuePendingWork(turn: Turn, before: RaftNode): void {
  const { leadership, log } = turn.node;
  if (leadership === null) return followConfiguration(turn, before);
  if (log.configured !== null) continueChange(turn);
  settleReads(turn);
  continueTransfer(turn);
}
