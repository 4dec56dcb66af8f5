import { factTrait } from '../../core/history/fact-traits.js';
import type { Moment } from '../../core/history/moment.js';
import { isRefusedVote, startsElection } from '../../core/history/news.js';
import type { Fact } from '../../core/simulation/facts.js';
import { findLastFact } from '../explain/recent-facts.js';
import { conclusionOf } from './episode-types.js';
import { findClosedEpisode } from './episode.js';

/** Returns the number of the event that brought about what the headline says between events. */
export function findConcludingEvent(moment: Moment): number {
  const conclusion = conclusionOf(findClosedEpisode(moment));
  const lastEventWith = (matches: (fact: Fact) => boolean): number =>
    (findLastFact(moment, matches) ?? moment.feed.last())?.event ?? 0;
  if (conclusion.kind === 'still-leads' && conclusion.caughtUp.length > 0)
    return lastEventWith(
      (fact) =>
        (fact.kind === 'append-accepted' || fact.kind === 'snapshot-installed') &&
        conclusion.caughtUp.includes(fact.node),
    );
  if ('event' in conclusion) return conclusion.event;
  if (conclusion.kind === 'steady') return lastEventWith(({ kind }) => kind === 'became-leader');
  if (['campaign', 'asking'].includes(conclusion.kind))
    return lastEventWith((fact) => startsElection(fact) || isRefusedVote(fact));
  return lastEventWith((fact) => factTrait(fact, 'episode') !== null);
}
