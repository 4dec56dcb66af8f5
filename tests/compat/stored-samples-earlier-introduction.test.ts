import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { openLessonStep } from '../../src/app/features/course/lesson/lesson-runner.js';
import { LessonCard } from '../../src/app/features/course/lesson/lesson-card.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { findEarlierIntroduction } from '../../src/app/features/course/progress/load-progress.js';
import { questionsOf } from '../../src/app/features/course/progress/lesson-id.js';
import {
  saveCurrentStep,
  saveLessonAnswer,
} from '../../src/app/features/course/progress/progress-storage.js';
import { loadLessonFile } from '../../src/app/features/course/progress/syllabus.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderInPage } from '../support/render-in-page.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { openSampleLink } from './sample-pages.js';
import { documentOf, marksOfResultsIn, progressIn, stubBrowserStorage } from './stored-samples.js';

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
    'two-leaders': { step: 7, steps: 8, done: false, answers: { 0: 0, 1: 1, 2: 0, 3: 0, 4: 1 } },
    // Every question that this student answered there has been replaced.
    'five-logs': { step: 0, done: false, answers: {} },
  },
};

// That release saved its introduction's progress in the lessons themselves, which must keep it.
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

const goToStep = (page: Raftarium, step: number): void =>
  openLessonStep(page, page.store.getState().runDescription!, step);

async function firstScreenText(act?: (page: Raftarium) => unknown): Promise<string> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  await openLessonByName(page, '30-minutes');
  await act?.(page);
  const props = { headline: null, children: null };
  const html = renderInPage(page, createElement(LessonCard, props));
  return html.replaceAll(/<[^>]*>/g, '');
}

describe('The new introduction', () => {
  beforeAll(loadAllLanguages);

  it.each([
    ['path-middle.json', 'lessons 2, 3 and 4. The earlier introduction continues in lesson 4.'],
    ['path-optional.json', 'lesson 2. The earlier introduction continues in lesson 3.'],
    [
      'path-finished.json',
      'lessons 2, 3, 4, 5 and 6. You have reached the step at which the earlier introduction ended.',
    ],
  ])('tells the student in %s where their answers are', async (sample, text) => {
    stubBrowserStorage(readSample(sample));
    expect(await firstScreenText()).toContain(`Your earlier answers are kept in ${text}`);
  });

  it.each([
    [{}, undefined],
    [{ answers: { 0: null }, wrote: { 7: ' ' } }, undefined],
    [{ answers: { 0: 0 } }, ['write']],
    [{ wrote: { 7: 'Because.' } }, ['write']],
  ])('names a visited lesson only if it has an answer: %j', (fields, answered) => {
    const write = { step: 7, began: 1, done: true, answers: {}, ...fields };
    const localStorage = { 'raftarium.lessons': JSON.stringify({ write }) };
    stubBrowserStorage(JSON.stringify({ localStorage }));
    expect(findEarlierIntroduction()?.answered).toEqual(answered);
  });

  it.each([
    [{ step: 5 }, 'write'],
    [{ step: 6 }, 'majority'],
    [{ step: 0, reached: 6 }, 'majority'],
    [{ step: 0, done: true }, 'majority'],
  ])('continues in a begun lesson only until its excerpt is over: %j', (fields, next) => {
    const write = { began: 1, done: false, answers: { 0: 0 }, ...fields };
    const localStorage = { 'raftarium.lessons': JSON.stringify({ write }) };
    stubBrowserStorage(JSON.stringify({ localStorage }));
    expect(findEarlierIntroduction()?.next).toBe(next);
  });

  it('does not continue in a lesson whose later version is finished', () => {
    const begun = { step: 1, began: 1, done: false, answers: { 0: 0 } };
    const progress = { 'two-leaders@2': begun, 'two-leaders@3': { ...begun, done: true } };
    const localStorage = { 'raftarium.lessons': JSON.stringify(progress) };
    stubBrowserStorage(JSON.stringify({ localStorage }));
    expect(findEarlierIntroduction()?.next).toBe('majority');
  });

  it.each<[string, (page: Raftarium) => unknown]>([
    ['after its first step', (page) => goToStep(page, 1)],
    ['in front of an audience', (page) => page.setPresenting(true)],
    ['in another lesson', (page) => openLessonByName(page, 'one-two')],
  ])('does not mention earlier answers %s', async (_, act) => {
    stubBrowserStorage(readSample('path-middle.json'));
    expect(await firstScreenText(act)).not.toContain('This introduction is new');
  });

  it('mentions no earlier introduction to a student who takes the same lessons today', async () => {
    stubBrowserStorage('{ "localStorage": {} }');
    for (const name of PATH_LESSONS) {
      const lesson = await loadLessonFile(LESSON_LOADERS[name]);
      saveCurrentStep(lesson, 7);
      saveLessonAnswer(lesson, questionsOf(lesson)[0]!.step, 0);
      expect(findEarlierIntroduction()).toBeNull();
    }
    expect(await firstScreenText()).not.toContain('This introduction is new');
  });
});

it('gives the results of lessons that were begun on the earlier introduction their marks', () => {
  expect(marksOfResultsIn(readSample('results.txt'))).toEqual([
    ['Ada Lovelace', 'write', undefined, { right: 1, questions: 6 }],
    ['张伟', 'two-leaders', '2', { right: 1, questions: 7 }],
  ]);
});
