import { describe, expect, it } from 'vitest';
import { Log } from '../../../src/core/raft/log.js';
import type { AppendEntries } from '../../../src/core/raft/messages.js';
import { createEmptyNode, roleOf } from '../../../src/core/raft/node.js';
import {
  inferStateAfterReplyReceived,
  inferStateAfterReplySent,
  inferStateAfterRequestSent,
} from '../../../src/node/watch/infer-state.js';

const S1 = createEmptyNode('S1', ['S2', 'S3']);
const S2 = createEmptyNode('S2', ['S1', 'S3']);
const X = { term: 1, command: 'SET x = 1' };

const vote = (term: number, candidateId = 'S1', lastLogIndex = 0, lastLogTerm = 0) =>
  ({ path: '/request_vote', body: { term, candidateId, lastLogIndex, lastLogTerm } }) as const;

function append(fields: Partial<AppendEntries> = {}) {
  const heartbeat = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };
  return { path: '/append_entries', body: { ...heartbeat, leaderId: 'S1', ...fields } } as const;
}

const candidate = inferStateAfterRequestSent(S1, 'S2', vote(1), []).node;
const leader = inferStateAfterRequestSent(candidate, 'S2', append({ entries: [X] }), []).node;
const stored = { term: 1, success: true, matchIndex: 1 };

const logAfter = (known: readonly Log[]) => [
  ...inferStateAfterRequestSent(S1, 'S2', vote(2, 'S1', 1, 1), known).node.log,
];

describe('The inferred state of a sender', () => {
  it('starts one election for the requests of one term', () => {
    expect(inferStateAfterRequestSent(S1, 'S2', vote(1), []).facts).toMatchObject([
      { kind: 'election-started', term: 1 },
    ]);
    expect(candidate).toMatchObject({ currentTerm: 1, votedFor: 'S1' });
    expect(inferStateAfterRequestSent(candidate, 'S3', vote(1), []).facts).toEqual([]);
  });

  it('leads only once it sends AppendEntries', () => {
    const reply = { term: 1, voteGranted: true };
    const { node } = inferStateAfterReplyReceived(candidate, {
      peer: 'S2',
      request: vote(1),
      reply,
    });
    expect(roleOf(node)).toBe('candidate');
    expect(inferStateAfterRequestSent(node, 'S2', append(), []).facts).toMatchObject([
      { kind: 'became-leader', votes: 2 },
    ]);
  });

  it('commits only once its leaderCommit says so', () => {
    const request = append({ entries: [X] });
    const { node } = inferStateAfterReplyReceived(leader, { peer: 'S2', request, reply: stored });
    expect(node).toMatchObject({ commitIndex: 0, leadership: { matchIndex: { S2: 1 } } });
    const next = append({ prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 });
    expect(inferStateAfterRequestSent(node, 'S2', next, []).node.commitIndex).toBe(1);
  });

  it('does not step down just because a reply has a later term', () => {
    const reply = { term: 5, success: false, matchIndex: 0 };
    expect(
      inferStateAfterReplyReceived(leader, { peer: 'S2', request: append(), reply }).node,
    ).toBe(leader);
  });

  it('is not changed by stale, reordered messages', () => {
    expect(inferStateAfterRequestSent(leader, 'S3', vote(1), []).node).toBe(leader);
    expect(inferStateAfterRequestSent(leader, 'S3', append(), []).node.log.length).toBe(1);
    const later = inferStateAfterRequestSent(leader, 'S2', vote(2, 'S1', 1, 1), []).node;
    expect(inferStateAfterRequestSent(later, 'S3', append(), []).node).toBe(later);
  });

  it('keeps its commitIndex when an overtaken heartbeat has a lower one', () => {
    const overtaken = append({ prevLogIndex: 1, prevLogTerm: 1 });
    const { node } = inferStateAfterRequestSent(
      leader,
      'S2',
      append({ ...overtaken.body, leaderCommit: 1 }),
      [],
    );
    expect(inferStateAfterRequestSent(node, 'S3', overtaken, []).node.commitIndex).toBe(1);
  });

  it('gets the entries that it refers to from other logs, or else as placeholders', () => {
    expect(logAfter([Log.of([X, X])])).toEqual([X]);
    expect(logAfter([])).toEqual([{ term: 1, command: '?' }]);
  });

  it('replaces a placeholder once it sends the entry', () => {
    const { node } = inferStateAfterRequestSent(S1, 'S2', vote(2, 'S1', 1, 1), []);
    const request = append({ term: 2, entries: [X] });
    expect([...inferStateAfterRequestSent(node, 'S2', request, []).node.log]).toEqual([X]);
  });
});

describe('The inferred state of a receiver', () => {
  it('has the entries that it accepts, and not those that it rejects', () => {
    const request = append({ entries: [X], leaderCommit: 1 });
    const { node } = inferStateAfterReplySent(S2, { peer: 'S1', request, reply: stored }, []);
    expect([[...node.log], node.commitIndex, node.leaderId]).toEqual([[X], 1, 'S1']);
    const reply = { term: 1, success: false, matchIndex: 0 };
    const rejected = inferStateAfterReplySent(S2, { peer: 'S1', request, reply }, []).node;
    expect([rejected.log.length, rejected.currentTerm]).toEqual([0, 1]);
  });

  it('shows a second vote in one term without reporting a violation', () => {
    const reply = { term: 1, voteGranted: true };
    const voted = inferStateAfterReplySent(S2, { peer: 'S1', request: vote(1), reply }, []).node;
    const { node, facts } = inferStateAfterReplySent(
      voted,
      { peer: 'S3', request: vote(1, 'S3'), reply },
      [],
    );
    expect([node.votedFor, facts]).toEqual(['S3', []]);
  });

  it('becomes a candidate even if a reply showed the new term first', () => {
    const reply = { term: 2, voteGranted: false };
    const { node } = inferStateAfterReplySent(
      S1,
      { peer: 'S2', request: vote(1, 'S2'), reply },
      [],
    );
    expect(node.currentTerm).toBe(2);
    expect(roleOf(inferStateAfterRequestSent(node, 'S2', vote(2), []).node)).toBe('candidate');
  });
});
