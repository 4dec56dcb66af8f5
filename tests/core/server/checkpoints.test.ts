import { expect, it } from 'vitest';
import type { Entry } from '../../../src/core/raft/node.js';
import { figure2 } from '../../../src/core/raft/rules.js';
import { serve } from '../../../src/core/server/serve.js';
import { crash, newServer, start, type Server } from '../../../src/core/server/server.js';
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

const begun = (log: readonly Entry[]) =>
  start(newServer('S1', ['S2', 'S3'], { currentTerm: 1, votedFor: null, log }), AT, figure2);

/** The server after it has learned that its whole log is committed. */
function applied(server: Server): Server {
  const heartbeat = { prevLogIndex: LENGTH, prevLogTerm: 1, leaderCommit: LENGTH };
  return serve(server, appendEntries(heartbeat), AT, figure2).server;
}

it('A restarted server applies only the newest entries of its log again', () => {
  const { entries, reads } = countedEntries();
  const before = applied(begun(entries));
  expect(reads.count).toBeGreaterThanOrEqual(LENGTH);
  reads.count = 0;
  const after = applied(start(crash(before, figure2), AT, figure2));
  expect(reads.count).toBeLessThan(LENGTH / 10);
  expect(after.node.lastApplied).toBe(LENGTH);
  expect(after.machine).toEqual(before.machine);
});

it('A checkpoint is not used for a log that differs in an earlier entry', () => {
  const { entries } = countedEntries();
  const other = entries.with(2, { term: 1, command: 'SET other = 1' });
  const { machine } = applied(begun(entries));
  expect(applied(begun(other)).machine).toEqual({ ...machine, other: '1' });
  expect(applied(begun(entries)).machine).toEqual(machine);
});
