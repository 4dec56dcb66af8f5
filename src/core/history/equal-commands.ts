import type { Entry } from '../raft/node.js';
import type { SafetyCheckerState } from '../safety/check-safety.js';

/** The different entries that have ever been stored at each index. */
export type StoredEntries = SafetyCheckerState['stored'];

/** What a sentence must add to a command to identify one entry. */
export type EntryQualifier = 'term' | 'index' | 'both';

/** Only this many indexes on each side are searched, so that the cost does not grow with the logs. */
const MAX_DISTANCE = 50;

/** Returns what tells an entry from the others with the same command, or null if there are no others. */
export function findEntryQualifier(
  stored: StoredEntries,
  index: number,
  { command, term }: Entry,
): EntryQualifier | null {
  const others: { index: number; term: number }[] = [];
  const last = Math.min(stored.length, index + MAX_DISTANCE);
  for (let i = Math.max(1, index - MAX_DISTANCE); i <= last; i++)
    for (const { entry } of stored.at(i))
      if (entry.command === command && (i !== index || entry.term !== term))
        others.push({ index: i, term: entry.term });
  if (others.length === 0) return null;
  if (others.every((other) => other.term !== term)) return 'term';
  return others.every((other) => other.index !== index) ? 'index' : 'both';
}
