import { describe, expect, it } from 'vitest';
import {
  findFoldEndingAfter,
  foldsOf,
  unfoldedRangesOf,
  type Fold,
  type FoldingState,
} from '../../../../src/app/store/playback/folds.js';
import { PersistentList } from '../../../../src/core/util/persistent-list.js';

const STRETCH: Fold = { newsAt: 100, from: 200, causeAt: 900, to: 1000 };
const quietStretches = PersistentList.of([STRETCH]);

/** A run with one quiet stretch and the user's actions at some times. It has only the fields that folds depend on. */
const stateWith = (runDescription: object | null, actionTimes: number[] = [], skipQuiet = true) =>
  ({
    branch: {
      tip: { activity: { quietStretches, longWaits: PersistentList.empty } },
      actions: actionTimes.map((at) => ({ after: 0, timed: { at } })),
    },
    preferences: { skipQuiet },
    runDescription,
    modeStack: [],
    liveSource: null,
  }) as unknown as FoldingState;

const scenario = (recordedUntil: number, ...stops: number[]) => ({
  outline: { recordedUntil, script: [], stops: stops.map((at) => ({ at })) },
});
const lesson = (...recordedEvents: number[]) => ({
  lesson: { part: 0, parts: [{ run: { branches: recordedEvents.map((events) => ({ events })) } }] },
});

it.each([
  ['a free run', [], stateWith(null)],
  ['a scripted lesson', [[0, Infinity]], stateWith(lesson(0))],
  ['a scripted lesson with an action', [[0, 300]], stateWith(lesson(0), [300])],
  ['a recorded lesson', [], stateWith(lesson(0, 5))],
  ['a scenario without stops', [], stateWith(scenario(0))],
  ['a recorded scenario', [[400, 500]], stateWith(scenario(500, 500))],
  [
    'a partly scripted scenario',
    [
      [100, 200],
      [300, 900],
      [400, 500],
      [800, 900],
    ],
    stateWith(scenario(300, 200, 500, 900)),
  ],
  ['a script that the user has left', [[0, 300]], stateWith(scenario(0, 500), [300])],
])('The parts of %s that are shown in full are %j', (_, ranges, state) => {
  expect(unfoldedRangesOf(state)).toEqual(ranges);
});

describe('The folds of a run', () => {
  it('are its quiet stretches, unless skipping is switched off', () => {
    expect(foldsOf(stateWith(null))).toEqual([STRETCH]);
    expect(foldsOf(stateWith(null, [], false))).toEqual([]);
  });

  it('stay the same list while nothing changes', () => {
    expect(foldsOf(stateWith(null))).toBe(foldsOf(stateWith(null)));
  });

  it('are split by a stop', () => {
    expect(foldsOf(stateWith(scenario(500, 500)))).toEqual([
      { newsAt: 100, from: 200, causeAt: 400, to: 400 },
      { newsAt: 500, from: 501, causeAt: 900, to: 1000 },
    ]);
  });

  it('have no part without a length', () => {
    expect(foldsOf(stateWith(scenario(300, 300)))).toMatchObject([{ from: 301 }]);
  });

  it('are found until the cause of the next news', () => {
    expect([899, 900].map((time) => findFoldEndingAfter([STRETCH], time))).toEqual([
      STRETCH,
      undefined,
    ]);
  });
});
