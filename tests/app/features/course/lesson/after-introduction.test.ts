import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import { LessonCard } from '../../../../../src/app/features/course/lesson/lesson-card.js';
import {
  answerLessonQuestion,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { listMissedQuestions } from '../../../../../src/app/features/course/lesson/missed-questions.js';
import {
  lessonIdOf,
  loadLessonProgress,
  questionsOf,
  saveCurrentStep,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import {
  findNextLesson,
  isRevision,
  loadBuiltInLessons,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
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
