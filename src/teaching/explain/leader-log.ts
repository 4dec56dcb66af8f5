import { termAt, type Entry, type Log, type RaftNode } from '../../core/raft/node.js';

export const isClientEntry = ({ command, configuration }: Entry): boolean =>
  command !== '' && configuration === undefined;

/** True while a leader waits for copies of an entry from its own term. */
export const isReplicating = ({ log, commitIndex, currentTerm }: RaftNode): boolean =>
  commitIndex < log.length && termAt(log, log.length) === currentTerm;

/** True if a log has the leader's last entry, or a snapshot that includes it. */
export function hasWholeLog(log: Log, leader: RaftNode): boolean {
  const index = leader.log.length;
  if (index === 0 || index < log.start) return true;
  return index <= log.length && termAt(log, index) === termAt(leader.log, index);
}
