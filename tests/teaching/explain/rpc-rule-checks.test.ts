import { describe, expect, it } from 'vitest';
import {
  reactionsToReply,
  expectedReplyOutcome,
} from '../../../src/teaching/explain/reply-outcome.js';
import {
  listRpcRuleChecks,
  findRpcDecision,
} from '../../../src/teaching/explain/rpc-rule-checks.js';
import { enMessageDetails } from '../../../src/i18n/en/message-details.js';
import { zhMessageDetails } from '../../../src/i18n/zh/message-details.js';
import { rpcCheckPhrase } from '../../../src/i18n/describe/rpc-checks-and-replies.js';
import type { RaftInput } from '../../../src/core/raft/messages.js';
import type { RaftNode } from '../../../src/core/raft/node.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import {
  appendEntries,
  appendReply,
  entriesFrom,
  leaderWith,
  logOf,
  nodeWith,
  requestVote,
  stepNode,
} from '../../support/nodes.js';

type Request = RaftInput & { readonly kind: 'request' };

const flight = { sentAt: 0, arrivesAt: 10, lost: null, abandoned: false, onBehalfOf: null };

/** S2's request after its arrival at S1, with the resulting facts. */
function deliver(node: RaftNode, input: Request) {
  const { facts, reply: body } = stepNode(node, input);
  const reply = { status: 200, body, failure: null, sentAt: 10, arrivesAt: 20 };
  const exchange = {
    ...flight,
    id: 1,
    from: 'S2',
    to: 'S1',
    path: input.path,
    request: input.body,
    reply,
    phase: 'reply',
  } as Exchange;
  return { exchange, facts };
}

/** The caller's expected reaction to the reply. */
function expected(node: RaftNode, input: Request) {
  const { exchange, facts } = deliver(node, input);
  return expectedReplyOutcome(exchange, facts);
}

/** Rule and result of every check, with the text of the last one. */
function summarizeChecks(node: RaftNode, input: Request): readonly string[] {
  const { exchange, facts } = deliver(node, input);
  const checks = listRpcRuleChecks(exchange, facts);
  for (const check of checks) {
    for (const words of [enMessageDetails, zhMessageDetails])
      expect(words.check(check)).not.toMatch(/undefined|null$|NaN/);
  }
  const last = checks.at(-1);
  return [
    ...checks.map(({ rule, holds }) => `${rule}: ${holds ? 'yes' : 'no'}`),
    last === undefined ? '' : rpcCheckPhrase(last).text,
  ];
}

const log = logOf(1, 1, 3);
const follower = nodeWith({ currentTerm: 4, leaderId: 'S2', log });

describe('the rules of RequestVote', () => {
  it('stop at the first rule when the term is stale', () => {
    expect(summarizeChecks(nodeWith({ currentTerm: 4 }), requestVote({ term: 2 }))).toEqual([
      'request-vote-1: no',
      'term-stale',
    ]);
  });

  it('stop at votedFor when the node has voted for another candidate', () => {
    expect(summarizeChecks(nodeWith({ currentTerm: 1, votedFor: 'S3' }), requestVote())).toEqual([
      'request-vote-1: yes',
      'request-vote-2: no',
      'voted',
    ]);
  });

  it('stop at the log comparison when the candidate’s log is behind', () => {
    const request = requestVote({ term: 4, lastLogIndex: 7, lastLogTerm: 2 });
    expect(summarizeChecks(follower, request)).toEqual([
      'request-vote-1: yes',
      'request-vote-2: yes',
      'request-vote-2: no',
      'log-compared',
    ]);
  });

  it('all hold for a granted vote, and compare with the voter’s previous term', () => {
    const { exchange, facts } = deliver(nodeWith({ currentTerm: 2 }), requestVote({ term: 5 }));
    const checks = listRpcRuleChecks(exchange, facts);
    expect(checks.map(({ holds }) => holds)).toEqual([true, true, true]);
    expect(rpcCheckPhrase(checks[0]!)).toMatchObject({
      text: 'term-current',
      values: { term: 5, currentTerm: 2 },
    });
  });
});

describe('the rules of AppendEntries', () => {
  it('stop at the first rule when the term is stale', () => {
    expect(summarizeChecks(follower, appendEntries({ term: 3 }))).toEqual([
      'append-entries-1: no',
      'term-stale',
    ]);
  });

  it('stop at the consistency check when the previous entry is missing', () => {
    const request = appendEntries({ term: 4, prevLogIndex: 5, prevLogTerm: 4 });
    expect(summarizeChecks(follower, request)).toEqual([
      'append-entries-1: yes',
      'append-entries-2: no',
      'log-too-short',
    ]);
  });

  it('stop at the consistency check when the previous entry has another term', () => {
    const request = appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 2 });
    expect(summarizeChecks(follower, request)).toEqual([
      'append-entries-1: yes',
      'append-entries-2: no',
      'previous-differs',
    ]);
  });

  it('include rules 3 to 5 when the entries and leaderCommit change something', () => {
    const request = appendEntries({
      term: 4,
      prevLogIndex: 1,
      prevLogTerm: 1,
      entries: entriesFrom(2, 2),
      leaderCommit: 2,
    });
    expect(summarizeChecks(follower, request)).toEqual([
      'append-entries-1: yes',
      'append-entries-2: yes',
      'append-entries-3: yes',
      'append-entries-4: yes',
      'append-entries-5: yes',
      'commits',
    ]);
  });
});

describe('The outcome of a reply', () => {
  it('is predicted before the reply arrives', () => {
    expect(expected(follower, requestVote({ term: 2 }))).toEqual({ says: 'later-term', term: 4 });
    expect(expected(nodeWith(), requestVote())).toEqual({ says: 'vote', term: 1 });
    expect(expected(nodeWith({ currentTerm: 1, votedFor: 'S3' }), requestVote())).toEqual({
      says: 'no-vote',
      term: 1,
    });
    const ahead = appendEntries({ term: 4, prevLogIndex: 5, prevLogTerm: 4 });
    expect(expected(follower, ahead)).toEqual({ says: 'no-match', index: 5 });
    const fits = appendEntries({ term: 4, prevLogIndex: 3, prevLogTerm: 3 });
    expect(expected(follower, fits)).toEqual({ says: 'match', index: 3 });
  });

  it('is “nothing” when the message is lost', () => {
    const { exchange, facts } = deliver(follower, requestVote());
    expect(expectedReplyOutcome({ ...exchange, lost: 'chance' }, facts)).toEqual({
      says: 'nothing',
    });
  });

  it('omits an acknowledgement that tells the leader nothing new', () => {
    const leader = leaderWith({ currentTerm: 3, log }, { match: { S2: 3 } });
    const known = stepNode(
      leader,
      appendReply('S2', { term: 3, success: true }, { prevLogIndex: 3 }),
    );
    expect(reactionsToReply(known.facts)).toEqual([]);
    const refusal = appendReply('S2', { term: 3, success: false }, { prevLogIndex: 3 });
    const refused = stepNode(leaderWith({ currentTerm: 3, log }), refusal);
    expect(reactionsToReply(refused.facts)).toMatchObject([{ kind: 'next-index-lowered' }]);
  });
});

describe('a forwarded command', () => {
  const request = { command: 'GET x' };
  const exchange = {
    ...flight,
    id: 1,
    from: 'S2',
    to: 'S1',
    path: '/request',
    request,
    reply: null,
    phase: 'served',
  } as Exchange;

  it('is stored by a leader, which answers after the commit', () => {
    const { facts } = stepNode(leaderWith(), { kind: 'command', command: 'GET x' });
    expect(findRpcDecision(facts)?.kind).toBe('entry-stored');
    expect(listRpcRuleChecks(exchange, facts)).toMatchObject([{ rule: 'leaders-2', holds: true }]);
    expect(expectedReplyOutcome(exchange, facts)).toEqual({ says: 'not-committed' });
  });

  it('is rejected by a node that is not the leader', () => {
    const { facts } = stepNode(follower, { kind: 'command', command: 'GET x' });
    expect(listRpcRuleChecks(exchange, facts)).toMatchObject([
      { rule: 'client-to-leader', holds: false, leader: 'S2' },
    ]);
  });
});

describe('A call that is lost or refused', () => {
  it('reports the loss or refusal as its deciding fact', () => {
    const ref = {
      exchange: 1,
      from: 'S2',
      to: 'S1',
      path: '/request_vote',
      leg: 'request',
    } as const;
    const lost = { kind: 'message-lost', loss: 'chance', ...ref } as const;
    expect(findRpcDecision([lost])).toBe(lost);
    const refused = { kind: 'call-refused', ...ref } as const;
    expect(findRpcDecision([refused])).toBe(refused);
    expect(findRpcDecision([])).toBeNull();
  });
});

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
