import {
  distinctEntries,
  entryOption,
  type ExerciseTask,
} from '../../teaching/log-questions/exercise-task.js';
import { enLogExercise, type LogExerciseWords } from '../en/log-exercise.js';
import type { Language } from '../languages.js';
import { zhLogExercise } from '../zh/log-exercise.js';

/** Loaded with the exercises, and with the teacher's results. */
export const logExerciseWords: Readonly<Record<Language, LogExerciseWords>> = {
  en: enLogExercise,
  zh: zhLogExercise,
};

export function formatTaskOption(
  words: LogExerciseWords,
  { logs }: ExerciseTask,
  option: string,
): string {
  if (option === 'yes' || option === 'no') return words[option];
  const entry = distinctEntries(logs).find((one) => entryOption(one) === option);
  return entry === undefined ? option : words.entry(entry.index, entry.term);
}
