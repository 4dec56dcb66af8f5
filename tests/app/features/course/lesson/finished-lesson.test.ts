import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../../../../src/app/features/course/lesson/lesson-card.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { openChosenLesson } from '../../../../../src/app/features/course/lesson/open-lesson.js';
import { loadLessonProgress } from '../../../../../src/app/features/course/progress/load-progress.js';
import {
  resetLessonProgress,
  saveCurrentStep,
  saveFreeTextAnswer,
  saveLessonAnswer,
  saveResultSeen,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { documentOf, stubBrowserStorage } from '../../../../compat/stored-samples.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

beforeAll(loadAllLanguages);
beforeEach(() => stubBrowserStorage('{"localStorage":{}}'));
afterEach(() => void vi.useRealTimers());

const question = (id: number) => ({
  id,
  ask: `Question ${id}?`,
  answers: [{ say: 'Yes', right: true }, { say: 'No' }],
});

const lessonOf = (steps: readonly object[], test = false): RunDescription =>
  documentOf(parseScenario({ raftarium: 16, seed: 1, lesson: 'week', steps, test }))
    .runDescription!;

/** Finishes a lesson with the second answer to each question. */
function finished(test: boolean): RunDescription {
  const lesson = lessonOf([0, 1, 2].map(question), test);
  for (const step of [0, 1, 2]) {
    saveCurrentStep(lesson, step);
    saveLessonAnswer(lesson, step, 1);
  }
  saveResultSeen(lesson);
  return lesson;
}

const newPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);

function placeOf(page: Raftarium) {
  const { progress, phase } = activeLessonStep(page.store.getState())!;
  return [progress.step, phase, progress.said[progress.step]];
}

const cardProps = { headline: null, children: null };
const htmlOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));

describe.each([
  ['lesson', false],
  ['test', true],
])('A finished %s', (_, test) => {
  it('reopens at its result, and offers to start over', () => {
    const [page, lesson] = [newPage(), finished(test)];
    saveCurrentStep(lesson, 0);
    openChosenLesson(page, lesson);
    expect(placeOf(page)).toEqual([2, 'complete', 1]);
    for (const text of [enLessonUi.finished, enLessonUi.startOver, enLessonUi.score(0, 3, test)])
      expect(htmlOf(page)).toContain(text);
  });

  it('takes new answers after starting over', () => {
    const [page, lesson] = [newPage(), finished(test)];
    resetLessonProgress(lesson);
    openLessonStep(page, lesson, 0);
    answerLessonQuestion(page, 0);
    expect(loadLessonProgress(lesson)).toMatchObject({ answers: { 0: 0 }, restarts: 1 });
  });
});

it('A finished test leads from its first step to its result', () => {
  const page = newPage();
  openLessonStep(page, finished(true), 0);
  expect(placeOf(page)).toEqual([2, 'complete', 1]);
});

it('A finished test asks only the question that a correction has added', () => {
  finished(true);
  const page = newPage();
  openChosenLesson(page, lessonOf([0, 7, 1, 2].map(question), true));
  expect(placeOf(page)).toEqual([1, 'awaiting-answer', undefined]);
  answerLessonQuestion(page, 0);
  expect(placeOf(page)).toEqual([3, 'complete', 1]);
});

it('A corrected lesson asks its new question, and shows the answers that it has kept', () => {
  finished(false);
  const [page, lesson] = [newPage(), lessonOf([0, 7, 1, 2, 8].map(question))];
  openChosenLesson(page, lesson);
  const seen = () => [
    ...placeOf(page),
    htmlOf(page).includes(enLessonUi.earlierVersion.lessonChanged),
  ];
  expect(seen()).toEqual([1, 'awaiting-answer', undefined, true]);
  openLessonStep(page, lesson, 2);
  expect(seen()).toEqual([2, 'complete', 1, true]);
  openLessonStep(page, lesson, 4);
  expect(seen()).toEqual([4, 'awaiting-answer', undefined, false]);
});

it('A step of a finished lesson shows the saved answer, says why, and lets ← go back', () => {
  const page = newPage();
  openLessonStep(page, finished(false), 1);
  expect(placeOf(page)).toEqual([1, 'complete', 1]);
  for (const text of [enLessonUi.reviewing, enLessonUi.introduction.toResult, enLessonUi.startOver])
    expect(htmlOf(page)).toContain(text);
  page.store.getState().tool!.onStepBack!();
  expect(placeOf(page)).toEqual([0, 'complete', 1]);
});

it('A finished lesson takes no answer to a question that was passed over, even after a correction', () => {
  const lesson = lessonOf([0, 1].map(question));
  saveCurrentStep(lesson, 1);
  saveLessonAnswer(lesson, 1, 0);
  saveResultSeen(lesson);
  for (const edition of [lesson, lessonOf([0, 1, 2].map(question))]) {
    const page = newPage();
    openLessonStep(page, edition, 0);
    expect(placeOf(page)).toEqual([0, 'complete', null]);
    saveLessonAnswer(edition, 0, 0);
    expect(loadLessonProgress(edition).answers[0] ?? null).toBeNull();
  }
});

it('A finished test lets no answer change when a question is added at its end', () => {
  finished(true);
  const longer = lessonOf([0, 1, 2, 3].map(question), true);
  for (const step of [0, 3]) saveLessonAnswer(longer, step, 0);
  expect(loadLessonProgress(longer).answers).toEqual({ 0: 1, 1: 1, 2: 1, 3: 0 });
});

it('A question that is asked again after Back says which answer counts', () => {
  const [page, lesson] = [newPage(), lessonOf([0, 1].map(question))];
  const hasNote = (): boolean => htmlOf(page).includes(enLessonUi.firstAnswer('No'));
  openLessonStep(page, lesson, 0);
  answerLessonQuestion(page, 1);
  expect(hasNote()).toBe(false);
  openLessonStep(page, lesson, 0);
  expect(hasNote()).toBe(true);
  answerLessonQuestion(page, 0);
  expect(hasNote()).toBe(true);
});

it('A presented lesson hides the answers from the lecturer’s rehearsal', () => {
  const page = newPage();
  page.store.setState({ presenting: true });
  openChosenLesson(page, finished(false));
  expect(placeOf(page)).toEqual([0, 'awaiting-answer', undefined]);
  expect(htmlOf(page)).not.toContain(enLessonUi.reviewing);
});

it('An attempt ends with its last answer, and later changes do not extend it', () => {
  vi.useFakeTimers({ now: 1000 });
  const lesson = lessonOf([question(0), { ask: 'Why?', points: ['So.'] }]);
  saveLessonAnswer(lesson, 0, 1);
  saveCurrentStep(lesson, 1);
  vi.setSystemTime(61_000);
  saveFreeTextAnswer(lesson, 1, 'Because.');
  vi.setSystemTime(86_400_000);
  saveResultSeen(lesson);
  saveCurrentStep(lesson, 0);
  saveLessonAnswer(lesson, 0, 0);
  saveFreeTextAnswer(lesson, 1, 'Because of terms.');
  expect(loadLessonProgress(lesson)).toMatchObject({ began: 1000, finishedAt: 61_000 });
});

it('A written answer is shown whole, with its length and the limit', () => {
  const [page, lesson] = [newPage(), lessonOf([{ ask: 'Why?', points: ['So.'] }])];
  saveFreeTextAnswer(lesson, 0, 'x'.repeat(1653));
  openChosenLesson(page, lesson);
  expect(htmlOf(page)).toContain(`>${'x'.repeat(1653)}</textarea>`);
  expect(htmlOf(page)).toContain('1,653 of 2,000 characters');
});

it('Saving leaves every other record as it is, even one that cannot be read', () => {
  const others = {
    week: { step: 1, began: 1, first: { 0: 1 } },
    damaged: { wrote: { 3: 'Mine' } },
  };
  localStorage.setItem('raftarium.lessons', JSON.stringify(others));
  const lesson = lessonOf([0, 1].map(question));
  saveLessonAnswer(lesson, 1, 0);
  expect(loadLessonProgress(lesson).answers).toEqual({ 0: 1, 1: 0 });
  expect(JSON.parse(localStorage.getItem('raftarium.lessons')!)).toMatchObject(others);
});
