import type { RaftFact } from '../../core/raft/facts.js';
import type { Entry, Log } from '../../core/raft/log.js';
import type {
  AppendEntries,
  RequestVote,
  VoteOrAppendReply,
  VoteOrAppendRequest,
} from '../../core/raft/messages.js';
import { roleOf, termAt, type NodeId, type RaftNode } from '../../core/raft/node.js';
import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import { replayMemberStep, type ObservedMemberStep } from '../observed/replay-member-step.js';

/*
 * Infers a node's state from its messages. The inferred term, role and leader's commitIndex change only when the node
 * sends a message that shows the change. A follower that accepts entries is assumed to handle them as Figure 2 says.
 * Messages can reach the proxy out of order, so a message from an earlier term is ignored.
 */

export interface InferredStateAndFacts {
  readonly node: RaftNode;
  readonly facts: readonly RaftFact[];
}

/** A request and its reply. `peer` is the node at the other end. */
export interface AnsweredRequest {
  readonly peer: NodeId;
  readonly request: VoteOrAppendRequest;
  readonly reply: VoteOrAppendReply;
}

/** The placeholder for a command that has not appeared in any observed message. */
const UNSEEN_COMMAND = '?';
const MAX_UNSEEN_ENTRIES = 10_000;

/**
 * Infers a node's state after it sent a request to `peer`. `knownLogs` may supply entries that the request only refers
 * to.
 */
export function inferStateAfterRequestSent(
  node: RaftNode,
  peer: NodeId,
  { path, body }: VoteOrAppendRequest,
  knownLogs: readonly Log[],
): InferredStateAndFacts {
  if (body.term < node.currentTerm) return { node, facts: [] };
  return path === '/request_vote'
    ? afterRequestingVote(node, body, knownLogs)
    : afterSendingEntries(node, peer, body, knownLogs);
}

function afterRequestingVote(
  node: RaftNode,
  { term, lastLogIndex, lastLogTerm }: RequestVote,
  knownLogs: readonly Log[],
): InferredStateAndFacts {
  // The election can be new even if the term is not, because an earlier reply from the node may have revealed the term.
  const knowsOnlyTerm = node.votedFor === null && node.leaderId === null;
  const isNewElection = term > node.currentTerm || knowsOnlyTerm;
  if (!isNewElection) return { node, facts: [] };
  const log = logContaining(node.log, lastLogIndex, lastLogTerm, knownLogs).truncate(lastLogIndex);
  const currentTerm = Math.max(0, Math.min(node.currentTerm, term - 1));
  return replay(withLog({ ...node, currentTerm }, log), {
    event: 'timeout',
    state: { currentTerm: term, role: 'candidate', votedFor: node.id },
  });
}

function afterSendingEntries(
  node: RaftNode,
  peer: NodeId,
  { term, prevLogIndex, prevLogTerm, entries, leaderCommit }: AppendEntries,
  knownLogs: readonly Log[],
): InferredStateAndFacts {
  const start = entries.reduce(
    (known, entry, i) => withPlaceholderFilled(known, prevLogIndex + 1 + i, entry),
    logContaining(node.log, prevLogIndex, prevLogTerm, knownLogs),
  );
  const log =
    start.length < prevLogIndex ? start : FIGURE_2_RULES.store(start, prevLogIndex, entries);
  const isSameTerm = term === node.currentTerm;
  const before = withLog(
    isSameTerm ? node : { ...node, currentTerm: term, candidacy: null, leadership: null },
    start,
  );
  const commitIndex = Math.min(Math.max(before.commitIndex, leaderCommit), log.length);
  const nextIndex = { ...before.leadership?.nextIndex, [peer]: prevLogIndex + 1 };
  return replay(
    { ...before, leaderId: node.id },
    { event: 'other', state: { role: 'leader', votedFor: node.id, log, commitIndex, nextIndex } },
  );
}

/** Infers a node's state after it replied to a request. */
export function inferStateAfterReplySent(
  node: RaftNode,
  answered: AnsweredRequest,
  knownLogs: readonly Log[],
): InferredStateAndFacts {
  const { peer, request, reply } = answered;
  const { term } = reply;
  if (term < node.currentTerm) return { node, facts: [] };
  const isNewTerm = term > node.currentTerm;
  const hasVoted = 'voteGranted' in reply && reply.voteGranted;
  const hasAccepted = 'success' in reply && reply.success;
  const state = {
    currentTerm: term,
    ...(isNewTerm && ({ role: 'follower', votedFor: null } as const)),
    ...(hasVoted && { votedFor: peer }),
  };
  // If the reply's term is higher than the request's, the request did not cause it, so record a plain state change.
  if (isNewTerm && term > request.body.term)
    return replay({ ...node, leaderId: null }, { event: 'other', state, facts: [] });
  const log =
    request.path === '/append_entries' && hasAccepted
      ? logContaining(node.log, request.body.prevLogIndex, request.body.prevLogTerm, knownLogs)
      : node.log;
  const before = withLog(isNewTerm ? { ...node, leaderId: null } : node, log);
  return replay(before, { event: 'request', ...answered, state });
}

/**
 * Infers a node's state after a reply is delivered to it. Its term, role and commitIndex stay unchanged, because only
 * its later messages show how it reacted.
 */
export function inferStateAfterReplyReceived(
  node: RaftNode,
  answered: AnsweredRequest,
): InferredStateAndFacts {
  const { currentTerm, commitIndex } = node;
  if (answered.reply.term > currentTerm) return { node, facts: [] };
  const state = { currentTerm, commitIndex, role: roleOf(node) };
  return replay(node, { event: 'reply', ...answered, state });
}

/** Replays an observed step, and omits any facts that say that the node broke a rule. */
function replay(before: RaftNode, step: ObservedMemberStep): InferredStateAndFacts {
  const { node, facts } = replayMemberStep(before, step, 0, 0);
  return { node: withLog(node, node.log), facts: facts.filter((fact) => !('despite' in fact)) };
}

function withPlaceholderFilled(log: Log, index: number, entry: Entry): Log {
  return log.has(index) && log.at(index).command === UNSEEN_COMMAND
    ? log.splice(index, index, [entry])
    : log;
}

function withLog(node: RaftNode, log: Log): RaftNode {
  const commitIndex = Math.min(node.commitIndex, log.length);
  return { ...node, log, commitIndex, lastApplied: commitIndex };
}

/**
 * Returns a log that has an entry from `term` at `index`, filled with placeholders if no known log has it. By Log
 * Matching (§5.3), any log with that entry has the right earlier entries.
 */
function logContaining(own: Log, index: number, term: number, knownLogs: readonly Log[]): Log {
  const contains = (log: Log) => index === 0 || (log.has(index) && termAt(log, index) === term);
  if (contains(own) || index > own.length + MAX_UNSEEN_ENTRIES) return own;
  let log = knownLogs.find(contains)?.truncate(index) ?? own.truncate(index - 1);
  while (log.length < index) log = log.append({ term, command: UNSEEN_COMMAND });
  return log;
}
