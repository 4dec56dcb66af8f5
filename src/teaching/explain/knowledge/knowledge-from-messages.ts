import { type NodeId, type Role } from '../../../core/raft/node.js';
import { Log } from '../../../core/raft/log.js';
import type {
  AppendExchange,
  Exchange,
  ExchangeFailure,
  VoteExchange,
} from '../../../core/simulation/exchange.js';
import { termOrNullAt } from '../log-lookup.js';

/** When a message arrived and was sent, in ms, and the number of the event that sent it. */
export interface MessageTimes {
  readonly at: number;
  readonly sentAt: number;
  readonly sentInEvent: number;
}

/**
 * One node's knowledge about another. All of it was true when the peer sent its newest message, provided that the
 * servers follow Raft and keep their disks.
 */
export interface PeerKnowledge {
  readonly id: NodeId;
  /** When the peer's newest message arrived and was sent; null if no message has arrived. */
  readonly heard: MessageTimes | null;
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

const UNKNOWN_LOG = { log: Log.empty, reaches: null } as const;

export function emptyPeerKnowledge(id: NodeId): PeerKnowledge {
  return {
    id,
    heard: null,
    term: null,
    role: null,
    votedFor: null,
    ...UNKNOWN_LOG,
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

/** Records what AppendEntries reveals about the leader's log and commitIndex. */
export function learnFromAppendEntries(
  peer: PeerKnowledge,
  { from, request }: AppendExchange,
  { log }: ReceiverLogAndTime,
): PeerKnowledge {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = request;
  const prefix = findLogPrefix(prevLogIndex, prevLogTerm, log, peer.log);
  const sentLog = prefix && entries.reduce((all, entry) => all.append(entry), prefix);
  const leader = withTermAndRole(peer, term, 'leader');
  return {
    ...withLogPrefix(leader, prevLogIndex + entries.length, sentLog),
    votedFor: from,
    commitIndex: leaderCommit,
  };
}

/** Records what InstallSnapshot reveals: a prefix of the leader's log. */
export function learnFromInstallSnapshot(
  peer: PeerKnowledge,
  { from, request }: Exchange<'/install_snapshot'>,
): PeerKnowledge {
  const { term, leaderId: _, ...snapshot } = request;
  const leader = withTermAndRole(peer, term, 'leader');
  const log = Log.of([], snapshot);
  return { ...withLogPrefix(leader, log.length, log), votedFor: from };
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
  return withLogPrefix(updated, log.length, log);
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
  const { prevLogIndex, prevLogTerm, entries } = request;
  if (!success) {
    // A follower that rejects an entry which it has acknowledged must have lost data.
    const hasLostData = term === request.term && prevLogIndex <= (updated.reaches?.index ?? 0);
    return hasLostData ? { ...updated, ...UNKNOWN_LOG } : updated;
  }
  const index = prevLogIndex + entries.length;
  const knownLog = findLogPrefix(index, entries.at(-1)?.term ?? prevLogTerm, log, peer.log);
  return withLogPrefix(updated, index, knownLog);
}

/**
 * Sets a peer's term and role from a new message, and forgets what may have changed since the previous one. Only two
 * things last for a whole term: the vote, and the entries that the peer shares with that term's leader (§5.3). A
 * candidate's log, whose exact end is known, may have been overwritten since.
 */
function withTermAndRole(peer: PeerKnowledge, term: number, role: Role | null): PeerKnowledge {
  const isSameTerm = peer.term === term;
  const { log, reaches } = isSameTerm && peer.reaches?.exactly === false ? peer : UNKNOWN_LOG;
  const votedFor = isSameTerm ? peer.votedFor : null;
  return { ...peer, term, role, votedFor, log, reaches, commitIndex: null };
}

/** Records that a peer has the log of its term's leader up to `index`. `prefix` is null if those entries are unknown. */
function withLogPrefix(peer: PeerKnowledge, index: number, prefix: Log | null): PeerKnowledge {
  return {
    ...peer,
    log: prefix !== null && prefix.length >= peer.log.length ? prefix : peer.log,
    reaches: { index: Math.max(index, peer.reaches?.index ?? 0), exactly: false },
  };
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
