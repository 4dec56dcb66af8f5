/* A conclusion is the headline about an outcome. Pausing keeps it. */
import type { Moment } from '../../../core/history/moment.js';
import { reportEpisode } from '../../../teaching/episodes/episode.js';
import { isCycle } from '../../../teaching/episodes/open-question.js';

/** Returns whether the headline of a playing run tells an outcome of the latest action, or names a cycle. */
export function showsConclusion(moment: Moment): boolean {
  const outcome = moment.record.outcomes.last();
  if (outcome === undefined) return false;
  const { episode, action } = reportEpisode(moment);
  return episode.phase === 'open'
    ? isCycle(episode.opening)
    : outcome.event >= (action?.event ?? 0);
}
