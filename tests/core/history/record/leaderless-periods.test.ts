import { describe, expect, it } from 'vitest';
import {
  crash,
  heal,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';

/** The periods after the first election, as the kind and time of their first and last fact. */
const periodsOf = (...moves: Move[]) =>
  playWithLeader(moves)
    .record.leaderless.slice(2)
    .map((period) => [period.start, period.end].map((one) => one && `${one.fact.kind} ${one.at}`));

describe('A period without a leader', () => {
  it('lasts from the start of a run to its first win', () => {
    expect([...playMoves([]).record.leaderless]).toEqual([{ start: null, end: null }]);
    expect([...playWithLeader([]).record.leaderless]).toMatchObject([
      { start: null, end: { at: 20, fact: { kind: 'became-leader' } } },
    ]);
  });

  it('begins when the leader crashes, and ends with the next win', () => {
    expect(periodsOf(crash('S1'), 10)).toEqual([['killed 50', null]]);
    expect(periodsOf(crash('S1'), 10, timeOut('S2'), 30)).toEqual([
      ['killed 50', 'became-leader 80'],
    ]);
  });

  it('begins when the leader is cut off, and ends if it is back in time', () => {
    expect(periodsOf(isolate('S1'), 10, heal)).toEqual([
      [expect.stringMatching(/ 50$/), expect.stringMatching(/ 60$/)],
    ]);
  });

  it('does not begin while a majority still follows the leader', () => {
    expect(periodsOf(crash('S3'), write(1), 30)).toEqual([]);
    expect(periodsOf(timeOut('S3'), 5)).toEqual([]);
  });

  it('does not end when an old leader reaches servers that are in a later term', () => {
    expect(periodsOf(isolate('S1'), timeOut('S2'), 30, crash('S2'), heal).at(-1)).toEqual([
      'killed 80',
      null,
    ]);
  });
});
