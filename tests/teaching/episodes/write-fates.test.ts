import { findLeader } from '../../../src/core/simulation/world.js';
import { describe, expect, it } from 'vitest';
import { formatSubject } from '../../../src/app/diagrams/headline/headline-content.js';
import { en } from '../../../src/i18n/en/words.js';
import { reportEpisode } from '../../../src/teaching/episodes/episode.js';
import { isAnswerDue, listWriteFates } from '../../../src/teaching/episodes/write-fates.js';
import { choosePlayingSubject } from '../../../src/teaching/headline/playing-subject.js';
import {
  crash,
  isolate,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

function headlineAfter(...moves: Move[]): string {
  const moment = playWithLeader(moves);
  const { title, why } = formatSubject(
    { subject: choosePlayingSubject(reportEpisode(moment), false), moment },
    en,
  );
  return `${title} ${why}`.replaceAll(/\s/g, ' ');
}

/** x = 1 is committed, x = 2 is on every server, and only the crashed S1 has x = 3. */
const INTERRUPTED = [write(1), 30, write(2), 10, isolate('S1'), write(3), crash('S1')];

describe('The headline', () => {
  it('says what became of each write when a new leader takes over', () => {
    expect(headlineAfter(...INTERRUPTED, timeOut('S2'), 30)).toBe(
      'S2 took over, and x = 2 survived. x = 2 is safe on a majority; x = 3 is missing from S2’s log.',
    );
  });

  it('recognises a write in the new leader’s log although its entry has a session', () => {
    const numbered = { ...write(1), client: 'C1', sequence: 1 };
    const moves = [numbered, 10, isolate('S1'), write(2), timeOut('S2'), 30];
    const moment = playWithLeader(moves, { capabilities: ['sessions'] });
    const fates = listWriteFates(moment, findLeader(moment.world)!.node);
    expect(fates.map(({ fate }) => fate)).toEqual(['safe', 'missing']);
  });

  it('names the older writes that a commit has saved and those that it has lost', () => {
    expect(headlineAfter(...INTERRUPTED, timeOut('S2'), 30, write(4), 30)).toBe(
      'S2 has committed x = 4. x = 2 is committed; x = 3 is lost.',
    );
  });

  it('names a write that is lost by the commit of a read', () => {
    const read = { do: 'request', to: 'S2', command: 'GET x' } as const;
    expect(headlineAfter(isolate('S1'), write(1), timeOut('S2'), 30, read, 30)).toBe(
      'GET x found no value. x = 1 is lost.',
    );
  });

  it('tells a lost write while automatic requests are on', () => {
    const stream = { do: 'stream', to: 'leader', every: 100 } as const;
    expect(headlineAfter(isolate('S1'), write(9), timeOut('S2'), 30, stream, 150)).toBe(
      'x = 9 is lost. It conflicts with the entries that S2 has committed.',
    );
  });
});

it('An answer is due until an action finds the write’s leader gone', () => {
  expect(isAnswerDue(playWithLeader([write(1), crash('S1')]))).toBe(true);
  expect(isAnswerDue(playWithLeader([write(1), crash('S1'), 5, timeOut('S2')]))).toBe(false);
  expect(isAnswerDue(playWithLeader([write(1), 30]))).toBe(false);
});
