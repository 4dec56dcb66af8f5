// @module-tag slow
import { describe, expect, it } from 'vitest';
import { CASES } from '../../../src/node/check/cases.js';
import { checkNode } from '../../../src/node/check/check-node.js';
import type { ProgramUnderTest } from '../../../src/node/check/program-under-test.js';
import { NO_OP, OTHER_LANGUAGES, type Edit } from './example-node.js';
import { agreeWith, decideCase, programOf } from './example-program.js';
import { simulatedNodes } from './simulated-node.js';

const voteFor = (candidateId: string) => ({
  term: 100,
  candidateId,
  lastLogIndex: 0,
  lastLogTerm: 0,
});

const append = (prevLogIndex: number, count: number) => ({
  term: 200,
  leaderId: 'S2',
  prevLogIndex,
  prevLogTerm: prevLogIndex && 200,
  entries: Array.from({ length: count }, () => ({ term: 200, command: 'SET k1 = 10' })),
  leaderCommit: 0,
});

const RIGHT_ANSWERS = [true, false, true, true, true, false];

async function answersOf(program: ProgramUnderTest) {
  const node = await program.startNode(3, () => undefined);
  return [
    (await node.requestVote(voteFor('S2'))).voteGranted,
    (await node.requestVote(voteFor('S3'))).voteGranted,
    (await node.appendEntries(append(0, 0))).success,
    (await node.appendEntries(append(0, 2))).success,
    (await node.appendEntries(append(2, 0))).success,
    (await node.appendEntries(append(3, 0))).success,
  ];
}

/** The example's timers would interrupt the requests above on a busy machine. Only the last probe needs them. */
const ONE_ELECTION: Edit = [
  'setTimer(startElection, MIN',
  'if (currentTerm > 50 && currentTerm < 3000) clearTimeout(timer); else setTimer(startElection, MIN',
];

const refusing = (condition: string): Edit => [
  'if (!handle || !body)',
  `if (!handle || !body || ${condition})`,
];

describe.concurrent('a node that has understood the probes', () => {
  it('may reject with an HTTP error status, and does not fail for reporting a bad request', async (test) => {
    const { program } = await agreeWith(test, [
      ONE_ELECTION,
      refusing('body.term === 7'),
      ['JSON.stringify(handle(body))', 'withStatus(JSON.stringify(handle(body)))'],
      [
        '  const handle =',
        "  const withStatus = (text) => ((response.statusCode = text.includes('false') ? 409 : 200), text);\n  const handle =",
      ],
    ]);
    expect(await answersOf(program)).toEqual(RIGHT_ANSWERS);
    const node = await program.startNode(3, () => undefined);
    await expect(node.requestVote({ ...voteFor('S2'), term: 7 })).rejects.toMatchObject({
      reason: 'not-understood',
    });
  });

  it('is not judged by heartbeats that leave out its log', async (test) => {
    const { program } = await agreeWith(test, [
      [
        "call(peer, '/append_entries', body)",
        "call(peer, '/heartbeat', { term: currentTerm, leaderId: id })",
      ],
      [
        "['/submit',",
        "['/heartbeat', ({ term }) => handleAppendEntries({ term, prevLogIndex: 0, prevLogTerm: 0, entries: [] })], ['/submit',",
      ],
    ]);
    let heartbeatTerm = 0;
    const node = await program.startNode(3, (call) => {
      const { term } = call.request;
      if (call.path === '/request_vote') call.reply({ term, voteGranted: true });
      else heartbeatTerm = term;
    });
    const hearLeaderAfter = async (term: number): Promise<void> => {
      if (heartbeatTerm <= term) await node.waitForCall(1000).then(() => hearLeaderAfter(term));
    };
    await hearLeaderAfter(0);
    await node.appendEntries(append(0, 2));
    await expect(hearLeaderAfter(200)).rejects.toMatchObject({ reason: 'not-understood' });
  });
});

/** Lets the example send heartbeats in a special form, and run `code` instead of its usual check of the log. */
function withHeartbeats(form: 'route' | 'null', code: string): Edit[] {
  const heartbeat =
    form === 'route' ? "'/heartbeat', body" : "'/append_entries', { ...body, entries: null }";
  return [
    [
      "call(peer, '/append_entries', body)",
      `(body.entries.length ? $& : call(peer, ${heartbeat}))`,
    ],
    [
      "['/submit',",
      "['/heartbeat', (body) => handleAppendEntries({ ...body, entries: null })], $&",
    ],
    [
      '  if (log[prevLogIndex]?.term',
      `if (!entries) { ${code}; return { term, success: true }; } $&`,
    ],
  ];
}

describe.concurrent('a node’s own form of heartbeats', () => {
  const COMMITS = 'commitUpTo(Math.min(leaderCommit, prevLogIndex, lastIndex()))';
  const MATCHES = 'log[prevLogIndex]?.term === prevLogTerm';
  const AS_ETCD: Edit = [
    'leaderCommit: commitIndex',
    'leaderCommit: Math.min(commitIndex, matchIndex[peer])',
  ];
  const BEATS_BESIDE_ENTRIES: Edit = [
    '  const reply = await (body',
    "void call(peer, '/heartbeat', { ...body, entries: [] }); $&",
  ];

  it.for<readonly [string, readonly Edit[]]>([
    ['on a route', withHeartbeats('route', COMMITS)],
    [
      'on a route, beside a no-op',
      [...withHeartbeats('route', COMMITS), NO_OP, BEATS_BESIDE_ENTRIES],
    ],
    ['with null as entries', withHeartbeats('null', COMMITS)],
  ])('fails if it commits without a check %s', async ([, edits], test) => {
    const { program } = await agreeWith(test, edits);
    expect(await decideCase(program, 'gap')).toMatchObject({
      observed: expect.stringContaining('accepted a heartbeat'),
    });
  });

  it.for<readonly [string, readonly Edit[]]>([
    ['commits nothing', withHeartbeats('route', '')],
    [
      'commits only after a match, but always succeeds',
      withHeartbeats('route', `if (${MATCHES}) ${COMMITS}`),
    ],
    ['carries only a confirmed leaderCommit', [...withHeartbeats('route', COMMITS), AS_ETCD]],
  ])('passes if it %s', async ([, edits], test) => {
    const { program } = await agreeWith(test, edits);
    expect(await decideCase(program, 'gap')).toEqual({ verdict: 'passed' });
  });
});

describe.concurrent('the probes', () => {
  it.for(Object.entries(OTHER_LANGUAGES))(
    'detect the message format of %s',
    async ([, edits], test) => {
      const { program, firstTerm } = await agreeWith(test, [ONE_ELECTION, ...edits]);
      expect(firstTerm).toBe(1);
      expect(await answersOf(program)).toEqual(RIGHT_ANSWERS);
    },
  );

  it("use the user's route and sample entry, and add an index to it", async (test) => {
    const { program } = await agreeWith(
      test,
      [ONE_ELECTION, ["['/append_entries'", "['/in'"], refusing('body.entries?.some((e) => !e.k)')],
      { routes: { append: '/in' }, sampleEntry: { k: 'x' } },
    );
    expect(await answersOf(program)).toEqual(RIGHT_ANSWERS);
    expect(program.translator.language.entries.hasIndex).toBe(true);
  });

  it('leave the index out of a sample entry if the node rejects it', async (test) => {
    const edits = [ONE_ELECTION, refusing("body.entries?.some((e) => 'index' in e)")];
    const { program } = await agreeWith(test, edits, { sampleEntry: { k: 'x' } });
    expect(program.translator.language.entries.hasIndex).toBe(false);
  });

  it.for<readonly [string, Edit]>([
    ['/request_vote with status 404', ['routes.get(incoming.url)', 'undefined']],
    ['/append_entries with status 400', refusing('body.entries?.length')],
    ['not the ones after them', ['handle(body)', 'handle({ ...body, entries: [] })']],
  ])('stop with "%s" as the first error', async ([cause, edit], test) => {
    await expect(agreeWith(test, [edit])).rejects.toThrow(new RegExp(`^.*${cause}[^]*no verdict`));
  });

  it('stop at a refusal with a low term if the node’s own requests have other fields', async (test) => {
    const edits: Edit[] = [
      ['candidateId: id,', "candidateId: id, cluster: 'a',"],
      ['handle(body)', 'body.cluster ? handle(body) : { term: 0, voteGranted: false }'],
    ];
    await expect(agreeWith(test, edits)).rejects.toThrow(/^.*a lower term than[^]*no verdict/);
  });

  it.for<readonly [string, Edit]>([
    ['accepts-heartbeat', ['term: currentTerm, success: true', 'term: 0, success: true']],
    ['accepts-heartbeat', ['stepDownIfBehind(term);\n  if (term <', 'if (term !==']],
    ['grants-vote', ['term: currentTerm, voteGranted', 'term: 0, voteGranted']],
  ])('leave a wrong term in a reply to the case %s: %j', async ([name, edit], test) => {
    const { program } = await agreeWith(test, [edit]);
    expect(await decideCase(program, name)).toMatchObject({
      verdict: 'broken',
      observed: expect.stringContaining('replied with an older term'),
    });
  });

  it.for<readonly [string, readonly Edit[]]>([
    ['shows it', []],
    ['omits it', OTHER_LANGUAGES['snake_case without zeros']],
    [
      'omits it, and rejects unknown fields',
      [...OTHER_LANGUAGES['snake_case without zeros'], refusing("'leader_commit' in body")],
    ],
  ])('find the field leaderCommitIndex of a node that %s', async ([, edits], test) => {
    const { program } = await agreeWith(test, [...edits, ['leaderCommit', 'leaderCommitIndex']]);
    expect(await decideCase(program, 'learns-commit')).toEqual({ verdict: 'passed' });
  });

  it('report each unknown route once', async (test) => {
    const program = programOf(test, [
      [
        'const { hostname',
        `await Promise.all(['/sync', '/sync', '/sync?from=2', '/stats'].map((route, n) => call(peers[0], route, { n })));
        const { hostname`,
      ],
    ]);
    await program.startNode(3, () => undefined);
    expect([...program.notes.values()].toSorted()).toEqual([
      expect.stringContaining('POST /stats'),
      expect.stringContaining('POST /sync'),
    ]);
  });

  it('treat a second vote as inconclusive if the node has never sent a candidate’s id', async (test) => {
    const edits: Edit[] = [
      ['    candidateId: id,\n', ''],
      ['votedFor === null ||', 'true ||'],
    ];
    await expect(agreeWith(test, edits)).rejects.toThrow('cannot read the candidate’s id');
  });

  it('treat a rejection as inconclusive if the other servers’ ids cannot be derived', async (test) => {
    const edits: Edit[] = [
      ['Number(RAFT_ID)', "'alpha'"],
      ['&& canVote', "&& canVote && ['beta', 'gamma'].includes(candidateId)"],
    ];
    await expect(agreeWith(test, edits)).rejects.toThrow('may not know its id');
  });

  it('notice a node that keeps its state outside its data folder', async (test) => {
    const edit: Edit = ['join(RAFT_DATA,', 'join(import.meta.dirname,'];
    await expect(agreeWith(test, [edit])).rejects.toThrow('a term from an earlier process');
  });

  it('run before any verdict is reported', async () => {
    const reported: string[] = [];
    const check = checkNode(simulatedNodes(), {
      canSubmit: true,
      isDurable: true,
      concurrency: CASES.length,
      agreeOnLanguage: () => Promise.reject(new Error('not understood')),
      onResult: ({ name }) => reported.push(name),
    });
    await expect(check).rejects.toThrow('not understood');
    expect(reported).toEqual([]);
  });
});
