const STORAGE_KEY = 'raftarium.challenges';

/** The fewest steps in which the user has solved each challenge, saved in this browser. */
export function loadBestChallengeScores(): Readonly<Record<string, number>> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '{}');
    if (typeof stored !== 'object' || stored === null) return {};
    const valid = Object.entries(stored).filter(
      ([, steps]) => Number.isInteger(steps) && steps >= 0,
    );
    return Object.fromEntries(valid);
  } catch {
    // The browser forbids storage.
    return {};
  }
}

/** Saves the number of steps for a challenge if it is a new best result. */
export function saveChallengeScore(name: string, steps: number): void {
  const best = loadBestChallengeScores();
  if (steps >= (best[name] ?? Infinity)) return;
  try {
    localStorage.setItem(STORAGE_KEY, JSON.stringify({ ...best, [name]: steps }));
  } catch {
    // The result is still shown now.
  }
}
