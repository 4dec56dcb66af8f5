import type { Assignment } from '../../teaching/log-questions/exercises/exercise-assignment.js';
import { enLogExercise, type LogExerciseWords } from '../en/log-exercise.js';
import type { Language } from '../languages.js';
import { zhLogExercise } from '../zh/log-exercise.js';

/** The text of log exercises, loaded with the exercises and with the teacher's results. */
export const logExerciseWords: Readonly<Record<Language, LogExerciseWords>> = {
  en: enLogExercise,
  zh: zhLogExercise,
};

/** Returns the label of an answer that a student can select in a task (see `ExerciseTask.ticked`). */
export function formatTaskOption(words: LogExerciseWords, option: string): string {
  if (option === 'yes' || option === 'no') return words[option];
  const [, index, term] = /^(\d+):(\d+)$/.exec(option) ?? [];
  return index === undefined ? option : words.entry(Number(index), Number(term));
}

/**
 * Returns the title that the teacher sees when setting and grading an exercise, and that students see when they open
 * it.
 */
export function formatExerciseTitle(
  words: LogExerciseWords,
  { id, kinds, tasksPerKind, servers }: Assignment,
): string {
  return words.assignmentTitle(id, kinds.length * tasksPerKind, servers);
}
