/* Checks what Votes says about a candidate that crashes, freezes or sees a later term, against the servers' states. */
import { expect, it } from 'vitest';
import { explainUnwonTerm, unwonTermPhrases } from '../../src/app/diagrams/log/vote-outcomes.js';
import type { Moment } from '../../src/core/history/moment.js';
import { outcomesOfTerm } from '../../src/core/history/record/term-outcomes.js';
import { findServer, startsNewCluster } from '../../src/core/simulation/world.js';
import type { Phrase } from '../../src/i18n/phrases.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import {
  crash,
  isolate,
  playMoves,
  restart,
  timeOut,
  momentsOfMoves,
  type Move,
} from '../support/short-runs.js';
import { randomRuns } from './runs.js';
import { scenesOf } from './scene.js';

/** Returns the label and the sentences of each term without a winner. */
const readVotes = (moment: Moment) =>
  [...moment.votes]
    .filter(({ leader }) => leader === null)
    .map((votes) => {
      const unwon = explainUnwonTerm(votes, outcomesOfTerm(moment, votes.term), moment.world);
      const phrases = unwonTermPhrases(unwon) as readonly Phrase<string, { candidate: string }>[];
      return { term: votes.term, label: unwon.label, phrases };
    });

const wasSplit = (moment: Moment, term: number): boolean =>
  outcomesOfTerm(moment, term).some(({ kind }) => kind === 'split-election');

const freeze: Move = { do: 'freeze', node: 'S5' };
const wipe: Move = { do: 'wipe', node: 'S5' };
const S1_WINS: readonly Move[] = [timeOut('S1'), 50];

it.each<[string, readonly Move[], string]>([
  ['crashes', [crash('S5'), 50], 'over: lost-crashed'],
  ['crashes and restarts', [crash('S5'), ...S1_WINS, restart('S5'), 150], 'over: lost-crashed'],
  ['loses its disk', [wipe, 50], 'over: lost-crashed'],
  ['loses its disk and stands again', [wipe, restart('S5'), timeOut('S5')], 'open: '],
  ['freezes', [freeze, ...S1_WINS], 'open: candidate-is-frozen'],
  [
    'freezes, and crashes after a later win',
    [freeze, ...S1_WINS, crash('S5')],
    'over: lost-crashed',
  ],
])(
  'Votes gives the reason when a candidate with enough votes on their way %s',
  (_, moves, text) => {
    const [first] = readVotes(playMoves([timeOut('S5'), 15, ...moves], { nodes: 5 }));
    expect(`${first?.label}: ${first?.phrases.map((one) => one.text).join()}`).toBe(text);
  },
);

it('Votes gives a reason when a frozen server votes after a split vote has ended', () => {
  const split = [{ do: 'freeze', node: 'S3' }, timeOut('S1'), timeOut('S2'), 50] as const;
  const late = [crash('S1'), timeOut('S2'), { do: 'thaw', node: 'S3' }, 50] as const;
  const [first] = readVotes(playMoves([...split, ...late]));
  expect(first?.phrases.map(({ text }) => text)).toEqual([
    'lost-too-few-votes',
    'lost-too-few-votes',
  ]);
});

const slowOneWay = (from: string, to: string): Move => ({
  do: 'link',
  from,
  to,
  latency: [400, 400],
  loss: null,
});

/** S5's requests take 400 ms, so the others hear nothing of its election. */
const UNHEARD = [...['S1', 'S2', 'S3', 'S4'].map((to) => slowOneWay('S5', to)), timeOut('S5')];
const S1_WINS_TERM_2: readonly Move[] = [timeOut('S1'), timeOut('S1'), 25];
const S5_HEARS_S1_LATE = slowOneWay('S1', 'S5');

it.each<[string, readonly Move[], string]>([
  ['steps down for a later term', [...S1_WINS_TERM_2, crash('S5')], 'lost-later-term'],
  ['crashes after a later win', [S5_HEARS_S1_LATE, ...S1_WINS_TERM_2, crash('S5')], 'lost-crashed'],
  [
    'is cut off after a later win',
    [S5_HEARS_S1_LATE, ...S1_WINS_TERM_2, isolate('S5')],
    'lost-no-majority',
  ],
  [
    'times out after a later win',
    [S5_HEARS_S1_LATE, ...S1_WINS_TERM_2, timeOut('S5')],
    'lost-too-few-votes',
  ],
])('Votes gives the reason when a candidate with slow requests %s', (_, moves, text) => {
  const [first] = readVotes(playMoves([...UNHEARD, ...moves], { nodes: 5 }));
  expect(first?.phrases.find(({ values }) => values.candidate === 'S5')?.text).toBe(text);
});

it('Votes says how each candidacy has ended, and only if that is so', { tags: 'slow' }, () => {
  const failures: string[] = [];
  const seen = new Set<string>();
  const staged = [
    [timeOut('S5'), 15, freeze, ...S1_WINS, crash('S5')],
    [...UNHEARD, ...S1_WINS_TERM_2, crash('S5')],
  ].map((moves) => ({
    name: 'staged',
    worlds: Array.from(momentsOfMoves(moves, { nodes: 5 }), ({ world }) => world),
  }));
  for (const { name, worlds } of [...staged, ...randomRuns(SEED * 10_000, runCount(40, 400))]) {
    const ends = new Map<string, string>();
    const failedWhileRunning = new Set<string>();
    for (const { before, after, moment } of scenesOf(worlds)) {
      if (startsNewCluster(after)) for (const known of [ends, failedWhileRunning]) known.clear();
      for (const { id, status, node } of before.servers) {
        const now = findServer(after, id);
        if (!now || status === 'down' || node.candidacy?.term !== node.currentTerm) continue;
        const key = `${id} ${node.currentTerm}`;
        if (now.status === 'down') ends.set(key, `${ends.get(key) ?? ''} crash`);
        else if (now.node.currentTerm > node.currentTerm && now.node.candidacy === null)
          ends.set(key, `${ends.get(key) ?? ''} yield`);
      }
      for (const { term, label, phrases } of readVotes(moment!)) {
        if (label === 'over' && phrases.length === 0)
          failures.push(`${name}, event ${after.events}: no reason for term ${term}`);
        for (const { text, values } of phrases) {
          const key = `${values.candidate} ${term}`;
          const end = ends.get(key) ?? '';
          // A later crash does not change why an election has failed.
          if (text === 'lost-too-few-votes' && end === '') failedWhileRunning.add(key);
          const server = findServer(after, values.candidate);
          const isTrue = {
            'lost-crashed': end.includes('crash'),
            'lost-later-term': end.includes('yield'),
            // After a split vote, the sentence does not say how the candidacy ended.
            'lost-too-few-votes': failedWhileRunning.has(key) || wasSplit(moment!, term),
            'candidate-is-frozen':
              server?.status === 'paused' && server.node.candidacy?.term === term,
          }[text];
          if (isTrue !== undefined) seen.add(text);
          if (isTrue === false) failures.push(`${name}, event ${after.events}: ${text}`);
        }
      }
    }
  }
  expect(failures.slice(0, 5)).toEqual([]);
  expect(seen.size).toBe(4);
});
