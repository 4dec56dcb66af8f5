import { Log, type Entry } from '../../src/core/raft/log.js';
import { createRaftServer, type RaftServer } from '../../src/core/server/raft-server.js';

export function serverWithLog(entries: readonly Entry[], commitIndex = 0): RaftServer {
  const empty = createRaftServer('S1', []);
  return { ...empty, node: { ...empty.node, log: Log.of(entries), commitIndex } };
}

export const writesOfTerm = (term: number, count: number, command = 'SET x = 1'): Entry[] =>
  Array.from({ length: count }, () => ({ term, command }));
