import { enLogExercise, type LogExerciseWords } from '../en/log-exercise.js';
import type { Language } from '../languages.js';
import { zhLogExercise } from '../zh/log-exercise.js';

/** Loaded with the exercises, and with the teacher's results. */
export const logExerciseWords: Readonly<Record<Language, LogExerciseWords>> = {
  en: enLogExercise,
  zh: zhLogExercise,
};

/** The label of something that a student can tick: see `ExerciseTask.ticked`. */
export function formatTaskOption(words: LogExerciseWords, option: string): string {
  if (option === 'yes' || option === 'no') return words[option];
  const [, index, term] = /^(\d+):(\d+)$/.exec(option) ?? [];
  return index === undefined ? option : words.entry(Number(index), Number(term));
}
