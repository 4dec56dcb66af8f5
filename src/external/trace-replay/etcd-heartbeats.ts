import type { RaftFact } from '../../core/raft/facts.js';
import type { SingleClusterTrace, TraceRpcRequest } from '../traces/trace.js';

/*
 * etcd's heartbeats have no prevLogIndex, so a follower does not check its log. The page shows each heartbeat as an
 * empty AppendEntries whose prevLogIndex is the heartbeat's commit index.
 */

/** Marks an accepted heartbeat, so that its caption does not claim that the logs were compared. */
export function markLogCheckSkipped(fact: RaftFact): RaftFact {
  if (fact.kind !== 'append-accepted') return fact;
  const { snapshot, ...rest } = fact;
  return { ...(snapshot === fact.prevLogIndex ? rest : fact), uncompared: true };
}

export const isEtcdTrace = ({ sources, recordedFields }: SingleClusterTrace): boolean =>
  recordedFields.has('estimates') || sources.includes('etcd') || sources.includes('etcd-server');

/**
 * True if a request could be an etcd heartbeat. In a recording, it is indistinguishable from an empty request that
 * carries a new commit index.
 */
export const mayBeEtcdHeartbeat = (request: TraceRpcRequest | null): boolean =>
  request?.path === '/append_entries' &&
  request.body.entries.length === 0 &&
  request.body.prevLogIndex === request.body.leaderCommit;
