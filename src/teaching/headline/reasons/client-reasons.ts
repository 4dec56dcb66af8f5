/*
 * The reasons that say what the clients of automatic requests have experienced. For example, "S1 took over" gets "No write
 * was answered for 412 ms, and 3 were refused."
 */
import type { Moment } from '../../../core/history/moment.js';
import { itemsSince, countUpTo } from '../../../core/history/record/latest-items.js';
import { findLeader } from '../../../core/simulation/world.js';
import { areCommitsSafe } from '../../explain/entry-status.js';
import { because } from '../reason.js';

/** Lists the cost of an outage that has ended after an event, and what became of the writes without an answer. */
export function listOutageReasons(moment: Moment, afterEvent: number) {
  const [outage] = itemsSince(moment.record.outages, afterEvent);
  const { committed, lost } = countUnansweredResults(moment, outage?.from.event ?? afterEvent);
  if (outage === undefined)
    return [committed > 0 && because('unanswered-committed', { committed })];
  const values = { ms: outage.at - outage.from.at, refused: outage.refused, committed, lost };
  return [
    committed > 0 && lost > 0 && because('outage-both', values),
    lost > 0 && because('outage-lost', values),
    committed > 0 && because('outage-committed', values),
    because(outage.refused > 0 ? 'outage-refused' : 'outage', values),
  ];
}

/** Says that the automatic requests find no leader, once the first has been refused. */
export function listRefusedRequestReasons({ world, record }: Moment) {
  const request = record.calls.unsent.last();
  const isRefusing =
    world.stream !== null &&
    findLeader(world) === null &&
    request?.isAutomatic === true &&
    request.event > (record.leaderless.last()?.start?.event ?? 0);
  return [isRefusing && because('requests-find-no-leader')];
}

/** Counts the results after an event. With a bug or a lost disk, none of them is final. */
function countUnansweredResults(
  moment: Moment,
  afterEvent: number,
): Record<'committed' | 'lost', number> {
  const { results } = moment.record.unanswered;
  if (!areCommitsSafe(moment)) return { committed: 0, lost: 0 };
  const earlier = countUpTo(results, afterEvent);
  const committedUpTo = (count: number): number =>
    count === 0 ? 0 : results.at(count).committedSoFar;
  const committed = committedUpTo(results.length) - committedUpTo(earlier);
  return { committed, lost: results.length - earlier - committed };
}
