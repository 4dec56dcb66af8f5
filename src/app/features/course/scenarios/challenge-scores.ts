import { readStoredFields, writeStored } from '../../../store/util/browser-storage.js';

const STORAGE_KEY = 'raftarium.challenges';

/** The fewest steps in which the user has solved each challenge, saved in this browser. */
export function loadBestChallengeScores(): Readonly<Record<string, number>> {
  const valid = Object.entries(readStoredFields('local', STORAGE_KEY)).flatMap(([name, steps]) =>
    typeof steps === 'number' && Number.isInteger(steps) && steps >= 0
      ? [[name, steps] as const]
      : [],
  );
  return Object.fromEntries(valid);
}

/** Saves the number of steps for a challenge if it is a new best result. */
export function saveChallengeScore(name: string, steps: number): void {
  if (steps < (loadBestChallengeScores()[name] ?? Infinity))
    writeStored('local', STORAGE_KEY, { ...readStoredFields('local', STORAGE_KEY), [name]: steps });
}
