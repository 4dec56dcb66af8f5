import { expect, it } from 'vitest';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { languages } from '../../support/languages.js';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';
import { factPattern } from '../../support/words.js';
import { CLUSTERS, cutExcerpt } from './excerpts.js';
import { isProven, loggedText } from './oracle.js';

function headlinesOf(...files: readonly string[]): readonly string[] {
  return parseTraceTexts(...files).recordings.flatMap((recording) => {
    const replay = runGeneratorToEnd(prepareTraceReplay(recording));
    const headlines: string[] = [];
    for (let moment = replay.after(replay.first); moment; moment = replay.after(moment)) {
      const { title, why = '' } = headlineForMoment(moment, languages.en);
      headlines.push(`${title} ${why}`.trim());
    }
    return headlines;
  });
}

it.each(Array.from({ length: 200 }, (_, seed) => seed))(
  'Excerpt %i of a real etcd is not accused, and the complete logs prove its headlines',
  { tags: 'slow' },
  (seed) => {
    const { files, complete } = cutExcerpt(seed);
    expect(judgeTexts(...files)).toMatchObject({ findings: [], violations: [] });
    expect(headlinesOf(...files).filter((text) => !isProven(text, complete))).toEqual([]);
  },
);

it.each([
  [/cast Msg/g, 'logged-grants'],
  [/rejected Msg/g, 'logged-rejects'],
  [/lease is not expired/g, 'logged-has-leader'],
  [/quorum is not active/g, 'logged-loses-quorum'],
  [/became leader/g, 'logged-leader'],
] as const)('Every line with %s has a headline', (line, key) => {
  const pattern = factPattern(key);
  const shown = CLUSTERS.flatMap((files) => headlinesOf(...files));
  expect(shown.filter((text) => pattern.test(text))).toHaveLength(
    CLUSTERS.join().match(line)!.length,
  );
});

/** A member ID that is long enough to show that etcd wrote a line. */
const A = 'aaaaaaaa';

const vote = (candidate: string, index: number) =>
  `${A} [logterm: 2, index: 5000000, vote: 0] cast MsgVote for ${candidate} [logterm: 2, index: ${index}] at term 3`;

it.each([
  ['vote-given', vote('bb', 4e6)],
  ['promise-broken', `${vote('bb', 5e6)}\n${vote('cc', 5e6)}`],
  ['promise-broken', `${A} became leader at term 3\nbbbbbbbb became leader at term 3`],
  [
    'term-forgotten',
    `10:00:00 ${A} became candidate at term 4\n10:00:01 ${A} became leader at term 4\n10:00:09 newRaft ${A} [peers: [], term: 1, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`,
  ],
])('An excerpt still shows a fault that no gap explains: %s', (kind, text) => {
  expect(judgeTexts(text).findings).toMatchObject([{ divergence: { kind } }]);
});

const A_AND_B = { node: 'a', peer: 'b' };

it.each([
  ['failed to make requestVote RPC: target="{Voter b b:1}"', loggedText(['cannot-reach'], A_AND_B)],
  ['failed to contact: server-id=b time=1s', loggedText(['cannot-reach'], A_AND_B)],
  [
    'peer {Voter b b:1} has newer term, stopping replication',
    loggedText(['finds-newer-term'], A_AND_B),
  ],
  ['Election timeout reached, restarting election', loggedText(['times-out'], A_AND_B)],
  ['entering leader state', loggedText(['leader'], { node: 'a', term: 6 })],
  ['...\nentering leader state', loggedText(['leader', 'no-term'], { node: 'a' })],
  [
    'rejecting vote request since our last term is greater: candidate=b',
    loggedText(['rejects', 'log-behind'], A_AND_B),
  ],
  [
    'rejecting vote request since node is not a voter: from=b',
    loggedText(['rejects', 'not-voter'], A_AND_B),
  ],
])('A line of hashicorp/raft is shown as it is: %s', (line, headline) => {
  const text = `entering candidate state: node="Node at a [Candidate]" term=6\n${line}`;
  expect(headlinesOf(text)).toEqual([loggedText(['candidate'], { node: 'a', term: 6 }), headline]);
});

it.each([
  ['closed etcd server', loggedText(['stops'], { node: A })],
  [
    vote('bb', 5e6).replace('cast MsgVote for', 'rejected MsgVote from'),
    loggedText(['rejects', 'no-reason'], { node: A, peer: 'bb', term: 3 }),
  ],
])('A line of etcd is shown as it is: %s', (line, headline) => {
  expect(headlinesOf(`${A} became follower at term 3\n${line}`).at(-1)).toBe(headline);
});

it('A file with the newest line first is shown in the order of time', () => {
  const lines = [1, 2, 3].map((n) => `10:00:0${n} ${A} became candidate at term ${n}`);
  expect(headlinesOf(lines.toReversed().join('\n'))).toEqual(headlinesOf(lines.join('\n')));
});

it('A win gets no term from a candidacy that may have timed out since', () => {
  const text = `2024-05-01T10:00:00.000Z [INFO] raft: entering candidate state: node="Node at a [Candidate]" term=6
2024-05-01T10:00:02.500Z [INFO] raft: entering leader state: leader="Node at a [Leader]"`;
  expect(headlinesOf(text).at(-1)).toBe(loggedText(['leader', 'no-term'], { node: 'a' }));
});
