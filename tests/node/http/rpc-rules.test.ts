import { describe, expect, it } from 'vitest';
import type { AppendEntries, RequestVote } from '../../../src/core/raft/messages.js';
import type { Entry } from '../../../src/core/raft/node.js';
import { withNode, type NodeClient } from '../../support/real-processes.js';

/** A call to S1 with its reply, and the visible part of its state afterwards. */
interface RpcCase {
  readonly path: '/request_vote' | '/append_entries';
  readonly body: RequestVote | AppendEntries;
  readonly answer: object;
  readonly state?: object;
}

function vote(
  overrides: Partial<RequestVote>,
  [term, voteGranted]: readonly [number, boolean],
  state?: object,
): RpcCase {
  const body = { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0, ...overrides };
  return { path: '/request_vote', body, answer: { term, voteGranted }, ...(state && { state }) };
}

/** The second argument is [prevLogIndex, prevLogTerm], followed by the terms of the entries. */
function append(
  term: number,
  [prevLogIndex, prevLogTerm, ...terms]: readonly [number, number, ...number[]],
  answer: readonly [term: number, success: boolean, matchIndex: number, lastLogIndex?: number],
  overrides: Partial<AppendEntries> & { readonly state?: object } = {},
): RpcCase {
  const { state, ...changes } = overrides;
  const entries = terms.map((entryTerm, i) => entryAt(prevLogIndex + 1 + i, entryTerm));
  const body = { term, leaderId: 'S2', prevLogIndex, prevLogTerm, entries, leaderCommit: 0 };
  const [replyTerm, success, matchIndex, lastLogIndex] = answer;
  return {
    path: '/append_entries',
    body: { ...body, ...changes },
    answer: {
      term: replyTerm,
      success,
      matchIndex,
      ...(lastLogIndex !== undefined && { lastLogIndex }),
    },
    ...(state && { state }),
  };
}

const entryAt = (index: number, term: number): Entry => ({
  term,
  command: `SET x = ${index}.${term}`,
});

/** `log(1, 1, 4)`: a log by its terms, as in the paper. */
const log = (...terms: readonly number[]) => terms.map((term, i) => entryAt(i + 1, term));

/** Gives S1 a log with these terms. */
const seedLog = (...terms: [number, ...number[]]): RpcCase => {
  const last = terms.at(-1) as number;
  return append(last, [0, 0, ...terms], [last, true, terms.length], {
    state: { log: log(...terms) },
  });
};

const cases: Readonly<Record<string, readonly [name: string, ...calls: RpcCase[]][]>> = {
  'RequestVote (Figure 2, §5.2, §5.4.1)': [
    [
      '1: rejects a candidate from an older term, and replies with its own term',
      vote({ term: 5 }, [5, true]),
      vote({ term: 4, candidateId: 'S3' }, [5, false], { currentTerm: 5, votedFor: 'S2' }),
    ],
    [
      '2: votes only for the first candidate in a term',
      vote({}, [1, true], { currentTerm: 1, votedFor: 'S2' }),
      vote({ candidateId: 'S3' }, [1, false], { votedFor: 'S2' }),
    ],
    [
      '2: grants its vote again when the same candidate repeats its request',
      vote({}, [1, true]),
      vote({}, [1, true], { votedFor: 'S2' }),
    ],
    [
      'can vote again in a higher term',
      vote({}, [1, true]),
      vote({ term: 2, candidateId: 'S3' }, [2, true], { currentTerm: 2, votedFor: 'S3' }),
    ],
    [
      '2: rejects a longer log with an older last term',
      seedLog(1, 3),
      vote({ term: 4, lastLogIndex: 9, lastLogTerm: 2 }, [4, false], {
        currentTerm: 4,
        votedFor: null,
      }),
    ],
    [
      '2: rejects a shorter log with the same last term',
      seedLog(1, 1),
      vote({ term: 2, lastLogIndex: 1, lastLogTerm: 1 }, [2, false], { votedFor: null }),
    ],
    [
      '2: votes for a candidate whose log is equally up to date',
      seedLog(1, 1),
      vote({ term: 2, lastLogIndex: 2, lastLogTerm: 1 }, [2, true], { votedFor: 'S2' }),
    ],
    [
      '2: votes for a candidate with a shorter log and a later last term',
      seedLog(1, 1, 1),
      vote({ term: 3, lastLogIndex: 1, lastLogTerm: 2 }, [3, true], { votedFor: 'S2' }),
    ],
    [
      'can still vote for an up-to-date candidate after rejecting another',
      seedLog(1),
      vote({ term: 2, candidateId: 'S2' }, [2, false]),
      vote({ term: 2, candidateId: 'S3', lastLogIndex: 1, lastLogTerm: 1 }, [2, true], {
        votedFor: 'S3',
      }),
    ],
  ],

  'AppendEntries (Figure 2, §5.3)': [
    [
      '1: rejects a leader from an older term, and changes nothing',
      seedLog(2),
      append(1, [1, 2, 1], [2, false, 0], {
        leaderId: 'S3',
        state: { log: log(2), leaderId: 'S2' },
      }),
    ],
    [
      'recognizes the sender of a heartbeat as the leader',
      append(3, [0, 0], [3, true, 0], {
        state: { currentTerm: 3, leaderId: 'S2', votedFor: null },
      }),
    ],
    [
      '2: rejects entries when its log is too short, and replies with its length',
      seedLog(1),
      append(1, [2, 1, 1], [1, false, 0, 1], { state: { log: log(1) } }),
    ],
    [
      '2: rejects entries when the previous entry has another term',
      seedLog(1, 1),
      append(2, [2, 2, 2], [2, false, 0], { state: { log: log(1, 1) } }),
    ],
    [
      '2: rejects a heartbeat when its log is too short',
      append(1, [1, 1], [1, false, 0, 0], { state: { currentTerm: 1, leaderId: 'S2' } }),
    ],
    [
      '3: deletes a conflicting entry and all that follow it',
      seedLog(1, 1, 1, 1),
      append(2, [1, 1, 2], [2, true, 2], { state: { log: log(1, 2) } }),
    ],
    [
      '3: deletes nothing when a late request has fewer entries than its log',
      seedLog(1, 1, 1),
      append(1, [0, 0, 1], [1, true, 1], { state: { log: log(1, 1, 1) } }),
    ],
    [
      '4: appends only the entries that it does not have yet',
      seedLog(1, 1),
      append(1, [1, 1, 1, 1], [1, true, 3], { state: { log: log(1, 1, 1) } }),
      append(1, [1, 1, 1, 1], [1, true, 3], { state: { log: log(1, 1, 1) } }),
    ],
    [
      'stores entries from older terms with their original terms',
      append(4, [0, 0, 1, 1, 3], [4, true, 3], { state: { log: log(1, 1, 3), currentTerm: 4 } }),
    ],
    [
      '5: commits and applies up to leaderCommit',
      seedLog(1, 1),
      append(1, [2, 1], [1, true, 2], {
        leaderCommit: 1,
        state: { commitIndex: 1, lastApplied: 1, machine: { x: '1.1' } },
      }),
    ],
    [
      '5: commits no further than the last entry that the request confirms',
      seedLog(1, 1, 1),
      append(2, [1, 1], [2, true, 1], { leaderCommit: 3, state: { commitIndex: 1 } }),
    ],
    [
      '5: never lowers its commitIndex',
      seedLog(1, 1),
      append(1, [2, 1], [1, true, 2], { leaderCommit: 2 }),
      append(1, [2, 1], [1, true, 2], { leaderCommit: 1, state: { commitIndex: 2 } }),
    ],
    [
      'follows the term’s leader even if it voted for another candidate',
      vote({ term: 2, candidateId: 'S3' }, [2, true]),
      append(2, [0, 0], [2, true, 0], { state: { leaderId: 'S2', votedFor: 'S3' } }),
    ],
  ],
};

/** Makes calls one after the other, and returns the replies and states. */
async function sendInOrder(node: NodeClient, calls: readonly RpcCase[]) {
  const results: { readonly answer: unknown; readonly state: object }[] = [];
  for (const { path, body } of calls) {
    const response = await node.post(path, body);
    results.push({ answer: response.body, state: await node.state() });
  }
  return results;
}

describe.concurrent.each(Object.entries(cases))('%s over HTTP', (_, rows) => {
  it.each(rows)('%s', async (_name, ...calls) => {
    await withNode(async (node) => {
      const results = await sendInOrder(node, calls);
      expect(results.map(({ answer }) => answer)).toEqual(calls.map(({ answer }) => answer));
      expect(results.map(({ state }) => state)).toMatchObject(
        calls.map(({ state }) => ({ role: 'follower', ...state })),
      );
    });
  });
});

describe.concurrent('a client’s request', () => {
  it('gets 503 when the node knows no leader', async () => {
    await withNode(async (node) => {
      const response = await node.post('/request', { command: 'GET x' });
      expect(response).toMatchObject({ status: 503, body: { error: 'no-leader' } });
      expect((await node.state()).log).toEqual([]);
    });
  });

  it('gets 503 when the leader cannot be reached', async () => {
    await withNode(async (node) => {
      await sendInOrder(node, [append(1, [0, 0], [1, true, 0])]);
      const response = await node.post('/request', { command: 'GET x' });
      expect(response).toMatchObject({ status: 503, body: { error: 'unreachable', leader: 'S2' } });
    });
  });

  it('gets 503 with the leader’s name when it has already been forwarded once', async () => {
    await withNode(async (node) => {
      await sendInOrder(node, [append(1, [0, 0], [1, true, 0])]);
      const response = await node.post('/request', { command: 'GET x' }, { 'X-From': 'S3' });
      expect(response).toMatchObject({ status: 503, body: { error: 'not-leader', leader: 'S2' } });
    });
  });
});
