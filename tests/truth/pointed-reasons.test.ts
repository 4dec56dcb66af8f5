/* Checks that the point of a run is in its headlines, whichever way the user moves through it. */
import { describe, expect, it } from 'vitest';
import { createRaftarium } from '../../src/app/store/store.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { cutOneWay, heal, isolate, timeOut, write, type Move } from '../support/short-runs.js';
import { readHeadlines } from './one-account/views.js';

type View = 'round' | 'message' | 'event' | 'playing';

function headlinesOf(moves: readonly Move[], view: View): string {
  const page = createRaftarium(
    { seed: 1, nodes: 5, settings: { latency: [10, 10] } },
    returningVisitorPreferences,
  );
  for (const move of moves)
    if (typeof move === 'number') page.seekBy(move);
    else page.dispatch(move);
  const { events } = page.playhead().moment.world;
  if (view !== 'playing') page.updatePreferences({ stepSize: view });
  return readHeadlines(page, view === 'playing' ? view : 'stepping', events)
    .map(({ text }) => text)
    .join('\n');
}

const STUCK_WRITE = [timeOut('S1'), 50, isolate('S1', 'S2'), write(1, 'S1')];

describe.each<View>(['round', 'message', 'event', 'playing'])(
  'The headlines (%s)',
  { tags: 'slow' },
  (view) => {
    it('say why a client gets no answer from a leader without a majority', () => {
      expect(headlinesOf([...STUCK_WRITE, 1200], view)).toMatch(
        /(gives up on SET x = 1|stuck at S1)\. S1 cannot reach a majority/,
      );
    });

    it('name both servers that delete the same entry', () => {
      const moves = [...STUCK_WRITE, 50, timeOut('S3'), 50, write(2, 'S3'), 50, heal, 300];
      expect(headlinesOf(moves, view)).toMatch(
        /S1 and S2 had to delete x = 1|S2 deleted x = 1 too|S1 .*replaces x = 1.*\nS2 replaces x = 1/,
      );
    });

    it('say that a candidate cannot hear its voters', () => {
      const cuts = ['S2', 'S3', 'S4'].map((voter) => cutOneWay(voter, 'S1'));
      expect(headlinesOf([...cuts, timeOut('S1'), 150], view)).toMatch(
        /(for S1 in term 1\.|Who will lead\?) S1 cannot hear from a majority/,
      );
    });
  },
);
