import { expect, it } from 'vitest';
import { headlineForMoment } from '../../../src/app/diagrams/headline/headline-content.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { prepareTraceReplay } from '../../../src/external/trace-replay/moment-builder.js';
import { languages } from '../../support/languages.js';
import { judgeTexts, parseTraceTexts } from '../../support/traces.js';
import { CLUSTERS, cutExcerpt } from './excerpts.js';
import { isProven } from './oracle.js';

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
  [/cast Msg/g, /gives its/g],
  [/rejected Msg/g, /rejects/g],
  [/lease is not expired/g, /still has a leader/g],
  [/quorum is not active/g, /steps down/g],
  [/became leader/g, /becomes the leader/g],
])('Every line with %s has a headline', (line, headline) => {
  const shown = CLUSTERS.flatMap((files) => headlinesOf(...files)).join();
  expect(shown.match(headline)).toHaveLength(CLUSTERS.join().match(line)!.length);
});

const vote = (candidate: string, index: number) =>
  `aa [logterm: 2, index: 5000000, vote: 0] cast MsgVote for ${candidate} [logterm: 2, index: ${index}] at term 3`;

it.each([
  ['vote-given', vote('bb', 4e6)],
  ['promise-broken', `${vote('bb', 5e6)}\n...\n${vote('cc', 5e6)}`],
  ['promise-broken', 'aa became leader at term 3\nbb became leader at term 3'],
  [
    'term-forgotten',
    '10:00:00 aa became follower at term 3\n10:00:01 aa became follower at term 4\n10:00:09 newRaft aa [peers: [], term: 1, commit: 0, applied: 0, lastindex: 0, lastterm: 0]',
  ],
])('An excerpt still shows a fault that no gap explains: %s', (kind, text) => {
  expect(judgeTexts(text).findings).toMatchObject([{ divergence: { kind } }]);
});

it.each([
  ['failed to make requestVote RPC: target="{Voter b b:1}"', 'a fails to reach b.'],
  ['failed to contact: server-id=b time=1s', 'a fails to reach b.'],
  [
    'peer {Voter b b:1} has newer term, stopping replication',
    'a learns that b is in a higher term.',
  ],
  ['Election timeout reached, restarting election', 'a’s election timer runs out.'],
  ['entering leader state', 'a becomes the leader in term 6.'],
  ['...\nentering leader state', 'a becomes the leader. Its term is not recorded.'],
  [
    'rejecting vote request since our last term is greater: candidate=b',
    'a rejects b’s request for a vote. b’s log is behind its own.',
  ],
  [
    'rejecting vote request since node is not a voter: from=b',
    'a rejects b’s request for a vote. It does not know b as a voter.',
  ],
])('A line of hashicorp/raft is shown as it is: %s', (line, headline) => {
  const text = `entering candidate state: node="Node at a [Candidate]" term=6\n${line}`;
  expect(headlinesOf(text)).toEqual(['a becomes a candidate in term 6.', headline]);
});

it.each([
  ['closed etcd server', 'aa shuts down.'],
  [
    vote('bb', 5e6).replace('cast MsgVote for', 'rejected MsgVote from'),
    'aa rejects bb’s request for a vote in term 3. The reason is not recorded.',
  ],
])('A line of etcd is shown as it is: %s', (line, headline) => {
  expect(headlinesOf(`aa became follower at term 3\n${line}`).at(-1)).toBe(headline);
});

it('A file with the newest line first is shown in the order of time', () => {
  const lines = [1, 2, 3].map((n) => `10:00:0${n} aa became candidate at term ${n}`);
  expect(headlinesOf(lines.toReversed().join('\n'))).toEqual(headlinesOf(lines.join('\n')));
});

it('A win gets no term from a candidacy that may have timed out since', () => {
  const text = `2024-05-01T10:00:00.000Z [INFO] raft: entering candidate state: node="Node at a [Candidate]" term=6
2024-05-01T10:00:01.500Z [INFO] raft: entering leader state: leader="Node at a [Leader]"`;
  expect(headlinesOf(text).at(-1)).toBe('a becomes the leader. Its term is not recorded.');
});
