import { expect, it } from 'vitest';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { createRaftServer } from '../../../src/core/server/raft-server.js';
import { isSnapshotDue, stepServer } from '../../../src/core/server/step-server.js';
import { appendEntries, AT, logOf, nodeWith, stepNode } from '../../support/nodes.js';

it('A snapshot ends the wait of the clients whose entries it covers, and of no others', () => {
  const waiting = [1, 2].map((index) => ({ call: index, index, term: 1 }));
  const node = nodeWith({ currentTerm: 2, log: logOf(1, 1) });
  const body = {
    term: 2,
    leaderId: 'S2',
    lastIncludedIndex: 1,
    lastIncludedTerm: 1,
    lastConfig: null,
    data: {},
  };
  const { server, answers } = stepServer(
    { ...createRaftServer('S1', node.peers), status: 'up', node, waiting },
    { kind: 'request', path: '/install_snapshot', body },
    AT,
    FIGURE_2_RULES,
  );
  expect(answers).toEqual([{ call: 1, status: 503, body: { error: 'outcome-unknown' } }]);
  expect(server.waiting).toEqual([waiting[1]]);
});

it('A client is answered although its entry is the first of many that are applied at once', () => {
  const node = nodeWith({ currentTerm: 1, log: logOf(...Array<number>(12).fill(1)) });
  const server = {
    ...createRaftServer('S1', node.peers),
    node,
    waiting: [{ call: 7, index: 1, term: 1 }],
  };
  const heartbeat = appendEntries({ prevLogIndex: 12, prevLogTerm: 1, leaderCommit: 12 });
  expect(stepServer(server, heartbeat, AT, FIGURE_2_RULES).answers).toMatchObject([
    { call: 7, status: 200 },
  ]);
});

it('A step that changes nothing returns the same server', () => {
  const server = { ...createRaftServer('S1', []), node: nodeWith() };
  expect(stepServer(server, { kind: 'deadline' }, AT, FIGURE_2_RULES).server).toBe(server);
});

it('A snapshot is due only at a server that is up', () => {
  const server = {
    ...createRaftServer('S1', []),
    node: nodeWith({ log: logOf(1), lastApplied: 1 }),
  };
  expect(isSnapshotDue({ ...server, status: 'up' }, 1)).toBe(true);
  expect(isSnapshotDue({ ...server, status: 'paused' }, 1)).toBe(false);
});

it('Applying entries without sessions adds nothing to the facts of the node', () => {
  const node = nodeWith({ currentTerm: 1, log: logOf(1) });
  const heartbeat = appendEntries({ prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 });
  const { facts } = stepServer(
    { ...createRaftServer('S1', []), node },
    heartbeat,
    AT,
    FIGURE_2_RULES,
  );
  expect(facts).toEqual(stepNode(node, heartbeat).facts);
});
