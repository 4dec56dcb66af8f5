import { termAt, type Entry, type Log, type RaftNode } from '../../core/raft/node.js';
import { recentFacts, type WorldWithFacts } from './recent-facts.js';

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

/** True if a leader stored its last entry while it was still replicating another client's request. */
export function doRequestsOverlap(run: WorldWithFacts, { id, log }: RaftNode): boolean {
  const previous = log.length - 1;
  let isBeforeLast = false;
  for (const { fact } of recentFacts(run)) {
    if (!('rule' in fact) || fact.node !== id) continue;
    if (fact.kind === 'became-leader') return false;
    if (fact.kind === 'committed' && isBeforeLast && fact.to >= previous) return false;
    if (fact.kind !== 'entry-stored') continue;
    if (isBeforeLast) return fact.rule === 'leaders-2';
    isBeforeLast = true;
  }
  return false;
}
