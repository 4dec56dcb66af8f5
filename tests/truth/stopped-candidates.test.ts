/* Checks what Votes says about a candidate that crashes or freezes, against the servers' states. */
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

it('Votes says that a candidate crashed or is frozen only if that is so', { tags: 'slow' }, () => {
  const failures: string[] = [];
  const seen = new Set<string>();
  const moves = [timeOut('S5'), 15, freeze, ...S1_WINS, crash('S5')];
  const staged = {
    name: 'staged',
    worlds: Array.from(momentsOfMoves(moves, { nodes: 5 }), ({ world }) => world),
  };
  for (const { name, worlds } of [staged, ...randomRuns(SEED * 10_000, runCount(40, 400))]) {
    const crashed = new Set<string>();
    for (const { before, after, moment } of scenesOf(worlds)) {
      if (startsNewCluster(after)) crashed.clear();
      for (const { id, status, node } of before.servers)
        if (status !== 'down' && findServer(after, id)?.status === 'down' && node.candidacy)
          crashed.add(`${id} ${node.candidacy.term}`);
      for (const { term, phrases } of readVotes(moment!))
        for (const { text, values } of phrases) {
          const server = findServer(after, values.candidate);
          const isTrue = {
            'lost-crashed': crashed.has(`${values.candidate} ${term}`),
            'candidate-is-frozen':
              server?.status === 'paused' && server.node.candidacy?.term === term,
          }[text];
          if (isTrue !== undefined) seen.add(text);
          if (isTrue === false) failures.push(`${name}, event ${after.events}: ${text}`);
        }
    }
  }
  expect(failures.slice(0, 5)).toEqual([]);
  expect(seen.size).toBe(2);
});
