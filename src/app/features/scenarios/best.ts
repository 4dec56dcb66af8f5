const KEY = 'raftarium.challenges';

/** The fewest steps in which the user has solved each challenge, saved in this browser. */
export function bestSteps(): Readonly<Record<string, number>> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(KEY) ?? '{}');
    if (typeof stored !== 'object' || stored === null) return {};
    const known = Object.entries(stored).filter(
      ([, steps]) => Number.isInteger(steps) && steps >= 0,
    );
    return Object.fromEntries(known);
  } catch {
    // The browser forbids storage.
    return {};
  }
}

/** Saves the number of steps for a challenge if it is a new best result. */
export function rememberSteps(name: string, steps: number): void {
  const best = bestSteps();
  if (steps >= (best[name] ?? Infinity)) return;
  try {
    localStorage.setItem(KEY, JSON.stringify({ ...best, [name]: steps }));
  } catch {
    // The result is still shown now.
  }
}
