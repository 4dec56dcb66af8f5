import { readResultOf, type ReadResult } from '../../core/history/read-results.js';
import type { LatestAction } from './latest-action.js';
import { recentFacts, type WorldWithFacts } from './recent-facts.js';

/** The time that a viewer needs to take in a result, in simulated ms. It is two seconds at the default speed. */
const READING_MS = 40;

/**
 * Returns what reads have returned since the latest action, oldest first. Requests and random faults can follow each
 * other quickly, so the results from shortly before such an action are included.
 */
export function findRecentReads(
  run: WorldWithFacts,
  action: LatestAction | null,
): readonly ReadResult[] {
  if (action === null) return [];
  const [start = action] = action.repeats;
  const keepsEarlier = action.request !== null || action.isAutomatic;
  const reads: ReadResult[] = [];
  for (const { fact, at, event } of recentFacts(run)) {
    if (keepsEarlier ? at < start.at - READING_MS : event < start.event) break;
    const read = readResultOf(fact);
    if (read !== null) reads.unshift(read);
  }
  return reads;
}
