import { isServerRunning, type RaftServer } from '../../../core/server/raft-server.js';
import { firstConflictOf } from './log-landmarks.js';

/** True while a leader brings a follower's log in line with its own, as opposed to sending it the newest entries. */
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
