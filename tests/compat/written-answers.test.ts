import { createElement } from 'react';
import { beforeAll, describe, expect, it } from 'vitest';
import { LessonCard } from '../../src/app/features/course/lesson/lesson-card.js';
import { openLessonStep } from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import {
  listEarlierTexts,
  findEarlierAttempts,
} from '../../src/app/features/course/progress/load-progress.js';
import {
  resetLessonProgress,
  saveFreeTextAnswer,
} from '../../src/app/features/course/progress/progress-storage.js';
import { countLessonSteps } from '../../src/app/features/course/progress/step-lookup.js';
import { loadLessonFile } from '../../src/app/features/course/progress/syllabus.js';
import {
  buildEarlierResult,
  buildLessonResult,
} from '../../src/app/features/course/submit-result/build-result.js';
import { describeAnswers } from '../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { formatResultLine, type UnsignedResult } from '../../src/formats/lesson-result.js';
import { parseResultLine } from '../../src/formats/parse-result-line.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { versionsBefore } from '../../src/formats/migrations/records/earlier-versions.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { LESSON_NAMES } from '../../src/teaching/scenarios/lesson-names.js';
import { lessonVersionKey } from '../../src/teaching/scenarios/lesson-versions.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { textInFirstLanguage } from '../../src/teaching/scenarios/localized-text.js';
import { stepsOfLesson } from '../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { readReleasedLesson } from '../support/released-lessons.js';
import { renderInPage } from '../support/render-in-page.js';
import { documentOf, installSamplesOf, stubBrowserStorage } from './stored-samples.js';

/* Whatever a student has typed stays readable, even if the lesson no longer asks for it. */

const readSample = installSamplesOf('352f42d0');
beforeAll(loadAllLanguages);

const cardProps = { headline: null, children: null };
const htmlOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));

function storeProgress(lessons: object): void {
  stubBrowserStorage(
    JSON.stringify({ localStorage: { 'raftarium.lessons': JSON.stringify(lessons) } }),
  );
}

const marked = (result: UnsignedResult) => {
  const read = parseResultLine(formatResultLine({ ...result, studentName: 'Ada' }))!;
  const answers = describeAnswers(read, undefined, textInFirstLanguage, enLessonUi.check);
  return { ...read, choices: null, written: null, answers: new Set(answers) };
};

describe.each(['two-leaders', 'five-logs', 'own-term', 'figure-2'] as const)(
  'The student who finished the longer lesson "%s"',
  (name) => {
    it('reads the question and their answer on return, and in the first and last step', async () => {
      stubBrowserStorage(readSample('written-answers.json'));
      const question = textInFirstLanguage(
        stepsOfLesson(readReleasedLesson(name).lesson!).at(-1)!.ask!,
      );
      const answer = `My own words on ${name}: &lt;b&gt;majorities&lt;/b&gt; overlap.`;
      const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
      await openLessonByName(page, name);
      const lesson = page.store.getState().runDescription!;
      for (const step of [null, 0, countLessonSteps(lesson.lesson!) - 1]) {
        if (step !== null) openLessonStep(page, lesson, step);
        expect(htmlOf(page)).toContain(question);
        expect(htmlOf(page)).toContain(answer);
      }
    });

    it('keeps that answer after starting over', async () => {
      stubBrowserStorage(readSample('written-answers.json'));
      const lesson = await loadLessonFile(LESSON_LOADERS[name]);
      resetLessonProgress(lesson);
      expect(listEarlierTexts(lesson)).toHaveLength(1);
    });

    it('gets the result that the longer lesson offered', async () => {
      stubBrowserStorage(readSample('written-answers.json'));
      const [attempt] = findEarlierAttempts(await loadLessonFile(LESSON_LOADERS[name]));
      const offered = buildLessonResult(readReleasedLesson(name), textInFirstLanguage);
      expect(offered.participation!.answered).toBe(offered.participation!.questions);
      expect(marked(buildEarlierResult(attempt!))).toEqual(marked(offered));
      expect(offered.written).toMatchObject([{ text: expect.stringMatching(/\S/) }]);
    });
  },
);

it('shows the text of every replaced version with its question, even without any other answer', async () => {
  for (const name of LESSON_NAMES) {
    const lesson = await loadLessonFile(LESSON_LOADERS[name]);
    for (const { version, steps } of versionsBefore(name, lesson.version)) {
      const key = lessonVersionKey(name, version);
      storeProgress({
        [key]: { step: steps - 1, began: 1, answers: {}, wrote: { [steps - 1]: key } },
      });
      expect(listEarlierTexts(lesson)).toMatchObject([
        { text: key, question: { en: expect.any(String), zh: expect.any(String) } },
      ]);
    }
  }
});

it('does not repeat a text that is in the lesson’s field, and starting over clears it', async () => {
  storeProgress({ leader: { step: 11, began: 1, answers: { 0: 1 }, wrote: { 11: 'Ties.' } } });
  const lesson = await loadLessonFile(LESSON_LOADERS.leader);
  expect(listEarlierTexts(lesson)).toEqual([]);
  resetLessonProgress(lesson);
  expect(listEarlierTexts(lesson)).toEqual([]);
});

const lessonAsking = (ask: string, lesson: string) =>
  documentOf(
    parseScenario({
      raftarium: 2,
      title: 'Week 3',
      lesson,
      seed: 1,
      steps: [{ ask, points: ['So.'] }],
    }),
  ).runDescription!;

describe('After a teacher has replaced a written question', () => {
  it('a student still reads their answer, with the earlier question', () => {
    saveFreeTextAnswer(lessonAsking('Why vote?', 'week-3'), 0, 'To agree.');
    expect(listEarlierTexts(lessonAsking('Why vote?', 'week-3'))).toEqual([]);
    expect(listEarlierTexts(lessonAsking('What is a term?', 'week-4'))).toEqual([]);
    expect(listEarlierTexts(lessonAsking('What is a term?', 'week-3'))).toMatchObject([
      { question: 'Why vote?', text: 'To agree.' },
    ]);
  });

  it('an answer that was saved without its question is shown alone', () => {
    storeProgress({ 'week-3': { step: 4, began: 1, answers: {}, wrote: { 4: 'To agree.' } } });
    expect(listEarlierTexts(lessonAsking('What is a term?', 'week-3'))).toMatchObject([
      { question: null, text: 'To agree.' },
    ]);
  });
});
