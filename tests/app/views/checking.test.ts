import { expect, it } from 'vitest';
import { toLink } from '../../../src/formats/link.js';
import { solutionOf, type Result } from '../../../src/formats/lesson-result.js';
import { documentOf, openDocument } from '../../../src/app/store/run-document.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import {
  latestIn,
  otherTasksIn,
  toldIn,
  twinOf,
  type Checked,
} from '../../../src/app/features/lesson/checking.js';
import { ownChallenge } from '../../support/own-challenge.js';
import { preferences } from '../../support/preferences.js';

const result: Result = {
  about: 'Who is next?',
  who: 'Ann Lee',
  word: 'cs101',
  first: [1, null],
  right: [1, 0],
  minutes: 3,
  run: null,
};
const checked = (changes: Partial<Result>, task: string | null = null): Checked => ({
  line: JSON.stringify(changes),
  at: 1,
  who: null,
  result: { ...result, ...changes },
  solution: task === null ? null : { steps: 1, task },
});

it('Only the latest attempt of each student counts, ignoring case and spacing in names', () => {
  const all = [{ at: 20 }, { who: 'ann  lee ', at: 10 }, {}, { who: 'Bo' }, { word: 'cs102' }];
  const latest = latestIn(all.map((one) => checked(one)));
  expect(
    latest.map(({ result: { who, word, at }, attempts }) => [who, word, at, attempts]),
  ).toEqual([
    ['Ann Lee', 'cs101', 20, 3],
    ['Bo', 'cs101', undefined, 1],
    ['Ann Lee', 'cs102', undefined, 1],
  ]);
  expect(latest[0]?.earliest.at ?? 0).toBeLessThan(20);
});

it('Results for different versions of a lesson are kept apart', () => {
  expect(latestIn([checked({ version: '1' }), checked({ version: '2' })])).toHaveLength(2);
});

it('Answers use the texts in the result line, and fall back to numbers when it has none', () => {
  const words = { question: (n: number) => `Question ${n}`, answer: (n: number) => `Answer ${n}` };
  const tell = (changes: Partial<Result>) =>
    toldIn({ ...result, ...changes }, undefined, String, words).map(({ ask, said, isRight }) => [
      ask,
      said,
      isRight,
    ]);
  const told = [
    ['Who leads?', 'S1'],
    ['And now?', ''],
  ] as const;
  expect(tell({ told })).toEqual([
    ['Who leads?', 'S1', true],
    ['And now?', null, false],
  ]);
  expect(tell({})).toEqual([
    ['Question 1', 'Answer 2', true],
    ['Question 2', null, false],
  ]);
});

it('A run is flagged when its task differs from the original or from the most common one', () => {
  const all = [checked({ at: 1 }, 'a'), checked({ at: 2 }, 'b'), checked({ at: 3 }, 'a')];
  const [a, b, c] = all.map(({ line }) => line);
  expect([...otherTasksIn(all, null)]).toEqual([[b, 'otherTask']]);
  // In a tie, the order of the lines decides nothing.
  expect([...otherTasksIn(all.slice(0, 2), null).keys()]).toEqual([a, b]);
  expect([...otherTasksIn(all, { about: result.about, task: 'b' })]).toEqual([
    [a, 'notYours'],
    [c, 'notYours'],
  ]);
});

/** A student who waits before acting, and then lets the run play on. Both times are in ms. */
async function solvedBy(who: string, waits: number, plays: number): Promise<Checked> {
  const raftarium = createRaftarium({ seed: 1 }, preferences);
  openDocument(raftarium, ownChallenge());
  raftarium.moveBy(waits);
  raftarium.dispatch({ do: 'time-out', node: 'S2' });
  raftarium.moveBy(plays);
  const line = checked({ who, about: 'A new leader', run: await toLink(documentOf(raftarium)) });
  return { ...line, solution: await solutionOf(line.result) };
}

it('Students with the same actions are flagged wherever they paused, unless they acted at the opening moment', async () => {
  const all = await Promise.all([
    solvedBy('Ann', 7, 100),
    solvedBy('Bo', 7, 300),
    solvedBy('Cy', 8, 100),
    solvedBy('cy', 8, 100),
    solvedBy('Di', 0, 100),
    solvedBy('Ed', 0, 300),
    solvedBy('Flo', 0, 300),
  ]);
  expect(all.map((one) => twinOf(one, all))).toEqual(['Bo', 'Ann', null, null, null, 'Flo', 'Ed']);
});
