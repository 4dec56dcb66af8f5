import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { findResultLines } from '../../src/formats/find-result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/teaching/scenarios/scenario-document.js';
import { openSampleLink } from './sample-pages.js';
import { documentOf, progressIn, stubBrowserStorage } from './stored-samples.js';

/* Links, results and browser storage of release 7dbfef9b. Every later release must read them in the same way. */

const readSample = (name: string): string =>
  readFileSync(`tests/compat/stored-7dbfef9b/${name}`, 'utf8');

afterEach(() => void vi.unstubAllGlobals());

// Several links end where the arrow keys stopped in that release. They must open there even if stepping changes.
it.each([
  'split-vote-stepped',
  'split-vote-then-a-crash',
  'stepped-to-rest',
  'snapshot-after-a-rest',
  'restart-keeps-the-vote',
  'candidate-repeats-by-hand',
  // This link's edited line is equivalent to the built-in one, so its leader ignores the rejection.
  'late-rejection-with-swapped-sides',
  'split-vote-scenario-continued',
])('opens the link "%s" with its state', { tags: 'slow' }, async (name) => {
  const page = await openSampleLink(readSample('links.json'), name);
  expect(page.store.getState().problems).toEqual([]);
});

const PATH_LESSONS = [
  'majority',
  'leader',
  'write',
  'leader-dies',
  'two-leaders',
  'five-logs',
] as const;

/** Steps are stored counted from 0. The answers map the id of each question to the id of its first answer. */
type ExpectedProgress = Partial<
  Record<
    (typeof PATH_LESSONS)[number],
    { readonly answers: object; readonly [field: string]: unknown }
  >
>;

const FIRST_TWO_LESSONS: ExpectedProgress = {
  majority: { step: 4, steps: 10, done: false, answers: { 0: 0, 1: 1 } },
  leader: { step: 7, steps: 12, done: false, answers: { 0: 0, 1: 1, 2: 0, 3: 0, 4: 1, 5: 0 } },
};

const PROGRESS_BY_SAMPLE: Readonly<Record<string, ExpectedProgress>> = {
  'path-middle.json': {
    ...FIRST_TWO_LESSONS,
    write: { step: 3, steps: 8, done: false, answers: { 0: 0, 1: 1 } },
  },
  'path-optional.json': {
    majority: { step: 6, steps: 10, done: false, answers: { 0: 0, 1: 0 } },
  },
  'path-finished.json': {
    ...FIRST_TWO_LESSONS,
    write: {
      step: 7,
      steps: 8,
      done: true,
      answers: { 0: 0, 1: 1, 2: 0, 3: 1, 4: 0, 5: 0 },
      wrote: { 7: 'Because a majority overlaps <b>每个</b> other.' },
      right: 1,
      questions: 6,
    },
    'leader-dies': { step: 7, done: false, answers: { 0: 0, 1: 1, 2: 0, 3: 1, 4: 0 } },
    'two-leaders': { step: 7, steps: 12, done: false, answers: { 0: 0, 1: 1, 2: 0, 3: 0, 4: 1 } },
    'five-logs': {
      step: 6,
      steps: 13,
      done: false,
      answers: { 6: 1, 7: 0, 8: 1, 11: 0, 12: 1, 13: 0 },
    },
  },
};

// That release saved the short path's progress in the lessons themselves. They must keep it even if the path changes.
describe.each(Object.entries(PROGRESS_BY_SAMPLE))('the student in %s', (sample, progress) => {
  it.each(PATH_LESSONS)('keeps the place and the answers in the lesson "%s"', async (name) => {
    stubBrowserStorage(readSample(sample));
    const read = parseScenario((await LESSON_LOADERS[name]()).default);
    const steps = countLessonSteps(documentOf(read).runDescription!.lesson!);
    const actual = { ...progressIn(read), steps };
    const expected = progress[name] ?? { step: 0, done: false, answers: {} };
    expect(actual).toMatchObject(expected);
    expect(actual).toHaveProperty('answers', expected.answers);
  });
});

it('gives the results of lessons that were begun on the short path their marks', () => {
  const results = findResultLines(readSample('results.txt')).map(({ result }) => result!);
  expect(
    results.map((result) => [
      result.studentName,
      result.about,
      result.version,
      scoreLessonResult(result),
    ]),
  ).toEqual([
    ['Ada Lovelace', 'write', undefined, { right: 1, questions: 6 }],
    ['张伟', 'two-leaders', '2', { right: 1, questions: 7 }],
  ]);
});
