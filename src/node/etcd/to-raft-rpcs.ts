import type { RaftReply, RaftRequest } from '../../core/raft/messages.js';
import { termAt } from '../../core/raft/node.js';
import type { EtcdMemberDiskReader } from './member-disk-reader.js';
import { lastIndexOfEtcdMessage, type EtcdMessage } from './decode-messages.js';

/**
 * Converts a message to the paper's request, with entries from its sender's disk; null if the paper has no such
 * request.
 */
export function toRaftRequest(
  message: EtcdMessage,
  disk: EtcdMemberDiskReader,
): RaftRequest | null {
  const { type, from, term, index, logTerm, commit } = message;
  const leaderFields = { term, leaderId: from };
  const append = (prevLogIndex: number, prevLogTerm: number): RaftRequest => {
    const entries = disk.entries(index + 1, lastIndexOfEtcdMessage(message));
    const body = { ...leaderFields, prevLogIndex, prevLogTerm, entries, leaderCommit: commit };
    return { path: '/append_entries', body };
  };
  switch (type) {
    case 'PreVote':
    case 'Vote': {
      const body = { term, candidateId: from, lastLogIndex: index, lastLogTerm: logTerm };
      if (type === 'PreVote') return { path: '/pre_vote', body };
      return {
        path: '/request_vote',
        body: { ...body, ...(message.isTransfer === true && { transfer: true }) },
      };
    }
    case 'App':
      return append(index, logTerm);
    case 'Heartbeat':
      // Use the heartbeat's commit index as prevLogIndex, because the follower is known to have that entry.
      return append(commit, termAt(disk.log, commit));
    case 'Snap':
      return { path: '/install_snapshot', body: { ...leaderFields, ...disk.snapshotAt(index) } };
    case 'TimeoutNow':
      return { path: '/timeout_now', body: leaderFields };
    default:
      return null;
  }
}

export function toRaftReply(
  { path, body }: RaftRequest,
  { term, reject }: Pick<EtcdMessage, 'term' | 'reject'>,
  currentTerm: number,
): RaftReply {
  if (path === '/request_vote') return { term, voteGranted: !reject };
  // Use the voter's own term for a granted pre-vote, because etcd's reply echoes the requested term instead.
  if (path === '/pre_vote') return { term: reject ? term : currentTerm, voteGranted: !reject };
  if (path !== '/append_entries') return { term };
  const success = !reject && term === body.term;
  return { term, success, matchIndex: success ? body.prevLogIndex + body.entries.length : 0 };
}

/**
 * Returns a leader's nextIndex after a rejection. Since etcd 3.5, the leader skips its entries from later terms than
 * the follower's.
 */
export function nextIndexAfterRejection(
  { index, rejectHint, logTerm }: EtcdMessage,
  { log }: EtcdMemberDiskReader,
): number {
  let last = Math.min(rejectHint, log.length);
  if (logTerm > 0) while (termAt(log, last) > logTerm) last--;
  return Math.max(1, Math.min(index, last + 1));
}
