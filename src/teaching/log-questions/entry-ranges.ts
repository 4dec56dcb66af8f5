import type { EntryVerdict } from './log-question.js';

/**
 * Consecutive entries with the same `term`, `safety` and `mayBeCommitted`. The other inherited fields describe the
 * first entry.
 */
export interface EntryRange extends EntryVerdict {
  readonly lastIndex: number;
}

export function entryRangesOf(entries: readonly EntryVerdict[]): readonly EntryRange[] {
  const ranges: EntryRange[] = [];
  for (const entry of entries) {
    const last = ranges.at(-1);
    const continuesLast =
      last?.term === entry.term &&
      last.safety === entry.safety &&
      last.mayBeCommitted === entry.mayBeCommitted;
    if (continuesLast) ranges[ranges.length - 1] = { ...last, lastIndex: entry.index };
    else ranges.push({ ...entry, lastIndex: entry.index });
  }
  return ranges;
}
