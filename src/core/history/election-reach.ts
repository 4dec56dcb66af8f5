import { hasQuorum, voterSetsOf } from '../raft/quorum.js';
import { mayBeUp, type RaftServer } from '../server/raft-server.js';
import { rulesOf, type World } from '../simulation/world.js';
import { isMajorityOutOfReach } from './majority-outlook.js';

/**
 * Says whether a candidate could reach a majority:
 * - `answered`: a majority has replied, so later faults make no difference.
 * - `connected`: the servers that have replied or still can reply are a majority.
 * - `too-few`: crashes, frozen servers or cut links leave it without a majority.
 * - `stopped`: it was connected, but crashed or froze before a majority had replied.
 */
export type CandidateReach = 'answered' | 'connected' | 'too-few' | 'stopped';

/** Updates a server's reach in the election of its current term. Returns `before` if the server is not a candidate. */
export function nextCandidateReach(
  world: World,
  server: RaftServer,
  before: CandidateReach | undefined,
): CandidateReach | undefined {
  const { id, node } = server;
  if (before === 'answered') return before;
  if (!mayBeUp(server)) return before === 'connected' ? 'stopped' : before;
  if (node.candidacy?.term !== node.currentTerm) return before;
  const replied = new Set([...node.candidacy.granted, ...node.candidacy.refused]);
  if (hasQuorum(voterSetsOf(node), [...replied], rulesOf(world))) return 'answered';
  return isMajorityOutOfReach(world, id) ? 'too-few' : 'connected';
}
