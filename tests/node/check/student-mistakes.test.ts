// @module-tag slow
import { describe, expect, it, type TestContext } from 'vitest';
import type { Edit } from './example-node.js';
import { agreeWith, decideCase } from './example-program.js';
import { decideVirtually } from './mutants/check-program.js';
import { PASSED, saying } from './verdict-matchers.js';

async function decide(test: TestContext, name: string, edits: readonly Edit[]) {
  const { program } = await agreeWith(test, edits, { routes: { submit: '/submit' } });
  return decideCase(program, name);
}

const confirms = (value: string): Edit => ['success: true }', `success: true, upTo: ${value} }`];
const TRUSTS_REPLY: Edit = ['peer], prevLogIndex + body.entries.length)', 'peer], reply.upTo)'];
const STAYS_IN_LOG: Edit = ['nextIndex[peer] - 1', 'Math.min(lastIndex(), nextIndex[peer] - 1)'];

describe.concurrent('a follower’s extra fields', () => {
  it.for<readonly [string, readonly Edit[]]>([
    ['its length', [confirms('lastIndex()'), TRUSTS_REPLY, STAYS_IN_LOG]],
    [
      'its next index',
      [confirms('log.length'), [TRUSTS_REPLY[0], 'peer], reply.upTo - 1)'], STAYS_IN_LOG],
    ],
    [
      'the length in its vote',
      [
        ['voteGranted };', 'voteGranted, upTo: lastIndex() };'],
        ['let timer;', 'let timer; const lengths = {};'],
        [
          '    if (!reply?.voteGranted',
          '    lengths[peer] = reply?.upTo;\n    if (!reply?.voteGranted',
        ],
        ['peer], prevLogIndex + body', 'peer], lengths[peer] ?? 0, prevLogIndex + body'],
        STAYS_IN_LOG,
      ],
    ],
  ])('fail if the leader takes %s for matchIndex', async ([, edits], test) => {
    expect(await decide(test, 'longer-follower', edits)).toMatchObject(
      saying('committed an entry that no follower has'),
    );
  });

  it.for<readonly [string, readonly Edit[]]>([
    ['uses what the request confirmed', [confirms('prevLogIndex + entries.length'), TRUSTS_REPLY]],
    ['ignores the follower’s length', [confirms('lastIndex()')]],
  ])('pass if the leader %s', async ([, edits], test) => {
    expect(await decide(test, 'longer-follower', edits)).toEqual(PASSED);
  });
});

const KEEPS_INDEXES: readonly Edit[] = [
  ['  nextIndex = Object', '  nextIndex ??= Object'],
  ['  matchIndex = Object', '  matchIndex ??= Object'],
];
/** An exception ends only its own task, as it would end only one thread. */
const SURVIVES_ERRORS: readonly Edit[] = [
  ['async function replicateTo(peer) {', '$& try {'],
  ['}\n\n/** Counts replicas', '} catch {} $&'],
];

describe.concurrent('raftarium check', () => {
  it.for<readonly [string, string, readonly Edit[], string]>([
    [
      'a follower that skips an equal entry',
      'equal-commands',
      [
        [
          'firstNew)) log.push',
          'firstNew)) if (!log.some((e) => e.term === term && e.command === command)) log.push',
        ],
      ],
      'two entries with the same term and command',
    ],
    [
      'a leader that stops at an older entry',
      'commits-older-entries',
      [
        [
          'let index = lastIndex(); index > commitIndex && log[index].term === currentTerm; index--',
          'let index = commitIndex + 1; log[index]?.term === currentTerm; index++',
        ],
      ],
      'follows uncommitted entries from an older term',
    ],
    [
      'a leader that keeps its indexes',
      'next-index-reset',
      [...KEEPS_INDEXES, ...SURVIVES_ERRORS],
      'shorter log than before, and then sent no AppendEntries',
    ],
    [
      'a leader that keeps the index of one follower',
      'next-index-reset',
      [
        ['[peer, lastIndex() + 1]', '[peer, Math.max(matchIndex?.[peer] ?? 0, lastIndex()) + 1]'],
        ...SURVIVES_ERRORS,
      ],
      'sent nothing to S2',
    ],
    [
      'a silent leader in any case',
      'match-index-reset',
      [...KEEPS_INDEXES, ...SURVIVES_ERRORS],
      'votes from a majority, and then sent nothing',
    ],
  ])('names the mistake of %s', async ([, name, edits, observed]) => {
    expect(await decideVirtually(name, edits)).toMatchObject(saying(observed));
  });

  it('shows the node’s own RequestVote when it says that the node voted for itself', async () => {
    const forgets: Edit = [
      "  role = 'follower';\n  resetElectionTimer();",
      "  role = 'follower'; votedFor = null; resetElectionTimer();",
    ];
    expect(await decideVirtually('yields', [forgets])).toMatchObject({
      ...saying('both itself and S5'),
      exchanges: [{ from: 'S1', path: '/request_vote' }, { from: 'S2' }, { from: 'S5' }],
    });
  });

  it('blames slow replies on the node, and not on the machine', async () => {
    const slow: Edit = [
      '  if (!handle || !body)',
      '  await new Promise((done) => setTimeout(done, 320));\n  if (!handle || !body)',
    ];
    expect(await decideVirtually('vote-resets-timer', [slow])).toMatchObject({
      reason: expect.stringMatching(/replies arrived too late.*\nIts slowest reply took \d+ ms/),
    });
  });

  it('starts the program with another id at the same address', async (test) => {
    const { program } = await agreeWith(test, []);
    const ids: unknown[] = [];
    const node = await program.startNode(3, ({ request }) =>
      ids.push(program.translator.bodyOf(request)['candidateId']),
    );
    await node.restartWithOtherId!();
    while (!ids.includes(1)) await node.waitForCall(1000);
    expect(ids.at(-1)).toBe(1);
  });

  it('gives no verdict on the seed of a program that ignores its id', async (test) => {
    const { program } = await agreeWith(test, [['Number(RAFT_ID)', '0']]);
    const node = await program.startNode(3, () => {});
    await node.restartWithOtherId!();
    await expect(node.waitForCall(20_000)).rejects.toThrow('did not run with another id');
  });
});
