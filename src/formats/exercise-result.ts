import { integerRangeValidator, objectValidator } from '../core/history/json-validators.js';
import {
  LATEST_GENERATOR_VERSION,
  parseAssignment,
} from '../teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../teaching/log-questions/exercises/exercise-generator.js';
import {
  isTaskSolved,
  validateTasks,
  type ExerciseTask,
} from '../teaching/log-questions/exercises/exercise-task.js';
import type { LessonResult, SubmittedExercise } from './lesson-result.js';

export const submittedExerciseValidator = objectValidator<SubmittedExercise>({
  generator: integerRangeValidator(1, Number.MAX_SAFE_INTEGER),
  tasks: validateTasks,
});

/** Adds a choice for each task of an exercise, computed from its logs: 1 for a solved task, and 0 otherwise. */
export function withExerciseScores<Result extends Pick<LessonResult, 'exercise'>>(
  result: Result,
): Result & Pick<LessonResult, 'choices'> {
  const tasks = result.exercise?.tasks ?? [];
  return {
    ...result,
    choices: tasks.map((task, id) => ({ id, chosen: Number(isTaskSolved(task)), correct: [1] })),
  };
}

/**
 * Whether a result contains the logs that are generated for its student's name. Logs from a newer version of the
 * generator cannot be checked.
 */
export type StudentLogsMatch = 'own' | 'foreign' | 'unchecked';

export function checkLogsMatchStudent({
  studentName,
  version: assignmentCode = '',
  exercise,
}: LessonResult): StudentLogsMatch {
  if (exercise === undefined || exercise.generator > LATEST_GENERATOR_VERSION) return 'unchecked';
  // An exercise has no version of its own, so its result stores the assignment's code in that field.
  const assignment = parseAssignment(assignmentCode);
  if (assignment === null) return 'foreign';
  const expected = generateExercise(assignment, studentName);
  return withoutAnswers(expected) === withoutAnswers(exercise.tasks) ? 'own' : 'foreign';
}

const withoutAnswers = (tasks: readonly ExerciseTask[]): string =>
  JSON.stringify(tasks.map(({ kind, logs, term }) => [kind, logs, term]));
