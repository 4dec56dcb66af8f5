/* The home page imports this file, so it must not import the code or the files of lessons. */
import { PROGRESS_STORAGE_KEY, type StoredProgress } from '../../../../formats/lesson-progress.js';
import { INTRODUCTION_NAME } from '../../../../teaching/scenarios/lesson-names.js';
import { readStoredFields } from '../../../store/util/browser-storage.js';

export type IntroductionStatus = 'new' | 'begun' | 'finished';

/** Tells from the browser's storage how far the learner has come in any version of the introduction. */
export function readIntroductionStatus(
  stored: Readonly<Record<string, unknown>> = readStoredFields('local', PROGRESS_STORAGE_KEY),
): IntroductionStatus {
  const attempts = Object.entries(stored)
    .filter(([key]) => key.split('@')[0] === INTRODUCTION_NAME)
    .map(([, progress]) => (progress ?? {}) as Partial<StoredProgress>);
  if (attempts.some(({ done }) => done === true)) return 'finished';
  return attempts.some(({ step = 0, reached = 0 }) => step + reached > 0) ? 'begun' : 'new';
}
