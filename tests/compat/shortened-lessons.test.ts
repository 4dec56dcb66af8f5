import { createElement } from 'react';
import { beforeAll, describe, expect, it } from 'vitest';
import { LessonCard } from '../../src/app/features/course/lesson/lesson-card.js';
import { activeLessonStep } from '../../src/app/features/course/lesson/lesson-runner.js';
import { openLessonByName } from '../../src/app/features/course/lesson/resume-lesson.js';
import { builtInLessonOf } from '../../src/app/features/course/progress/built-in-lesson.js';
import { lessonIdOf, questionsOf } from '../../src/app/features/course/progress/lesson-id.js';
import { loadLessonProgress } from '../../src/app/features/course/progress/load-progress.js';
import {
  saveFreeTextAnswer,
  saveLessonAnswer,
} from '../../src/app/features/course/progress/progress-storage.js';
import {
  findNextLesson,
  loadCourseLessons,
  loadLessonFile,
} from '../../src/app/features/course/progress/syllabus.js';
import { buildLessonResult } from '../../src/app/features/course/submit-result/build-result.js';
import { describeAnswers } from '../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { textDraftKey } from '../../src/app/store/state/drafts.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import { findResultLines } from '../support/result-lines.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import { enLessonUi } from '../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../src/teaching/scenarios/lesson-loaders.js';
import { textInFirstLanguage } from '../../src/teaching/scenarios/localized-text.js';
import { returningVisitorPreferences } from '../support/preferences.js';
import { openReleasedLesson } from '../support/released-lessons.js';
import { renderInPage } from '../support/render-in-page.js';
import { installSamplesOf, stubBrowserStorage } from './stored-samples.js';

/* Lessons 6 to 10 were longer in release 352f42d0. Its students keep their work, and its links still play. */

installSamplesOf('352f42d0');
beforeAll(loadAllLanguages);

async function openLesson(name: string): Promise<Raftarium> {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.drafts.write(textDraftKey('submit.name'), 'Ada');
  await openLessonByName(page, name);
  return page;
}

const lessonOf = ({ store }: Raftarium) => store.getState().runDescription!;
const cardProps = { headline: null, children: null };
const htmlOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));
const resultsOn = (page: Raftarium) =>
  findResultLines(htmlOf(page)).map(({ result }) => [result!.version, scoreLessonResult(result!)]);

describe('The student who stopped in lesson 8, at the forgotten log', () => {
  it('continues there, with the answers that still apply', async () => {
    const page = await openLesson('disk');
    expect(activeLessonStep(page.store.getState())!.step.chapter).toMatchObject({
      en: 'A forgotten log',
    });
    expect(loadLessonProgress(lessonOf(page)).answers).toEqual({ 1: 0, 2: 0 });
    expect(htmlOf(page)).toContain(enLessonUi.earlierVersion.lessonChanged);
  });

  it('is offered lesson 8, because lesson 7 stays finished', async () => {
    expect(lessonIdOf(findNextLesson(await loadCourseLessons())!)).toBe('disk');
  });

  it('can still hand in the result of lesson 7', async () => {
    expect(resultsOn(await openLesson('five-logs'))).toEqual([['2', { right: 5, questions: 12 }]]);
  });
});

/** Takes the released lesson 6 up to a step, always with the first answer. */
function takeUpTo(step: number): void {
  stubBrowserStorage('{ "localStorage": {} }');
  const released = lessonOf(openReleasedLesson('two-leaders', step));
  for (const question of questionsOf(released).filter((one) => one.step < step))
    saveLessonAnswer(released, question.step, 0);
  if (step === 12) saveFreeTextAnswer(released, 11, 'Majorities overlap.');
}

describe('A student of lesson 6', () => {
  it('who stopped among the steps that have moved is at its end, with all five answers', async () => {
    takeUpTo(9);
    const page = await openLesson('two-leaders');
    expect(resultsOn(page)).toEqual([['3', { right: 2, questions: 5 }]]);
  });

  it('who finished can hand in the earlier result, and the written answer goes to no other step', async () => {
    takeUpTo(12);
    const page = await openLesson('two-leaders');
    expect(resultsOn(page)).toContainEqual(['2', { right: 3, questions: 7 }]);
    expect(loadLessonProgress(lessonOf(page)).wrote).toBeUndefined();
  });
});

describe.each(['two-leaders', 'five-logs', 'disk', 'own-term', 'figure-2'] as const)(
  'An old link that contains the lesson "%s"',
  (name) => {
    it('opens as that lesson, and its result is marked with its own questions', async () => {
      const page = openReleasedLesson(name);
      const released = lessonOf(page);
      expect([builtInLessonOf(released), page.store.getState().problems]).toEqual([name, []]);
      const result = {
        ...buildLessonResult(released, textInFirstLanguage),
        studentName: '',
      };
      const today = await loadLessonFile(LESSON_LOADERS[name]);
      const marked = describeAnswers(result, today, textInFirstLanguage, enLessonUi.check);
      expect(
        marked.filter(({ isRight }) => isRight !== null).map(({ question }) => question),
      ).toEqual(
        questionsOf(released).map(({ ask }) => expect.stringContaining(textInFirstLanguage(ask))),
      );
    });
  },
);
