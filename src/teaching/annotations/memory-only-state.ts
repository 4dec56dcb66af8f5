import { Log } from '../../core/raft/log.js';
import type { RaftNode } from '../../core/raft/node.js';
import { isServerRunning, type RaftServer } from '../../core/server/raft-server.js';
import { rulesOf, type World } from '../../core/simulation/world.js';

/** The state that Raft requires on disk, but that a server with a bug would lose in a crash. */
export interface MemoryOnlyState {
  readonly term: boolean;
  readonly vote: boolean;
  /** The first index that would be lost, or null if the whole log is on disk. */
  readonly logFrom: number | null;
}

/**
 * Tries a crash under the server's own rules. A field that is still empty is tried with a sample value, so that the bug
 * shows before there is anything to lose, and after it is lost. Returns null if nothing would be lost.
 */
export function findMemoryOnlyState(world: World, server: RaftServer): MemoryOnlyState | null {
  const { id, node } = server;
  const rules = rulesOf(world, id);
  const crashWith = (field: Partial<RaftNode>) => rules.stateAfterCrash({ ...node, ...field });
  const currentTerm = Math.max(1, node.currentTerm);
  const votedFor = node.votedFor ?? id;
  const log = node.log.length > 0 ? node.log : Log.of([{ term: currentTerm, command: '' }]);
  const term = crashWith({ currentTerm }).currentTerm !== currentTerm;
  const vote = crashWith({ votedFor }).votedFor !== votedFor;
  const kept = crashWith({ log }).log.length;
  // The entries that a crashed server still has are on its disk.
  const logFrom = isServerRunning(server) && kept < log.length ? kept + 1 : null;
  return term || vote || logFrom !== null ? { term, vote, logFrom } : null;
}
