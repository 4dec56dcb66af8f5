import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../../../../src/app/features/course/lesson/lesson-card.js';
import { estimateLessonMinutes } from '../../../../../src/app/features/course/lesson/lesson-duration.js';
import {
  activeLessonStep,
  answerLessonQuestion,
  goToNextStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { resumeLesson } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { readIntroductionStatus } from '../../../../../src/app/features/course/progress/introduction-status.js';
import { saveCurrentStep } from '../../../../../src/app/features/course/progress/progress-storage.js';
import { countLessonSteps } from '../../../../../src/app/features/course/progress/step-lookup.js';
import {
  isLessonFinished,
  loadLessonFile,
} from '../../../../../src/app/features/course/progress/syllabus.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { updateStep } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { describeAnswers } from '../../../../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { scoreLessonResult } from '../../../../../src/formats/lesson-result.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { LESSON_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { scenarioToJson } from '../../../../../src/teaching/scenarios/scenario-document.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const answers = [{ say: 'Yes', right: true }, { say: 'No' }];
const ending = { points: ['A point'], note: 'A note', links: [{ say: 'A link', lesson: 'disk' }] };

const readLesson = (): RunDescription =>
  documentOf(
    parseScenario({
      raftarium: 14,
      title: 'Mine',
      seed: 1,
      steps: [
        { chapter: 'Start', ask: 'Practice?', answers, nextLabel: 'Go on' },
        { ask: 'First?', answers, scored: true },
        { ask: 'Second?', answers, scored: true },
      ],
      ending,
    }),
  ).runDescription!;

const newPage = (): Raftarium => createRaftarium({ seed: 1 }, returningVisitorPreferences);
const stepOf = ({ store }: Raftarium) => activeLessonStep(store.getState())?.progress.step;
const cardProps = { headline: null, children: null };
const htmlOf = (page: Raftarium): string =>
  renderInPage(page, createElement(LessonCard, cardProps));

/** Answers every question, and stays at the last one. */
function answerAll(lesson: RunDescription, choices = [0, 0, 1]): Raftarium {
  const page = newPage();
  for (const [step, choice] of choices.entries()) {
    openLessonStep(page, lesson, step);
    answerLessonQuestion(page, choice);
  }
  return page;
}

beforeAll(loadAllLanguages);
beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => void vi.unstubAllGlobals());

describe('A lesson with an ending', () => {
  it('shows its result, points and links only after the last step', () => {
    const lesson = readLesson();
    const page = answerAll(lesson);
    const { score, submit, ending: words } = enLessonUi;
    const texts = [score(1, 2, false), submit.title, 'A point', 'A note', 'A link', words.freePlay];
    const shown = () => texts.filter((text) => htmlOf(page).includes(text));
    expect([shown(), isLessonFinished(lesson)]).toEqual([[], false]);
    goToNextStep(page, lesson);
    expect([shown(), isLessonFinished(lesson)]).toEqual([texts, true]);
  });

  it('reopens at its ending, from which Back leads to the last step', () => {
    const lesson = readLesson();
    goToNextStep(answerAll(lesson), lesson);
    const page = newPage();
    resumeLesson(page, lesson);
    expect(stepOf(page)).toBe(3);
    page.store.getState().tool?.onStepBack?.();
    expect(stepOf(page)).toBe(2);
  });

  it('keeps its fields when a step is edited', () => {
    const page = answerAll(readLesson());
    updateStep(page, 0, { ask: 'Changed?' });
    expect(scenarioToJson(toRunDocument(page))).toMatchObject({
      ending,
      steps: [
        { ask: 'Changed?', chapter: 'Start', nextLabel: 'Go on' },
        { scored: true },
        { scored: true },
      ],
    });
  });
});

it('The result and the marking contain only the first answers to the scored questions', () => {
  const lesson = readLesson();
  answerAll(lesson);
  answerAll(lesson, [0, 0, 0]);
  const result = { ...buildLessonResult(lesson, String), studentName: 'Ada' };
  expect(scoreLessonResult(result)).toEqual({ right: 1, questions: 2 });
  const marked = describeAnswers(result, lesson, String, enLessonUi.check);
  expect(marked.map(({ question, isRight }) => [question, isRight])).toEqual([
    ['First?', true],
    ['Second?', false],
  ]);
});

describe('The introduction', () => {
  it('takes at most 30 minutes at the rates of the list', async () => {
    const { lesson } = await loadLessonFile(LESSON_LOADERS['30-minutes']);
    expect(estimateLessonMinutes(lesson!)).toBeLessThanOrEqual(30);
  });

  it('is begun from its second step on, and stays finished once its ending was reached', async () => {
    const introduction = await loadLessonFile(LESSON_LOADERS['30-minutes']);
    const last = countLessonSteps(introduction.lesson!) - 1;
    const statuses = [0, 1, 0, last - 1, last, 0].map((step) => {
      saveCurrentStep(introduction, step);
      return readIntroductionStatus();
    });
    expect(statuses).toEqual(['new', 'begun', 'begun', 'begun', 'finished', 'finished']);
  });
});
