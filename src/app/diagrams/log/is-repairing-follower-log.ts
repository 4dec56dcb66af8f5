import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { firstConflictOf } from './log-landmarks.js';

/**
 * Returns true while the leader is repairing a follower's log, because that log conflicts or lacks older entries.
 * Ordinary replication of the newest entries does not count.
 */
export function isRepairingFollowerLog(
  { node: leader }: RaftServer,
  follower: RaftServer,
): boolean {
  const next = leader.leadership?.nextIndex[follower.id];
  if (next === undefined || !isServerRunning(follower)) return false;
  const { log } = follower.node;
  const willReject = log.length < next - 1 || firstConflictOf(leader.log, log) !== null;
  const hasBackedUp = leader.log.has(next) && leader.log.at(next).term < leader.currentTerm;
  return willReject || hasBackedUp || next < leader.commitIndex;
}
