/* One small log file of each kind that a release read correctly or wrongly. A new notation must not change its reading. */
import { describe, expect, it } from 'vitest';
import { judge } from '../../src/api/judge.js';
import { shortenServerNames } from '../../src/external/trace-replay/short-server-names.js';
import { looksLikeTrace } from '../../src/external/traces/parse-trace.js';
import { formatUncheckedLines, traceFindingWords } from '../../src/i18n/catalogs/trace-findings.js';
import { fileProblemWords } from '../../src/i18n/catalogs/file-problems.js';
import { judgeTexts, parseTraceTexts } from '../support/traces.js';

const file = (...lines: readonly string[]) => lines.join('\n');
const stepsOf = (text: string) => parseTraceTexts(text).recordings[0]!.steps;
const actsOf = (text: string) => stepsOf(text).map(({ node, logged }) => `${node} ${logged?.act}`);
const wrongLines = (text: string) => judge(text).wrong.map(({ line }) => line);
const at = (seconds: number) => new Date(Date.UTC(2026, 0, 2) + seconds * 1000).toISOString();

const consul = (seconds: number, text: string) =>
  `${at(seconds)} [INFO]  agent.server.raft: ${text}`;
const candidate = (seconds: number, node: string, term: number) =>
  consul(seconds, `entering candidate state: node="Node at ${node} [Candidate]" term=${term}`);
const leader = (seconds: number, node: string) =>
  consul(seconds, `entering leader state: leader="Node at ${node} [Leader]"`);
const follower = (seconds: number, node: string) =>
  consul(seconds, `entering follower state: follower="Node at ${node} [Follower]" leader=a`);
const timeout = (seconds: number) =>
  consul(seconds, 'heartbeat timeout reached, starting election: last-leader=');
const rejects = (seconds: number, node: string) =>
  consul(seconds, `rejecting vote request since we have a leader: from=${node}`);

const slowElection = (values: string) =>
  file(
    candidate(1, 'a', 7),
    consul(3.4, `election won: ${values}`),
    leader(3.4, 'a'),
    candidate(4, 'b', 7),
    leader(4, 'b'),
  );

const [A, B, C] = ['3c9e07d1b5aa4f82', '8d41f6e02c7b9c14', 'c05a72be91d3e607'] as const;
const vote = (seconds: number, peer: string, earlier = '0') =>
  `${at(seconds)} ${A} [logterm: 1, index: 3, vote: ${earlier}] cast MsgVote for ${peer} [logterm: 1, index: 3] at term 4`;
const start = (seconds: number, term: number) =>
  `${at(seconds)} newRaft ${A} [peers: [], term: ${term}, commit: 3, applied: 0, lastindex: 3, lastterm: 1]`;
const receipt = (seconds: number) => `${at(seconds)} ${B} received MsgVoteResp from ${A} at term 4`;

describe('the format of a file', () => {
  const leaders = file(
    '003120 LEAD S0 Won T1, converting to leader',
    '003150 LEAD S1 Won T1, converting to leader',
  );

  it.each([
    '000100 TERM S0 Server 0 became follower at term 0',
    '000100 TERM S0 0 received MsgVoteResp from 2 at term 0',
    '000100 TERM S0 raft: election timeout reached, starting election',
    '[INFO] raft: entering follower state',
  ])('is that of a course despite the line %s', (line) => {
    expect(wrongLines(file(line, leaders))).toEqual([3]);
  });

  it.each([
    '2026/03/02 10:00:01 Server 0 became leader at term 1',
    '1 became leader at term 1',
    'raft: S1 entering leader state',
  ])('is not guessed from %s', (line) => {
    expect(() => judge(line)).toThrow(fileProblemWords.en.unreadable.unidentified);
  });

  it.each([
    `${A} became leader at term 1`,
    'raft2026/03/02 10:00:01 INFO: 1 became leader at term 1',
  ])('is that of etcd for %s, and a print statement beside it is not used', (line) => {
    expect(judge(file(line, 'Server 2 became leader at term 1'))).toMatchObject({
      steps: 1,
      unused: 1,
      wrong: [],
    });
  });

  it('is that of a course even if more lines have only etcd’s wording', () => {
    const prints = '1 received MsgVoteResp from 2 at term 1\n'.repeat(3);
    expect(judge(prints + leaders)).toMatchObject({ unused: 3, wrong: [{ line: 5 }] });
  });

  it('is not recognized in typed logs', () => {
    expect(looksLikeTrace('S1 (leader): 1 1 2\nS2: 1 1')).toBe(false);
  });
});

describe('several servers of hashicorp/raft in one file', () => {
  it('gives a follower’s line to the follower, although it names the leader', () => {
    expect(actsOf(file(leader(1, 'a'), follower(2, 'b')))).toEqual(['a leader', 'b follower']);
  });

  it.each([
    ['a heading', ['Second server:'], 5],
    ['a blank line', [''], 5],
    ['a jump back in time', [], 1],
  ])('finds the authors on both sides of %s', (_, mark, seconds) => {
    const text = file(
      rejects(3, 'b'),
      follower(4, 'a'),
      ...mark,
      timeout(seconds),
      candidate(seconds, 'b', 6),
    );
    expect(actsOf(text).toSorted()).toEqual([
      'a follower',
      'a rejects',
      'b candidate',
      'b times-out',
    ]);
  });

  it('counts the lines without an author if the servers are interleaved, and suggests separate files', () => {
    const text = file(
      candidate(1, 'a', 5),
      '',
      leader(1, 'a'),
      timeout(2),
      '',
      candidate(3, 'b', 6),
      consul(3, 'pipelining replication'),
    );
    const words = traceFindingWords.en;
    expect(
      formatUncheckedLines(parseTraceTexts(text), judgeTexts(text), 'en', ({ line }) => `${line}`),
    ).toEqual([words.unused(2, '4'), words.withoutAuthor(1, '4')]);
  });

  it('does not give a line to the server that it names as another', () => {
    expect(judge(file(candidate(1, 'a', 5), rejects(1, 'a'), timeout(2)))).toMatchObject({
      steps: 1,
      unused: 2,
    });
  });

  it('counts a line that lacks the prefix of the others', () => {
    const text = file(`one | ${candidate(1, 'a', 5)}`, `one | ${leader(1, 'a')}`, leader(2, 'b'));
    expect(judge(text).unused).toBe(1);
  });

  it('uses the logged term of a slow election', () => {
    expect(wrongLines(slowElection('term=7 tally=2'))).toEqual([5]);
  });

  it('lists a leader without a term as not checked', () => {
    expect(judge(slowElection('tally=2'))).toMatchObject({
      wrong: [],
      unchecked: [{ line: 3, what: 'leader' }],
    });
  });
});

it('takes a repeated candidacy for a pre-vote', () => {
  expect(actsOf(file(candidate(1, 'a', 6), candidate(3, 'a', 6)))).toEqual([
    'a pre-candidate',
    'a pre-candidate',
  ]);
});

describe('the order of lines', () => {
  it('is reversed if the newest is first, even within two seconds', () => {
    const lines = [
      consul(7, 'failed to contact quorum of nodes, stepping down'),
      follower(7, 'a'),
      timeout(8),
      candidate(8, 'a', 12),
    ];
    expect(actsOf(file(...lines.toReversed()))).toEqual([
      'a loses-quorum',
      'a follower',
      'a times-out',
      'a candidate',
    ]);
  });

  it('is kept within each server if each begins earlier than the one before', () => {
    const text = file(
      ...['a', 'b', 'c'].flatMap((node, i) => [candidate(9 - i, node, 9 - i), leader(9 - i, node)]),
    );
    expect(stepsOf(text).map(({ place }) => place.line)).toEqual([5, 6, 3, 4, 1, 2]);
  });

  it('comes with the times of journald', () => {
    const lines = [1, 6].map((n) =>
      JSON.stringify({
        __REALTIME_TIMESTAMP: `176700000${n}000000`,
        MESSAGE: `${A} became candidate at term ${n}`,
      }),
    );
    expect(stepsOf(file(...lines)).map((step) => step.at)).toEqual([
      1_767_000_001_000, 1_767_000_006_000,
    ]);
  });
});

describe('an etcd server that logs before it saves', () => {
  it.each([
    ['restart', [vote(1, B), start(5, 2)]],
    ['vote', [vote(1, B), start(5, 4), vote(6, C)]],
    ['vote', [vote(1, B), '...', vote(6, C)]],
    ['restart', [vote(1, B), start(5, 2), vote(6, B), receipt(7)]],
  ])('is not accused of a %s that a stalled disk explains (%#)', (what, lines) => {
    expect(judge(file(...lines))).toMatchObject({ wrong: [], unchecked: [{ what }] });
  });

  it.each([
    ['loses a term in which its vote arrived', [vote(1, B), receipt(2), start(5, 2)]],
    [
      'loses a term in which it led',
      [vote(1, B), `${at(2)} ${A} became leader at term 5`, start(5, 4)],
    ],
    ['loses a term that it had read from disk', [start(1, 3), vote(2, B), start(5, 2)]],
    [
      'loses a term in which its request arrived',
      [`${at(1)} ${B} became candidate at term 4`, vote(2, B), start(5, 2).replace(A, B)],
    ],
    ['votes again after its vote arrived', [vote(1, B), receipt(2), start(5, 4), vote(6, C)]],
    ['votes again while it knows its vote', [vote(1, B), '...', vote(6, C, B)]],
  ])('is accused if it %s', (_, lines) => {
    expect(wrongLines(file(...lines))).toEqual([lines.length]);
  });
});

it('does not number etcd’s members by the last digits of their IDs', () => {
  const { names } = shortenServerNames(parseTraceTexts(file(vote(1, B), vote(2, C))));
  expect([...names.values()]).toEqual(['S1', 'S2', 'S3']);
});
