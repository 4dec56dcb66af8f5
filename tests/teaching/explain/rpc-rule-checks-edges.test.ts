import { describe, expect, it } from 'vitest';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { listRpcRuleChecks } from '../../../src/teaching/explain/rpc-rule-checks.js';

const REQUEST = { term: 1, prevLogIndex: 1, prevLogTerm: 1, lastLogIndex: 1, lastLogTerm: 1 };

/** The checks after that of the term. A failed check has an exclamation mark. */
function checksOf(path: string, fact: object): readonly string[] {
  const checks = listRpcRuleChecks({ path, request: REQUEST } as unknown as Exchange, [
    { term: 1, ...fact } as Fact,
  ]);
  return checks
    .filter(({ asks }) => asks !== 'term')
    .map(({ asks, holds }) => (holds ? asks : `!${asks}`));
}

describe('The checks of a request to', () => {
  it.each([
    ['/request_vote', { kind: 'vote-granted' }, ['vote', 'log']],
    ['/request_vote', { kind: 'vote-granted', despite: 'log-behind' }, ['vote', '!log']],
    [
      '/request_vote',
      { kind: 'vote-refused', ownLastLogIndex: 1, despite: 'up-to-date' },
      ['vote', 'log'],
    ],
    ['/request_vote', { kind: 'vote-refused', reason: 'not-a-voter' }, []],
    ['/append_entries', { kind: 'append-accepted', snapshot: 1, entries: 0 }, ['entry-before']],
    ['/append_entries', { kind: 'append-accepted', snapshot: 2, entries: 0 }, ['in-snapshot']],
    ['/append_entries', { kind: 'append-accepted', uncompared: true, entries: 0 }, []],
    [
      '/install_snapshot',
      { kind: 'snapshot-ignored', lastIncludedIndex: 2, commitIndex: 2 },
      ['!new-snapshot'],
    ],
    ['/request', { kind: 'not-leader' }, ['!leads']],
    ['/request', { kind: 'not-leader', successor: 'S2' }, []],
    ['/request_vote', { kind: 'entry-stored' }, []],
  ])('%s with the decision %j are %j', (path, fact, checks) => {
    expect(checksOf(path, fact)).toEqual(checks);
  });
});
