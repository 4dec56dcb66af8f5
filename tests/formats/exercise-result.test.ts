import { describe, expect, it } from 'vitest';
import { checkLogsMatchStudent, withExerciseScores } from '../../src/formats/exercise-result.js';
import {
  EXERCISE_RESULT_NAME,
  formatResultLine,
  scoreLessonResult,
  type LessonResult,
} from '../../src/formats/lesson-result.js';
import { parseResultLine } from '../../src/formats/parse-result-line.js';
import {
  LATEST_GENERATOR_VERSION,
  parseAssignment,
} from '../../src/teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../src/teaching/log-questions/exercises/exercise-generator.js';
import type { ExerciseTask } from '../../src/teaching/log-questions/exercises/exercise-task.js';

const CODE = 'elect.safe-5-1-k3f9-v2';
const OLD_CODE = 'elect.safe-5-1-k3f9';
const annsTasks = generateExercise(parseAssignment(CODE)!, 'Ann');

const resultWith = (
  tasks: readonly ExerciseTask[],
  generator: number = LATEST_GENERATOR_VERSION,
): LessonResult => ({
  about: EXERCISE_RESULT_NAME,
  studentName: 'Ann',
  choices: [0, 1].map((id) => ({ id, chosen: 1, correct: [1] })),
  minutes: 3,
  run: null,
  version: CODE,
  exercise: { generator, tasks },
});

describe('the result of an exercise', () => {
  const task: ExerciseTask = { kind: 'elect', logs: [[1, 2], [1], []], term: 2, ticked: [] };

  it('is read back from its line', () => {
    const result = resultWith(annsTasks);
    expect(parseResultLine(formatResultLine(result))).toEqual(result);
  });

  it('is graded from its logs, regardless of its claimed score or generator version', () => {
    const tasks = [
      { ...task, ticked: ['S1', 'S2'] },
      { ...task, ticked: ['S1'] },
    ];
    const scored = withExerciseScores(resultWith(tasks, LATEST_GENERATOR_VERSION + 1));
    expect(scoreLessonResult(scored)).toEqual({ right: 1, questions: 2 });
  });

  it.each([
    ['own', { studentName: ' ANN' }],
    [
      'own',
      { ...resultWith(generateExercise(parseAssignment(OLD_CODE)!, 'Ann'), 1), version: OLD_CODE },
    ],
    ['foreign', { version: OLD_CODE }],
    ['foreign', { studentName: 'Bob' }],
    ['foreign', { version: 'elect.safe-5-1-aaaa-v2' }],
    ['foreign', { version: 'nonsense' }],
    ['foreign', resultWith(annsTasks.slice(1))],
    ['unchecked', resultWith([task], LATEST_GENERATOR_VERSION + 1)],
  ])('has %s logs in case %#', { tags: 'slow' }, (ownership, change) => {
    expect(checkLogsMatchStudent({ ...resultWith(annsTasks), ...change })).toBe(ownership);
  });

  it.each([
    { logs: [] },
    { logs: Array.from({ length: 8 }, () => [1]) },
    { logs: [[1e9], [1], [1]] },
    { logs: [[0.5], [1], [1]] },
    { kind: 'other' },
    { ticked: null },
  ])('counts as damaged with %j', (change) => {
    const result = resultWith([{ ...task, ...change } as ExerciseTask]);
    expect(parseResultLine(formatResultLine(result))).toBeNull();
  });

  it('counts as damaged without its logs', () => {
    const { exercise: _, ...claim } = resultWith(annsTasks);
    expect(parseResultLine(formatResultLine(claim))).toBeNull();
  });
});
