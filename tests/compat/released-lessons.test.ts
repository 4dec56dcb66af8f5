import { readFileSync } from 'node:fs';
import { createElement } from 'react';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../src/app/features/course/lesson/lesson-card.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { questionsOf } from '../../src/app/features/course/progress/lesson-id.js';
import {
  loadLessonProgress,
  progressKeyOf,
} from '../../src/app/features/course/progress/load-progress.js';
import {
  loadCourseLessons,
  loadCourseTests,
} from '../../src/app/features/course/progress/syllabus.js';
import { describeAnswers } from '../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { textDraftKey } from '../../src/app/store/state/drafts.js';
import { createRaftarium } from '../../src/app/store/store.js';
import { findResultLines } from '../support/result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { textInFirstLanguage } from '../../src/teaching/scenarios/localized-text.js';
import { MemoryStorage } from '../support/memory-storage.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { renderInPage } from '../support/render-in-page.js';

const RELEASED = readFileSync('tests/compat/released-lessons.txt', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => {
    const [name = '', key = '', steps, questions = ''] = line.split(' | ');
    return {
      name,
      key,
      version: key.split('@')[1],
      steps: Number(steps),
      questions: questions.split(' ').map((one) => {
        const [id = 0, step = 0, correct = 0] = one.split(/[@=]/).map(Number);
        return { id, step, correct };
      }),
    };
  });

type Released = (typeof RELEASED)[number];

/** The first version of this lesson asks the same questions as its second version. */
const SAME_QUESTIONS = new Set(['one-two']);

/** The questions that kept their meaning in the lessons that changed. In the other lessons, none did. */
const KEPT_IDS: Readonly<Record<string, readonly number[]>> = {
  leader: [0, 1, 2, 3, 4, 5, 6, 8, 9],
  'leader-dies': [0, 1, 3, 4, 5],
  'two-leaders': [0, 1, 2, 3, 4],
  'five-logs': [4, 10],
  disk: [1, 2, 4],
  'own-term': [0, 1, 2],
  'figure-2': [1, 3, 5, 7],
};

/** Stores what a release saved for a learner who answered every question up to a step correctly. */
function storeProgress({ name, key, steps, questions }: Released, step: number): void {
  const answered = questions.filter((one) => one.step <= step);
  const answersBy = (field: 'id' | 'step') =>
    Object.fromEntries(answered.map((one) => [one[field], one.correct]));
  const done = step === steps - 1;
  const ending = done && !name.startsWith('test-') && { compared: { [step]: true } };
  // The first release saved progress under the title, and answers by their step.
  const progress = key.startsWith(name)
    ? { step, reached: step, began: 1, done, answers: answersBy('id'), ...ending, sawResult: done }
    : { step, began: 1, first: { ...(done && { [step]: 0 }), ...answersBy('step') } };
  const stored = JSON.stringify({ [key]: progress });
  vi.stubGlobal('localStorage', new MemoryStorage([['raftarium.lessons', stored]]));
}

async function openLesson({ name, version }: Released) {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.drafts.write(textDraftKey('submit.name'), 'Ada');
  await openLessonByName(page, name);
  const runDescription = page.store.getState().runDescription!;
  const props = { headline: null, children: null };
  const html = renderInPage(page, createElement(LessonCard, props));
  const hasChanged = version !== runDescription.version && !SAME_QUESTIONS.has(name);
  return { runDescription, html, hasChanged };
}

const fullMarks = ({ length }: readonly unknown[]) => ({ right: length, questions: length });

beforeAll(loadAllLanguages);
afterEach(() => void vi.unstubAllGlobals());

describe.each(RELEASED)('Progress saved as $key, layout %#', { tags: 'slow' }, (released) => {
  const { name, version, steps, questions } = released;

  it('offers a result that the teacher can mark, if the attempt was finished', async () => {
    storeProgress(released, steps - 1);
    const { runDescription, html, hasChanged } = await openLesson(released);
    const results = findResultLines(html).map(({ result }) => result!);
    const now = questionsOf(runDescription);
    // A lesson that has only lost questions is finished in its current version, too.
    const isFinishedToday = !hasChanged || now.every(({ id }) => KEPT_IDS[name]?.includes(id));
    expect(results.map((one) => [one.about, one.version, scoreLessonResult(one)])).toEqual([
      ...(hasChanged ? [[name, version, fullMarks(questions)]] : []),
      ...(isFinishedToday ? [[name, runDescription.version, fullMarks(now)]] : []),
    ]);
    const missing = { question: () => 'no text', answer: () => 'no text' };
    const described = describeAnswers(results[0]!, runDescription, textInFirstLanguage, missing);
    expect(JSON.stringify(described)).not.toContain('no text');
  });

  it('keeps the answers that still apply, and says so if the lesson has changed', async () => {
    // Lesson 6 has lost its last two questions, and the learner must still have one to answer.
    const answered = questions.slice(0, name === 'two-leaders' ? 4 : -1);
    storeProgress(released, answered.at(-1)!.step);
    const { runDescription, html, hasChanged } = await openLesson(released);
    const { step, answers } = loadLessonProgress(runDescription);
    const kept = answered.filter(({ id }) => !hasChanged || KEPT_IDS[name]?.includes(id));
    expect(answers).toEqual(Object.fromEntries(kept.map(({ id, correct }) => [id, correct])));
    // The learner continues after the questions that they have answered, and misses none of the others.
    const now = questionsOf(runDescription);
    const open = now.findIndex(({ id }) => !(id in answers));
    expect(step).toBeGreaterThanOrEqual(now[open - 1]?.step ?? 0);
    expect(step).toBeLessThanOrEqual(now[open]!.step);
    const { lessonChanged, testChanged } = enLessonUi.earlierVersion;
    expect(html.includes(runDescription.lesson!.test ? testChanged : lessonChanged)).toBe(
      hasChanged,
    );
    expect(findResultLines(html)).toEqual([]);
  });
});

it('The current version of every lesson is listed as released', { tags: 'slow' }, async () => {
  const current = [...(await loadCourseLessons()), ...(await loadCourseTests())].map(progressKeyOf);
  expect(RELEASED.map(({ key }) => key)).toEqual(expect.arrayContaining(current));
});
