import { expect, it } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import { stateMachineStateAt } from '../../../src/core/server/state-machine-at-index.js';
import type { Entry } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { stepServer } from '../../../src/core/server/step-server.js';
import {
  crashServer,
  createRaftServer,
  startRaftServer,
  type RaftServer,
} from '../../../src/core/server/raft-server.js';
import { appendEntries, AT } from '../../support/nodes.js';

const LENGTH = 250;

/** Entries that count how often their commands are read. */
function countedEntries() {
  const reads = { count: 0 };
  const entries = Array.from({ length: LENGTH }, (_, i): Entry => {
    const command = `SET k${i % 7} = ${i}`;
    return {
      term: 1,
      get command() {
        reads.count++;
        return command;
      },
    };
  });
  return { entries, reads };
}

const startedServer = (log: readonly Entry[]) =>
  startRaftServer(
    createRaftServer('S1', ['S2', 'S3'], { currentTerm: 1, votedFor: null, log }),
    AT,
    FIGURE_2_RULES,
  );

/** The server after it has learned that its whole log is committed. */
function afterFullCommit(server: RaftServer): RaftServer {
  const heartbeat = { prevLogIndex: LENGTH, prevLogTerm: 1, leaderCommit: LENGTH };
  return stepServer(server, appendEntries(heartbeat), AT, FIGURE_2_RULES).server;
}

it('A restarted server applies only the newest entries of its log again', () => {
  const { entries, reads } = countedEntries();
  const before = afterFullCommit(startedServer(entries));
  expect(reads.count).toBeGreaterThanOrEqual(LENGTH);
  reads.count = 0;
  const after = afterFullCommit(
    startRaftServer(crashServer(before, FIGURE_2_RULES), AT, FIGURE_2_RULES),
  );
  expect(reads.count).toBeLessThan(LENGTH / 10);
  expect(after.node.lastApplied).toBe(LENGTH);
  expect(after.machine).toEqual(before.machine);
});

it('A checkpoint is not used for a log that differs in an earlier entry', () => {
  const { entries } = countedEntries();
  const other = entries.with(2, { term: 1, command: 'SET other = 1' });
  const { machine } = afterFullCommit(startedServer(entries));
  expect(afterFullCommit(startedServer(other)).machine).toEqual(machine.set('other', '1'));
  expect(afterFullCommit(startedServer(entries)).machine).toEqual(machine);
});

it('A checkpoint is not used for the same entries after another snapshot', () => {
  const { entries } = countedEntries();
  const valueAfter = (x: string) => {
    const snapshot = {
      lastIncludedIndex: 1,
      lastIncludedTerm: 1,
      lastConfig: null,
      data: { machine: { x } },
    };
    return stateMachineStateAt(Log.of(entries, snapshot), 20).machine.get('x');
  };
  expect(['1', '2'].map(valueAfter)).toEqual(['1', '2']);
});
