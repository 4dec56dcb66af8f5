import * as fc from 'fast-check';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import {
  activeLessonStep,
  answerLessonQuestion,
  goToNextStep,
  openLessonStep,
} from '../../../../../src/app/features/course/lesson/lesson-runner.js';
import { updateRunDescription } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing.js';
import { resumeLesson } from '../../../../../src/app/features/course/lesson/resume-lesson.js';
import { lessonIdOf } from '../../../../../src/app/features/course/progress/lesson-id.js';
import { loadLessonProgress } from '../../../../../src/app/features/course/progress/load-progress.js';
import {
  questionsWithSavedAnswers,
  resetLessonProgress,
  resolveInheritedAnswers,
  saveCurrentStep,
  saveFreeTextAnswer,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { isSameWording } from '../../../../../src/app/features/course/progress/same-wording.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { createRaftarium, type Raftarium } from '../../../../../src/app/store/store.js';
import { findLeader } from '../../../../../src/core/simulation/world.js';
import { scoreLessonResult } from '../../../../../src/formats/lesson-result.js';
import { decodeRunLink } from '../../../../../src/formats/run-link.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { sampleSize } from '../../../../support/sample-size.js';
import samples from '../../teacher-tools/marking/homework-samples.json';

function useStorage(lessons = '{}'): void {
  const items = new Map([['raftarium.lessons', lessons]]);
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: (key: string, value: string) => void items.set(key, value),
  });
}

beforeEach(() => useStorage());

async function lessonOfLink(link: string): Promise<RunDescription> {
  const read = await decodeRunLink(link.replace('#run=', ''));
  if (!read.ok) throw new Error(link);
  return read.value.runDescription!;
}

function lessonWith(steps: readonly object[], fields: object = {}): RunDescription {
  const read = parseScenario({ raftarium: 2, seed: 1, title: 'Homework', steps, ...fields });
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value.runDescription!;
}

const question = (
  ask: string,
  answers: readonly string[] = ['Yes', 'No'],
  correct = answers[0],
) => ({
  ask,
  answers: answers.map((say) => ({ say, right: say === correct })),
});

const chosenTexts = (lesson: RunDescription) =>
  questionsWithSavedAnswers(lesson).map(
    ({ answers, answerId }) => answers.find(({ id }) => id === answerId)?.say,
  );

function open(lesson: RunDescription): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  resumeLesson(page, lesson);
  return page;
}

const stepOf = (page: Raftarium) => activeLessonStep(page.store.getState())!;

describe('Two lessons with the same title', () => {
  it('each keep their own answer', async () => {
    const [first, second] = await Promise.all(samples.sameTitleLinks.map(lessonOfLink));
    answerLessonQuestion(open(first!), 1);
    const page = open(second!);
    expect(stepOf(page).phase).toBe('awaiting-answer');
    answerLessonQuestion(page, 2);
    expect([first!, second!].map(chosenTexts)).toEqual([['Two'], ['S2']]);
  });

  it.each([{ seed: 2 }, { from: 400 }, { title: 'Homework 2' }])(
    'do not share the answer to a question with the same words if they differ in %j',
    (fields) => {
      saveLessonAnswer(lessonWith([question('Does S1 lead?')]), 0, 1);
      expect(chosenTexts(lessonWith([question('Does S1 lead?')], fields))).toEqual([undefined]);
    },
  );

  it('do not share written answers or a version', () => {
    const [first, second] = ['Why?', 'How?'].map((ask) => lessonWith([{ ask, points: ['So.'] }]));
    saveFreeTextAnswer(first!, 0, 'Because.');
    const [one, other] = [first!, second!].map((lesson) => buildLessonResult(lesson, String));
    expect([one?.written, other?.written]).toEqual([
      [{ ask: 'Why?', text: 'Because.' }],
      [{ ask: 'How?', text: '' }],
    ]);
    expect(one?.version).not.toBe(other?.version);
  });

  it.each(['Figure 8', 'majority'])('stay apart if one of them is built in: %s', (title) => {
    const finished = { step: 0, began: 1, done: true, answers: { 0: 1 } };
    useStorage(JSON.stringify({ 'own-term': finished, majority: finished }));
    expect(chosenTexts(lessonWith([question('Is it?')], { title }))).toEqual([undefined]);
  });
});

describe('Progress that an earlier release saved under a title', () => {
  it('opens at its result, and not in a shorter lesson', async () => {
    useStorage(samples.weekThreeProgress);
    const lesson = await lessonOfLink(samples.weekThreeLink);
    expect(chosenTexts(lessonWith([question('Is it?')], { title: lesson.title }))).toEqual([
      undefined,
    ]);
    expect(stepOf(open(lesson))).toMatchObject({ phase: 'complete', progress: { step: 2 } });
    expect(scoreLessonResult(buildLessonResult(lesson, String))).toEqual({
      right: 1,
      questions: 3,
    });
  });

  it('belongs to the one lesson for which the student confirms it', async () => {
    useStorage('{"Homework":{"step":0,"began":1,"done":true,"answers":{"0":1},"reached":0}}');
    const [first, second] = await Promise.all(samples.sameTitleLinks.map(lessonOfLink));
    open(second!);
    expect(loadLessonProgress(second!).inherited).toBe('unconfirmed');
    resolveInheritedAnswers(second!, false);
    expect(loadLessonProgress(second!).restarts).toBeUndefined();
    resolveInheritedAnswers(first!, true);
    const third = lessonWith([question('Is it?')]);
    expect([first!, second!, third].map(chosenTexts)).toEqual([['Two'], [undefined], [undefined]]);
  });
});

const withId = (step: object) => lessonWith([{ ...step, id: 7 }], { lesson: 'week-1' });

describe('An edited lesson', () => {
  it.each([
    ['Is it comitted?', 'Is it committed?', true],
    ['Who is teh leader', 'who is the  leader?', true],
    ['Is x = 1 safe?', 'Is x = 2 safe?', false],
    ['Is it safe?', 'Is it unsafe?', false],
    ['Is it now safe?', 'Is it not safe?', false],
    ['Who leads?', 'Who reads?', false],
    ['x > 1', 'x < 1', false],
    ['x = 1', 'x != 1', false],
    ['这个条目已经提交了吗', '这个条目未经提交了吗', false],
  ])('treats “%s” and “%s” as the same: %s', (a, b, isSame) => {
    expect([isSameWording(a, b), isSameWording(b, a)]).toEqual([isSame, isSame]);
  });

  it('continues at an added question, with the written answer at its new step', () => {
    const steps = [question('A?'), { ask: 'Why?', points: ['So.'] }];
    const before = lessonWith(steps, { title: 'Homwork' });
    saveLessonAnswer(before, 0, 1);
    saveCurrentStep(before, 1);
    saveFreeTextAnswer(before, 1, 'Because.');
    expect(loadLessonProgress(lessonWith(steps))).toMatchObject({ step: 1, done: true });
    const after = lessonWith(steps.toSpliced(1, 0, question('B?')));
    expect(loadLessonProgress(after)).toMatchObject({
      step: 1,
      done: false,
      wrote: { 2: 'Because.' },
    });
  });

  it('keeps the answer to a reworded question with a permanent id, but not to a replaced one', () => {
    saveLessonAnswer(withId(question('Is it safe?')), 0, 1);
    expect(chosenTexts(withId(question('Is this entry safe?')))).toEqual(['No']);
    expect(chosenTexts(withId(question('Is it safe?', ['Yes', 'Not yet'])))).toEqual(['Not yet']);
    expect(chosenTexts(withId(question('Who leads?', ['S1', 'S2'])))).toEqual([undefined]);
  });

  it('keeps its ID in the editor', () => {
    const page = open(lessonWith([question('Is it?')], { lesson: 'week-1' }));
    updateRunDescription(page, { title: 'Week one' });
    expect(lessonIdOf(page.store.getState().runDescription!)).toBe('week-1');
  });

  it('does not bring back answers that the student has cleared', () => {
    const [before, after] = ['comitted', 'committed'].map((word) => lessonWith([question(word)]));
    saveLessonAnswer(before!, 0, 1);
    resetLessonProgress(after!);
    expect(loadLessonProgress(after!)).toMatchObject({ restarts: 1 });
    expect(chosenTexts(after!)).toEqual([undefined]);
  });

  it(
    'has exactly the student’s first answer to each question, after any edits and in any number of tabs',
    { tags: 'slow' },
    async () => {
      const anyQuestion = fc.record({
        topic: fc.nat(4),
        hasTypo: fc.boolean(),
        answers: fc.oneof(
          fc.shuffledSubarray(['Yes', 'No'], { minLength: 2 }),
          fc.shuffledSubarray(['Yes', 'Always', 'Never'], { minLength: 3 }),
        ),
      });
      const anyEdition = fc.uniqueArray(anyQuestion, {
        minLength: 1,
        selector: ({ topic }) => topic,
      });
      const anyClick = fc.tuple(fc.nat(), fc.nat(), fc.nat());
      await fc.assert(
        fc.property(
          fc.array(anyEdition, { minLength: 2, maxLength: 4 }),
          fc.array(anyClick, { minLength: 4, maxLength: 12 }),
          (editions, clicks) => {
            useStorage();
            const lessons = editions.map((edition) =>
              lessonWith(
                edition.map(({ topic, hasTypo, answers }) =>
                  question(
                    `Is entry ${topic} ${hasTypo ? 'comitted' : 'committed'}?`,
                    answers,
                    'Yes',
                  ),
                ),
              ),
            );
            const firstAnswers = new Map<string, string | undefined>();
            const keysOf = editions.map((edition) =>
              edition.map(({ topic, answers }) => `${topic} ${answers.length}`),
            );
            for (const [anyTab, anyStep, anyAnswer] of clicks) {
              const tab = anyTab % editions.length;
              const step = anyStep % editions[tab]!.length;
              const { answers } = editions[tab]![step]!;
              const key = keysOf[tab]![step]!;
              saveCurrentStep(lessons[tab]!, step);
              saveLessonAnswer(lessons[tab]!, step, anyAnswer % answers.length);
              if (!firstAnswers.has(key))
                firstAnswers.set(key, answers[anyAnswer % answers.length]);
              expect(lessons.map(chosenTexts)).toEqual(
                keysOf.map((keys) => keys.map((one) => firstAnswers.get(one))),
              );
            }
          },
        ),
        { numRuns: sampleSize(100, 300) },
      );
    },
  );
});

async function answered(step: number): Promise<readonly [Raftarium, RunDescription]> {
  const lesson = await lessonOfLink(samples.weekThreeLink);
  const page = open(lesson);
  openLessonStep(page, lesson, step);
  expect(stepOf(page).hasPlayedOn).toBe(false);
  answerLessonQuestion(page, 0);
  return [page, lesson];
}

describe('A step that plays until the next question', () => {
  it(
    'shows who leads once the election is over, and says that the picture is later only if it is',
    { tags: 'slow' },
    async () => {
      const [page] = await answered(0);
      const worldNow = () => page.store.getState().moment.world;
      const asked = worldNow();
      expect(stepOf(page).hasPlayedOn).toBe(false);
      while (!stepOf(page).isOutcomeShown) page.seekEvent(worldNow().events + 1);
      expect(findLeader(worldNow())?.id).toBe('S2');
      expect(worldNow().time).toBeLessThan(1200);
      expect([stepOf(page).hasPlayedOn, worldNow().time > asked.time]).toEqual([true, true]);
    },
  );

  it('skips to the answer with Next step, and then goes on', async () => {
    const [page, lesson] = await answered(0);
    goToNextStep(page, lesson);
    expect(stepOf(page)).toMatchObject({ isOutcomeShown: true, progress: { step: 0 } });
    goToNextStep(page, lesson);
    goToNextStep(page, lesson);
    expect(stepOf(page)).toMatchObject({ phase: 'awaiting-answer', progress: { step: 1 } });
  });
});
