import { createElement, Suspense, type ReactElement } from 'react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { listChapters } from '../../../../../src/app/features/course/lesson/chapters.js';
import { LessonCard } from '../../../../../src/app/features/course/lesson/lesson-card.js';
import { LessonListSheet } from '../../../../../src/app/features/course/lesson/lesson-list.js';
import {
  answerLessonQuestion,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { listMissedQuestions } from '../../../../../src/app/features/course/lesson/missed-questions.js';
import { NextLessonButton } from '../../../../../src/app/features/course/lesson/next-lesson-button.js';
import { NextLessonOffer } from '../../../../../src/app/features/course/lesson/next-lesson-offer.js';
import {
  lessonIdOf,
  questionsOf,
} from '../../../../../src/app/features/course/progress/lesson-id.js';
import { loadLessonProgress } from '../../../../../src/app/features/course/progress/load-progress.js';
import {
  saveCurrentStep,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import {
  findNextLesson,
  isRevision,
  loadBuiltInLessons,
  loadCourseTests,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../../src/teaching/scenarios/run-description.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const [introduction, ...course] = await loadBuiltInLessons();

const lastStepOf = ({ lesson }: RunDescription): number => countLessonSteps(lesson!) - 1;
const finish = (lesson: RunDescription): void => saveCurrentStep(lesson, lastStepOf(lesson));
const cardProps = { headline: null, children: null };
const htmlOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));

function openEnd(lesson: RunDescription): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, lesson, lastStepOf(lesson));
  answerLessonQuestion(page, 0);
  return page;
}

/** Renders a part again, once the lessons and then the tests that it waits for have arrived. */
async function loadedHtmlOf(part: ReactElement): Promise<string> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  for (const load of [loadBuiltInLessons, loadCourseTests]) {
    renderInPage(page, createElement(Suspense, null, part));
    await load();
  }
  return renderInPage(page, part);
}

const loadedTextOf = async (part: ReactElement): Promise<string> =>
  (await loadedHtmlOf(part)).replaceAll(/<[^>]*>/g, '').trim();

/** Finishes each lesson that is offered, and returns their numbers. */
function followOffers(): readonly number[] {
  const numbers: number[] = [];
  for (let next = findNextLesson(course); next !== undefined; next = findNextLesson(course)) {
    numbers.push(course.indexOf(next) + 1);
    finish(next);
  }
  return numbers;
}

beforeAll(loadAllLanguages);
beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => void vi.unstubAllGlobals());

it('After the introduction, lessons 7 to 10 are offered, and the earlier ones are revision', () => {
  expect(followOffers()).toEqual([]);
  finish(introduction);
  expect(followOffers()).toEqual([7, 8, 9, 10]);
  expect(course.filter(isRevision).map(lessonIdOf)).toEqual(
    Object.keys(enLessonUi.revision.additions),
  );
});

it('A learner who begins with lesson 1 is offered every lesson of the course', () => {
  saveCurrentStep(course[0]!, 1);
  expect(followOffers()).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
  expect(course.filter(isRevision)).toEqual([]);
});

it('Going forward from the ending leads through lessons 7 to 10, past their goals', async () => {
  const opened = [];
  for (const lesson of [introduction, ...course.slice(6, 9)]) {
    const { store } = openEnd(lesson);
    store.getState().tool!.onAdvance!('step');
    await vi.dynamicImportSettled();
    opened.push(store.getState().runDescription?.lesson?.name);
  }
  expect(opened).toEqual(['five-logs', 'disk', 'own-term', 'figure-2']);
});

it('Your turn is the main button of lesson 7 only without the introduction', () => {
  expect(htmlOf(openEnd(course[6]!))).toContain('class="your-turn primary"');
  finish(introduction);
  expect(htmlOf(openEnd(course[6]!))).toContain('class="your-turn"');
});

it('The ending names the chapter for each missed question, and going there keeps the answers', () => {
  const missed = () =>
    listMissedQuestions(introduction).map(({ number, chapter }) => [number, chapter.number]);
  expect(missed()).toEqual([
    [1, 2],
    [2, 3],
    [3, 6],
    [4, 6],
    [5, 4],
    [6, 7],
  ]);
  const scored = questionsOf(introduction).filter((one) => one.scored);
  for (const [i, { step, answers }] of scored.entries())
    saveLessonAnswer(
      introduction,
      step,
      answers.findIndex(({ right }) => right === (i !== 5)),
    );
  const page = openEnd(introduction);
  expect(missed()).toEqual([[6, 7]]);
  expect(htmlOf(page)).toContain(enLessonUi.ending.toChapter(7, ''));
  const { answers } = loadLessonProgress(introduction);
  openLessonStep(page, introduction, listMissedQuestions(introduction)[0]!.chapter.start);
  expect(loadLessonProgress(introduction)).toMatchObject({ answers, done: true });
});

it('Your turn stays the main button of a lesson that is revision', () => {
  finish(introduction);
  expect(htmlOf(openEnd(course[2]!))).toContain('class="your-turn primary"');
});

it('A lesson says that it is finished before its goal only if it has an ending', () => {
  expect(htmlOf(openEnd(course[4]!))).not.toContain(enLessonUi.finished);
  expect(htmlOf(openEnd(course[5]!))).toContain(enLessonUi.finished);
});

it.each([7, 8, 9, 10])(
  'The ending of lesson %i links a missed question to its chapter',
  (number) => {
    const lesson = course[number - 1]!;
    const questions = questionsOf(lesson);
    for (const [i, { step, answers }] of questions.entries()) {
      const isRight = i < questions.length - 1;
      saveLessonAnswer(
        lesson,
        step,
        answers.findIndex(({ right }) => right === isRight),
      );
    }
    const chapter = listChapters(stepsOfLesson(lesson.lesson!)).at(-1);
    expect(listMissedQuestions(lesson)).toEqual([
      { number: questions.length, ask: questions.at(-1)!.ask, chapter },
    ]);
    const html = htmlOf(openEnd(lesson));
    expect(html).toContain(enLessonUi.ending.missed);
    expect(html).toContain(enLessonUi.ending.points);
  },
);

it('Every lesson begins with a progress bar and its minutes', { tags: 'slow' }, () => {
  for (const lesson of course) {
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    openLessonStep(page, lesson, 0);
    expect(htmlOf(page)).toMatch(/class="chapter-bar".*class="minutes-left">\d+/s);
  }
});

it('Going forward from the end of lesson 7 opens its goal without the introduction', () => {
  const { store } = openEnd(course[6]!);
  store.getState().tool!.onAdvance!('step');
  expect(store.getState().tool).toHaveProperty('requestedGoal');
});

it('The ending has no heading for missed questions if every answer is right', () => {
  expect(htmlOf(openEnd(introduction))).toContain(enLessonUi.ending.missed);
  for (const { step, answers } of questionsOf(introduction))
    saveLessonAnswer(
      introduction,
      step,
      answers.findIndex(({ right }) => right),
    );
  expect(htmlOf(openEnd(introduction))).not.toContain(enLessonUi.ending.missed);
});

it('The home page offers a lesson only between the introduction and the end of the course', async () => {
  const offer = createElement(NextLessonOffer);
  expect(await loadedTextOf(offer)).toBe('');
  finish(introduction);
  expect(await loadedTextOf(offer)).toBe('Continue with lesson 7');
  followOffers();
  expect(await loadedTextOf(offer)).toBe('');
});

it.each([
  ['the introduction', introduction, enLessonUi.introduction.toNext],
  ['lesson 9', course[8]!, 'Next lesson'],
  ['lesson 10', course[9]!, 'Take a test'],
  ['the last optional lesson', course.at(-1)!, 'All lessons'],
  ['a changed introduction', { ...introduction, title: 'Mine' }, 'See the full course'],
  ['a changed lesson 5', { ...course[4]!, title: 'Mine' }, ''],
])('The button after %s says where it leads', async (_, runDescription, label) => {
  expect(
    await loadedTextOf(createElement(NextLessonButton, { runDescription, isPrimary: true })),
  ).toBe(label);
});

it('The list marks six lessons as revision only after the introduction', async () => {
  const list = createElement(LessonListSheet);
  expect(await loadedTextOf(list)).not.toContain('Revision.');
  finish(introduction);
  expect((await loadedTextOf(list)).match(/Revision\. It/g)).toHaveLength(6);
});

it('The list marks lesson 7 as next after the introduction, and a test after lesson 10', async () => {
  const list = createElement(LessonListSheet);
  expect(await loadedHtmlOf(list)).not.toContain('card next');
  finish(introduction);
  expect(await loadedHtmlOf(list)).toContain('card next"><i class="counter">7<');
  followOffers();
  expect((await loadedHtmlOf(list)).split('>Tests</h2>')[1]).toContain('card next');
});
