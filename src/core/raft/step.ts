import { receiveAppendEntries } from './append-entries.js';
import { receiveAppendReply } from './append-reply.js';
import { extension } from './extension.js';
import { receiveCommand, sendHeartbeat } from './leader.js';
import type { At, Input, RaftRequest, ReplyInput } from './messages.js';
import { hasFixedMembers, type RaftNode } from './node.js';
import { receiveRequestVote, receiveVote, retryVotes, startElection } from './request-vote.js';
import type { Rules } from './rules.js';
import { Turn, type Step } from './step-context.js';

/**
 * Takes one node through one input. Pure: the node's driver sends `sends`, answers with `reply` and reports `facts`.
 *
 * Implements all of Figure 2 in the extended Raft paper: elections (§5.2, §5.4.1) and log replication (§5.3, §5.4.2).
 */
export function step(node: RaftNode, input: Input, at: At, rules: Rules): Step {
  const turn = new Turn(node, at, rules);
  switch (input.kind) {
    case 'deadline':
      passDeadline(turn);
      break;
    case 'command':
      receiveCommand(turn, input);
      break;
    case 'request':
      receiveRequest(turn, input);
      break;
    case 'reply':
      receiveReply(turn, input);
      break;
    case 'read':
    case 'transfer':
    case 'compact':
    case 'reconfigure':
      extension().take(turn, input);
  }
  const isBeyond =
    turn.node.leadership?.beyond != null || !hasFixedMembers(turn.node) || !hasFixedMembers(node);
  if (isBeyond) extension().conclude(turn, node);
  return turn;
}

// The two RPCs of Figure 2 are called directly, because V8 cannot inline a call through a table.

function receiveRequest(turn: Turn, request: RaftRequest): void {
  if (request.path === '/append_entries') receiveAppendEntries(turn, request.body);
  else if (request.path === '/request_vote') receiveRequestVote(turn, request.body);
  else extension().request(turn, request);
}

function receiveReply(turn: Turn, reply: ReplyInput): void {
  if (reply.path === '/append_entries') receiveAppendReply(turn, reply);
  else if (reply.path === '/request_vote') receiveVote(turn, reply.from, reply.request, reply.body);
  else extension().reply(turn, reply);
}

/** Handles the node's timer. A leader has a heartbeat timer, all others have an election timer. */
function passDeadline(turn: Turn): void {
  const { leadership, electionTimer } = turn.node;
  if (leadership !== null) sendHeartbeat(turn);
  else if (electionTimer === null || electionTimer.deadline > turn.at.now) retryVotes(turn);
  else if (turn.rules.asksFirst()) extension().startPreVote(turn);
  else startElection(turn, 'timeout');
}
