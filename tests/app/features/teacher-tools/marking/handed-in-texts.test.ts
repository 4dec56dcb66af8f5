import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { questionsOf } from '../../../../../src/app/features/course/progress/lesson-id.js';
import {
  resetLessonProgress,
  saveFreeTextAnswer,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { loadLessonFile } from '../../../../../src/app/features/course/progress/syllabus.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { formatResultLine } from '../../../../../src/formats/lesson-result.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { LESSON_LOADERS } from '../../../../../src/teaching/scenarios/lesson-loaders.js';
import { textInFirstLanguage } from '../../../../../src/teaching/scenarios/localized-text.js';
import {
  stepsOfLesson,
  type RunDescription,
} from '../../../../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { readReleasedLesson } from '../../../../support/released-lessons.js';
import { oldLineOf } from '../../../../support/result-lines.js';
import { markClass } from './marked-class.js';

const ID = 1_800_000_000_000;
const long = (start: string): string => start.padEnd(300, '.');

const customLesson = (): RunDescription =>
  documentOf(
    parseScenario({
      raftarium: 16,
      lesson: 'mine',
      seed: 1,
      steps: [
        {
          id: ID,
          ask: long('Who?'),
          answers: [
            { id: ID + 1, say: long('S1'), right: true },
            { id: ID + 2, say: long('S2') },
          ],
        },
        { ask: long('Why?'), points: ['So.'] },
      ],
    }),
  ).runDescription!;

const handIn = (lesson: RunDescription): string =>
  formatResultLine({ ...buildLessonResult(lesson, textInFirstLanguage), studentName: 'Ada' });

const markedRowOf = async (line: string, ...lessons: readonly RunDescription[]) =>
  (await markClass([line], lessons)).tables[0]!.rows[0]!;

beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => {
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('A teacher reads the whole texts of their lesson, and the correct answer that nobody chose', async () => {
  const lesson = customLesson();
  const text = 'Because.\n'.repeat(200);
  saveLessonAnswer(lesson, 0, 1);
  saveFreeTextAnswer(lesson, 1, text);
  expect(await markedRowOf(handIn(lesson))).toMatchObject({
    title: long('Who?'),
    result: { hasLastingIds: true },
    answers: [
      { question: long('Who?'), answer: long('S2'), correctAnswer: long('S1'), isRight: false },
      { question: long('Why?'), answer: text },
    ],
  });
});

it('A result that is copied again a day later counts once, with the time of its last answer', async () => {
  const lesson = customLesson();
  const now = vi.spyOn(Date, 'now').mockReturnValue(ID);
  resetLessonProgress(lesson);
  now.mockReturnValue(ID + 120_000);
  saveLessonAnswer(lesson, 0, 0);
  const first = handIn(lesson);
  now.mockReturnValue(ID + 86_400_000);
  const second = handIn(lesson);
  resetLessonProgress(lesson);
  const { column } = await markClass([first, second, handIn(lesson)]);
  // The second attempt has no answer yet, and therefore no time.
  expect([column('Minutes'), column('Date')]).toEqual([
    [null, 2],
    [null, new Date(ID + 120_000)],
  ]);
});

it('A built-in lesson is marked in the wording that the student saw, with the written answer', async () => {
  const lesson = await loadLessonFile(LESSON_LOADERS['one-two']);
  const steps = stepsOfLesson(lesson.lesson!);
  saveLessonAnswer(lesson, questionsOf(lesson)[0]!.step, 0);
  saveFreeTextAnswer(lesson, steps.length - 1, 'It may be down.');
  const line = handIn(lesson);
  expect(line.length).toBeLessThan(500);
  const { answers, isWordingUnknown } = await markedRowOf(line, lesson);
  expect([answers[0], answers.at(-1), isWordingUnknown]).toMatchObject([
    {
      question: 'What must happen before users can read x = 1 again?',
      answer: 'A user must write it again',
    },
    { question: textInFirstLanguage(steps.at(-1)!.ask!), answer: 'It may be down.' },
    false,
  ]);
  // A later release has reworded the lesson.
  expect((await markedRowOf(line, { ...lesson, title: 'Other' })).isWordingUnknown).toBe(true);
});

it('A built-in lesson from an old link is handed in with its own texts', async () => {
  const released = readReleasedLesson('figure-2');
  const [question] = questionsOf(released);
  saveLessonAnswer(released, question!.step, 0);
  const today = await loadLessonFile(LESSON_LOADERS['figure-2']);
  const { result, isWordingUnknown } = await markedRowOf(handIn(released), today);
  expect([result.choices[0]!.ask, isWordingUnknown]).toEqual([
    textInFirstLanguage(question!.ask),
    false,
  ]);
});

it('An old result of a built-in lesson says that its wording is not known', async () => {
  const line = oldLineOf({ about: 'majority', firstAnswers: [0], correctAnswers: [1] });
  const { column } = await markClass([line], [await loadLessonFile(LESSON_LOADERS.majority)]);
  expect(column('Note')).toEqual([enLessonUi.check.unknownWording]);
});
