import { expect, it } from 'vitest';
import { FIGURE_2_RULES } from '../../../src/core/raft/rules.js';
import { createRaftServer } from '../../../src/core/server/raft-server.js';
import { stepServer } from '../../../src/core/server/step-server.js';
import { AT, logOf, nodeWith } from '../../support/nodes.js';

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
