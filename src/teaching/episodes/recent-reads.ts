import { ageOf } from '../../core/history/event-age.js';
import type { Moment } from '../../core/history/moment.js';
import { keyReadBy, readResultOf, type ReadResult } from '../../core/history/read-results.js';
import type { LatestAction } from './latest-action.js';
import { recentFacts } from '../explain/recent-facts.js';

export interface RecentRead extends ReadResult {
  /** True if a client sent a write after this read, and before its result. The result need not include that write. */
  readonly precedesWrite?: boolean;
}

/** The time that a viewer needs to take in a result, in simulated ms. It is two seconds at the default speed. */
const READING_MS = 40;

/**
 * Returns what reads have returned since the latest action, oldest first. Random faults can follow each other quickly,
 * so the results from shortly before such a fault are included. A result from before the latest request never is,
 * because it would look like a stale read.
 */
export function findRecentReads(
  moment: Moment,
  action: LatestAction | null,
): readonly RecentRead[] {
  if (action === null) return [];
  const [start = action] = action.repeats;
  const reads: ReadResult[] = [];
  for (const timed of recentFacts(moment)) {
    const { fact, event, isAutomatic } = timed;
    const isOld = action.isAutomatic
      ? ageOf(timed, moment) - ageOf(start, moment) > READING_MS
      : event < start.event;
    if (isOld || timed.refusedRequest !== undefined) break;
    if (fact.kind === 'client-asked' && !isAutomatic)
      return reads.map((read) => ({ ...read, precedesWrite: keyReadBy(fact.command) === null }));
    const read = readResultOf(fact);
    if (read !== null) reads.unshift(read);
  }
  return reads;
}
