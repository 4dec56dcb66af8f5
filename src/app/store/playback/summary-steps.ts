/*
 * Finds the step that sums up what has happened: a conclusion, or the step that names a cycle. For example, after the
 * leader has crashed, the steps show a timeout, the votes and the win. When the replies to the winner's heartbeats have
 * arrived, one more step says "S3 took over". That step does not depend on what the user does afterwards.
 */
import { nextMoment, type Moment } from '../../../core/history/moment.js';
import { isAtNews } from '../../../core/history/activity.js';
import { lookaheadEndOf, playWhileQuiet } from '../../../core/history/quiet-future.js';
import type { World } from '../../../core/simulation/world.js';
import { conclusionOf } from '../../../teaching/episodes/episode-types.js';
import { findClosedEpisode } from '../../../teaching/episodes/episode.js';
import { isAtImpossibleAction } from '../../../teaching/explain/recent-facts.js';
import { namesCycle } from '../../../teaching/headline/cycle-subject.js';
import type { PastMoments } from '../../../teaching/spans/span-events.js';
import { isRoutineLastArrival } from './step-events.js';
import type { RunEvent } from '../../../teaching/annotations/annotation-types.js';

export interface SummaryStep {
  readonly kind: 'conclusion' | 'cycle';
  readonly moment: Moment;
}

/** Returns the way to play on from a moment as if the user did nothing. That is the future which a live step has seen. */
export const peekWithoutActions = (moment: Moment, { peek }: PastMoments): PastMoments['peek'] =>
  moment.isObserved ? peek : nextMoment;

export const wouldStayQuiet = (moment: Moment, past: PastMoments): boolean =>
  playWhileQuiet(moment, peekWithoutActions(moment, past)) !== null;

/** Returns the moment of the latest news. An impossible action changes nothing, so it does not count. */
function findLatestNews(moment: Moment, past: PastMoments): Moment {
  const event = moment.activity.periods.last()?.lastEvent ?? 0;
  const news = event === moment.world.events ? moment : past.at(event);
  return isAtImpossibleAction(news) ? findLatestNews(past.at(event - 1), past) : news;
}

/** True if a conclusion says what an earlier step has said, as "S5 has committed x = 1" does after "S5 commits entry 1". */
function repeatsEarlierStep(moment: Moment, news: Moment): boolean {
  const result = conclusionOf(findClosedEpisode(moment));
  // The step of a fault says already that the leader can reach a majority without the absent servers.
  if (result.kind === 'still-leads')
    return result.event === news.world.events && result.absent.length > 0;
  return ['committed-write', 'served-read', 'steady', 'no-majority', 'disconnected'].includes(
    result.kind,
  );
}

/** Returns the step that sums up the latest news at a moment. It is null if more news comes first, or if it would add nothing. */
export function findSummaryStep(from: Moment, past: PastMoments): SummaryStep | null {
  const news = findLatestNews(from, past);
  let hasRested = false;
  // The news itself can be the summary, such as a first reply that its receiver ignores.
  for (let before = past.at(Math.max(0, news.world.events - 1)); ;) {
    const moment = past.peek(before);
    if (moment === before || moment.world.time > lookaheadEndOf(news.world)) return null;
    const isLater = moment.world.events > news.world.events;
    if (isLater && isAtNews(moment) && !isAtImpossibleAction(moment)) return null;
    if (namesCycle(moment, past)) return { kind: 'cycle', moment };
    const isArrival = moment.world.event.kind !== 'command';
    if (!hasRested && isArrival && isRoutineLastArrival(before.world, moment)) {
      hasRested = true;
      if (wouldStayQuiet(moment, past))
        return repeatsEarlierStep(moment, news) ? null : { kind: 'conclusion', moment };
    }
    before = moment;
  }
}

/** Only the first arrival that leaves nothing in flight can be a conclusion, so the search is skipped deep in a quiet stretch. */
export function isConclusionStep(before: World, moment: Moment, past: PastMoments): boolean {
  const { world, activity } = moment;
  const isRecent = world.time <= lookaheadEndOf({ ...world, time: activity.newsAt });
  if (!isRecent || !isRoutineLastArrival(before, moment)) return false;
  return findSummaryStep(moment, past)?.moment.world.events === world.events;
}

/** Says whether the step that ends with an event sums up the run. */
export function summaryKindOf(
  event: RunEvent | undefined,
  past: PastMoments,
): SummaryStep['kind'] | null {
  if (event === undefined) return null;
  if (namesCycle(event.moment, past)) return 'cycle';
  return isConclusionStep(event.before, event.moment, past) ? 'conclusion' : null;
}
