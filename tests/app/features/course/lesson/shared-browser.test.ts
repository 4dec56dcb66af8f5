import { createElement } from 'react';
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { LessonCard } from '../../../../../src/app/features/course/lesson/lesson-card.js';
import { answerLessonQuestion } from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { resumeLesson } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import {
  enterStudentName,
  mayHandInAs,
  recordHandIn,
  studentListIdOf,
} from '../../../../../src/app/features/course/progress/lesson-students.js';
import {
  listEarlierTexts,
  loadLessonProgress,
  progressKeyOf,
} from '../../../../../src/app/features/course/progress/load-progress.js';
import {
  saveCurrentStep,
  saveFreeTextAnswer,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { lacksStudentName } from '../../../../../src/app/features/course/progress/progress-stores.js';
import { discardUnsavedProgress } from '../../../../../src/app/features/course/progress/record-storage.js';
import { isLessonFinished } from '../../../../../src/app/features/course/progress/syllabus.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { documentOf, stubBrowserStorage } from '../../../../compat/stored-samples.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';

const PROGRESS = 'raftarium.lessons';

const STEPS = [
  { ask: 'Is it safe?', answers: [{ say: 'Yes', right: true }, { say: 'No' }] },
  { ask: 'Why?', points: ['So.'] },
];

const lessonOf = (title: string, steps: readonly object[] = STEPS): RunDescription =>
  documentOf(parseScenario({ raftarium: 18, seed: 1, title, steps })).runDescription!;

let lesson: RunDescription;

beforeAll(loadAllLanguages);
beforeEach(() => {
  stubBrowserStorage('{"localStorage":{},"sessionStorage":{}}');
  discardUnsavedProgress();
  lesson = lessonOf('Elections');
});

const openNewTab = (): void => void vi.stubGlobal('sessionStorage', new MemoryStorage());

function work(answer: number, text: string): void {
  saveLessonAnswer(lesson, 0, answer);
  saveCurrentStep(lesson, 1);
  saveFreeTextAnswer(lesson, 1, text);
}

function textUnder(name: string): string | undefined {
  openNewTab();
  enterStudentName(studentListIdOf(lesson), name);
  return loadLessonProgress(lesson).wrote?.[1];
}

const cardProps = { headline: null, children: null };

function cardOf(runDescription: RunDescription, presenting = false): string {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  page.store.setState({ presenting });
  resumeLesson(page, runDescription);
  answerLessonQuestion(page, 0);
  return renderInPage(page, createElement(LessonCard, cardProps));
}

it('Work that was not handed in opens in a new tab without a name', () => {
  work(1, 'Because of terms.');
  openNewTab();
  expect(cardOf(lesson)).toContain('Because of terms.');
});

describe('Work that was handed in', () => {
  beforeEach(() => {
    work(1, 'Because of terms.');
    recordHandIn('Elections', 'Ann Lee');
  });

  it('stays open in its tab', () => {
    expect(cardOf(lesson)).toContain('Because of terms.');
  });

  it('is neither shown nor changed in a new tab, which asks for the name', () => {
    const stored = localStorage.getItem(PROGRESS);
    openNewTab();
    const card = cardOf(lesson);
    expect(card).toContain(enLessonUi.student.reason);
    expect(card).not.toContain('Because of terms.');
    expect(localStorage.getItem(PROGRESS)).toBe(stored);
    expect(isLessonFinished(lesson)).toBe(true);
  });

  it('is hidden from an audience, which is asked for no name', () => {
    openNewTab();
    const card = cardOf(lesson, true);
    expect(card).toContain('Is it safe?');
    expect(card).not.toContain(enLessonUi.student.reason);
    expect(listEarlierTexts(lesson)).toEqual([]);
  });

  it('needs the name in a corrected edition too, but another lesson needs none', () => {
    openNewTab();
    const others = [lessonOf('Elections', STEPS.slice(1)), lessonOf('Electoins'), lessonOf('Logs')];
    expect(others.map(lacksStudentName)).toEqual([true, true, false]);
  });

  it('stays beside the work of a student with another name', () => {
    expect(textUnder('Bo')).toBeUndefined();
    expect([listEarlierTexts(lesson), isLessonFinished(lesson)]).toEqual([[], false]);
    work(0, 'Because of votes.');
    expect([' ann  LEE', 'bo'].map(textUnder)).toEqual(['Because of terms.', 'Because of votes.']);
  });

  it('can be handed in under a corrected name, and then opens under both', () => {
    textUnder('Ann Li');
    textUnder('Ann Lee');
    const names = ['Ann Lee 4711', 'Anne Lee', 'Bo Chen', 'Ann Li'];
    expect(names.map((name) => mayHandInAs('Elections', name))).toEqual([true, true, false, false]);
    recordHandIn('Elections', 'Ann Lee 4711');
    for (const name of ['Ann Lee', 'Ann Lee 4711'])
      expect(textUnder(name)).toBe('Because of terms.');
  });
});

describe('Saving an answer', () => {
  it.each([
    ['damaged storage', () => '{"Elections": {"wrote": "Keep me'],
    [
      'a record in an unknown format',
      () => JSON.stringify({ [progressKeyOf(lesson)]: { text: 'Keep me' } }),
    ],
  ])('keeps %s', (_, stored) => {
    localStorage.setItem(PROGRESS, stored());
    work(1, 'New');
    expect(loadLessonProgress(lesson).answers).toEqual({ 0: 1 });
    expect(localStorage.getItem(PROGRESS)!.split('Keep me')).toHaveLength(2);
  });

  it('does not replace what another tab stored while storage was full for this one', () => {
    work(1, 'From the other tab');
    const ofOtherTab = localStorage.getItem(PROGRESS)!;
    localStorage.removeItem(PROGRESS);
    const write = vi.spyOn(localStorage, 'setItem').mockImplementation(() => {
      throw new Error('Storage is full.');
    });
    saveCurrentStep(lesson, 0);
    write.mockRestore();
    localStorage.setItem(PROGRESS, ofOtherTab);
    saveCurrentStep(lessonOf('Logs'), 0);
    expect(loadLessonProgress(lesson).wrote).toEqual({ 1: 'From the other tab' });
  });
});
