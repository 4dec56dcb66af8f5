import type { RunEvent } from '../annotations/annotation-types.js';
import { eventsLike, type RecentEvents } from '../annotations/highlight.js';
import { findLastFact } from '../explain/recent-facts.js';
import { isAction } from '../../core/history/timed-fact.js';
import { factTrait } from '../../core/history/fact-traits.js';

/** Lists the events that a stop at `latest` explains: the similar ones since the last action or result. */
export function eventsOfStop(latest: RunEvent, recent: RecentEvents): RecentEvents {
  const since = findLastFact(
    latest.moment,
    (fact, timed) =>
      timed.event < latest.after.events &&
      (isAction(timed) || factTrait(fact, 'episode') === 'result'),
  );
  return eventsLike(latest, recent).filter(({ after }) => after.events >= (since?.event ?? 0));
}
