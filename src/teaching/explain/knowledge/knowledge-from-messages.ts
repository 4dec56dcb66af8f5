import { type NodeId, type Role } from '../../../core/raft/node.js';
import { Log } from '../../../core/raft/log.js';
import type {
  AppendExchange,
  Exchange,
  ExchangeFailure,
  VoteExchange,
} from '../../../core/simulation/exchange.js';
import { termOrNullAt } from '../log-lookup.js';

/** One node's knowledge about another, from the newest message and its implications. Times in ms. */
export interface PeerKnowledge {
  readonly id: NodeId;
  /** When the peer's newest message arrived and was sent; null if no message has arrived. */
  readonly heard: { readonly at: number; readonly sentAt: number } | null;
  readonly term: number | null;
  /** The peer's role when it sent its newest message; null if the message does not reveal the role. */
  readonly role: Role | null;
  /** The candidate that the peer voted for in `term`, if known. */
  readonly votedFor: NodeId | null;
  /** The known part of its log, from the first entry. Logs with a common entry are equal up to that entry (§5.3). */
  readonly log: Log;
  /** The length of the peer's log. It is only a lower bound unless `exactly` is true. */
  readonly reaches: { readonly index: number; readonly exactly: boolean } | null;
  readonly commitIndex: number | null;
  /** The last failed call to the peer, with its time in ms. It is null if a message from the peer has arrived since. */
  readonly silent: { readonly at: number; readonly failure: ExchangeFailure } | null;
}

export function emptyPeerKnowledge(id: NodeId): PeerKnowledge {
  return {
    id,
    heard: null,
    term: null,
    role: null,
    votedFor: null,
    log: Log.empty,
    reaches: null,
    commitIndex: null,
    silent: null,
  };
}

/** The receiver of a message: its log after handling the message, and the time in ms. */
export interface ReceiverLogAndTime {
  readonly log: Log;
  readonly now: number;
}

/** Records what RequestVote reveals: the sender has voted for itself, and where its log ends. */
export function learnFromRequestVote(
  peer: PeerKnowledge,
  { from, request }: VoteExchange,
  { log }: ReceiverLogAndTime,
): PeerKnowledge {
  const { term, lastLogIndex: index, lastLogTerm } = request;
  return {
    ...withTermAndRole(peer, term, 'candidate'),
    votedFor: from,
    log: findLogPrefix(index, lastLogTerm, log, peer.log) ?? Log.empty,
    reaches: { index, exactly: true },
  };
}

/** Records what PreVote reveals: where the sender's log ends, and that its term is the requested term minus 1. */
export function learnFromPreVote(
  peer: PeerKnowledge,
  { request }: Exchange<'/pre_vote'>,
  { log }: ReceiverLogAndTime,
): PeerKnowledge {
  const { lastLogIndex: index, lastLogTerm } = request;
  return {
    ...withTermAndRole(peer, request.term - 1, 'candidate'),
    log: findLogPrefix(index, lastLogTerm, log, peer.log) ?? Log.empty,
    reaches: { index, exactly: true },
  };
}

/** Records the peer's term from a reply that reveals nothing else. */
export function learnFromReplyTerm(
  peer: PeerKnowledge,
  { reply }: Exchange<'/pre_vote' | '/timeout_now'>,
): PeerKnowledge {
  const term = reply?.body?.term ?? peer.term;
  return term === null ? peer : withTermAndRole(peer, term, null);
}

/** Records what TimeoutNow reveals: the sender leads this term. */
export function learnFromTimeoutNow(
  peer: PeerKnowledge,
  { request, from }: Exchange<'/timeout_now'>,
): PeerKnowledge {
  return { ...withTermAndRole(peer, request.term, 'leader'), votedFor: from };
}

/**
 * Records what AppendEntries reveals about the leader's log. Earlier knowledge from the same term stays valid, because
 * a leader's log only grows (§5.3).
 */
export function learnFromAppendEntries(
  peer: PeerKnowledge,
  { from, request }: AppendExchange,
  { log }: ReceiverLogAndTime,
): PeerKnowledge {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const prefix = findLogPrefix(prevLogIndex, prevLogTerm, log, peer.log);
  const sentLog =
    prefix === null ? null : entries.reduce((all, entry) => all.append(entry), prefix);
  const wasLeader = peer.role === 'leader' && peer.term === term;
  const knownLog =
    wasLeader && peer.log.length > (sentLog?.length ?? 0) ? peer.log : (sentLog ?? Log.empty);
  const minLength = Math.max(
    prevLogIndex + entries.length,
    wasLeader ? (peer.reaches?.index ?? 0) : 0,
  );
  return {
    ...withTermAndRole(peer, term, 'leader'),
    votedFor: from,
    log: knownLog,
    reaches: { index: minLength, exactly: false },
    commitIndex: leaderCommit,
  };
}

/** Records what InstallSnapshot reveals: a committed prefix of the leader's log. */
export function learnFromInstallSnapshot(
  peer: PeerKnowledge,
  { from, request }: Exchange<'/install_snapshot'>,
): PeerKnowledge {
  const { term, leaderId: _, ...snapshot } = request;
  const { lastIncludedIndex: index } = snapshot;
  const earlier = peer.role === 'leader' && peer.term === term ? peer : emptyPeerKnowledge(from);
  return {
    ...withTermAndRole(peer, term, 'leader'),
    votedFor: from,
    log: earlier.log.withSnapshot(snapshot),
    reaches: { index: Math.max(index, earlier.reaches?.index ?? 0), exactly: false },
    commitIndex: Math.max(index, earlier.commitIndex ?? 0),
  };
}

/** Records that a follower has all entries of a snapshot, if it replied in the same term. */
export function learnFromSnapshotReply(
  peer: PeerKnowledge,
  { request, reply }: Exchange<'/install_snapshot'>,
): PeerKnowledge {
  const { term: requestTerm, leaderId: _, ...snapshot } = request;
  const term = reply?.body?.term ?? requestTerm;
  if (term !== requestTerm) return withTermAndRole(peer, term, null);
  const updated = withTermAndRole(peer, term, 'follower');
  const log = Log.of([], snapshot);
  return log.length < peer.log.length
    ? updated
    : { ...updated, log, reaches: { index: log.length, exactly: false } };
}

/** Records a voter's term, and its vote if granted. A rejection does not reveal whom it voted for. */
export function learnFromVoteReply(
  peer: PeerKnowledge,
  { from, request, reply }: VoteExchange,
): PeerKnowledge {
  const { term, voteGranted } = reply?.body ?? { term: request.term, voteGranted: false };
  const updated = withTermAndRole(peer, term, voteGranted ? 'follower' : null);
  return voteGranted ? { ...updated, votedFor: from } : updated;
}

/** Records a follower's term and, on success, that it has all entries up to the end of the request. */
export function learnFromAppendReply(
  peer: PeerKnowledge,
  { request, reply }: AppendExchange,
  { log }: ReceiverLogAndTime,
): PeerKnowledge {
  const { term, success } = reply?.body ?? { term: request.term, success: false };
  const updated = withTermAndRole(peer, term, term === request.term ? 'follower' : null);
  if (!success) return updated;
  const { prevLogIndex, prevLogTerm, entries } = request;
  const index = prevLogIndex + entries.length;
  const knownLog = findLogPrefix(index, entries.at(-1)?.term ?? prevLogTerm, log, peer.log);
  if (knownLog === null || knownLog.length < peer.log.length) return updated;
  return { ...updated, log: knownLog, reaches: { index, exactly: false } };
}

/** Sets a peer's known term and role. Clears the known vote if the term has changed. */
function withTermAndRole(peer: PeerKnowledge, term: number, role: Role | null): PeerKnowledge {
  const isSameTerm = peer.term === term;
  return { ...peer, term, role, votedFor: isSameTerm ? peer.votedFor : null };
}

/**
 * Finds the first of `logs` that has `term` at `index`, and returns that log up to `index`. Returns null if no log
 * matches.
 */
function findLogPrefix(index: number, term: number, ...logs: readonly Log[]): Log | null {
  if (index === 0) return Log.empty;
  const log = logs.find((candidate) => termOrNullAt(candidate, index) === term);
  return log?.truncate(index) ?? null;
}
