import { describe, expect, it } from 'vitest';
import {
  foldSpaceTime,
  followedOffset,
} from '../../../src/app/diagrams/space-time/space-time-folding.js';
import {
  createFolding,
  NO_FOLDING,
  timelineFolding,
} from '../../../src/app/diagrams/timeline/folding.js';
import type { Fold } from '../../../src/app/store/playback/folds.js';
import { CLOCK_AXIS } from '../../../src/core/history/run-axis.js';

const fold = (from: number, to = Infinity, causeAt = to): Fold => ({
  newsAt: from - 100,
  from,
  causeAt,
  to,
});
const about = (...numbers: number[]) => numbers.map((number): unknown => expect.closeTo(number));

describe('A folding', () => {
  it('shortens its ranges, and keeps the scale before, between and after them', () => {
    const folding = createFolding([
      { from: 0, to: 100, length: 10 },
      { from: 200, to: 300, length: 20 },
    ]);
    expect([-50, 50, 150, 250, 350].map(folding)).toEqual(about(-50, 5, 60, 120, 180));
  });

  it('changes nothing without folds', () => {
    expect(timelineFolding([], CLOCK_AXIS, 500)).toBe(NO_FOLDING);
    expect(NO_FOLDING(500)).toBeCloseTo(500);
  });
});

describe('The timeline', () => {
  it.each([
    [50, 10],
    [100, 20],
    [600, 30],
    [21_100, 55],
    [1e9, 60],
  ])('gives a fold of %i ms the length %i', (ms, length) => {
    const folding = timelineFolding([fold(200, 200 + ms)], CLOCK_AXIS, Infinity);
    expect([200, 200 + ms, 300 + ms].map(folding)).toEqual(about(200, 200 + length, 300 + length));
  });

  it('folds nothing after the given time', () => {
    expect(timelineFolding([fold(200)], CLOCK_AXIS, 200)).toBe(NO_FOLDING);
    expect(timelineFolding([fold(200)], CLOCK_AXIS, 300)(400)).toBeCloseTo(320);
  });
});

describe('Space-time', () => {
  const periods = [{ from: 50, to: 100, firstEvent: 1, lastEvent: 2 }];
  const foldAt = (now: number, ...folds: Fold[]) =>
    foldSpaceTime({ periods, folds, unfolded: [] }, CLOCK_AXIS, now);

  it('draws active periods in full, waits at a fifth, and a fold as a band', () => {
    const { folding } = foldAt(1000, fold(200, 1000, 900));
    expect([50, 100, 200, 900, 1025, 1035].map(folding)).toEqual(about(10, 60, 80, 104, 129, 139));
  });

  it('keeps the scale of a wait that must be shown in full', () => {
    const { folding } = foldSpaceTime(
      { periods, folds: [], unfolded: [[0, 300]] },
      CLOCK_AXIS,
      500,
    );
    expect([300, 400].map(folding)).toEqual(about(300, 320));
  });

  it('enlarges overlapping elections once, and not where they reach into a wait', () => {
    const elections = [
      [60, 80],
      [70, 150],
    ] as const;
    const { folding } = foldSpaceTime(
      { periods, folds: [], unfolded: [], elections },
      CLOCK_AXIS,
      500,
    );
    expect([60, 100, 150].map(folding)).toEqual(about(20, 120, 130));
  });

  it('has bands only for past folds of at least 100 ms', () => {
    expect(foldAt(600, fold(200, 299), fold(400, 500), fold(800, 900), fold(1100)).bands).toEqual([
      [400, 500],
    ]);
  });

  it('shortens the whole wait before a fold as soon as the news is over', () => {
    expect(foldAt(100, fold(200)).folding(200)).toBeCloseTo(80);
  });

  it.each([
    [329, [], null],
    [330, [[200, 300]], [300, 430]],
    [430, [[200, 400]], [400, 530]],
  ])('at %i ms has the bands %j and the present %j', (now, bands, present) => {
    expect(foldAt(now, fold(200))).toMatchObject({ bands, present });
  });

  it('follows the playhead, except through the present', () => {
    const offsets = [200, 300, 330].map((position) =>
      followedOffset(foldAt(330, fold(200)), position),
    );
    expect(offsets).toEqual(about(80, 234, 234));
    expect(followedOffset(foldAt(200), 200)).toBeCloseTo(80);
  });
});
