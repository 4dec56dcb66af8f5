import type { Moment } from '../../../core/history/moment.js';
import { outcomesSince } from '../../../core/history/outcomes/run-outcomes.js';
import { sideEffectPhrases } from '../../../i18n/describe/side-effects.js';
import type { Phrase } from '../../../i18n/phrases.js';
import { describesOutcome } from '../../../teaching/episodes/effect-selection.js';
import { conclusionOf } from '../../../teaching/episodes/episode-types.js';
import { findConcludingEvent, type EpisodeReport } from '../../../teaching/episodes/episode.js';
import { episodePhrases, outcomeOrSituationPhrases } from '../../store/playback/episode-phrases.js';

/** Lists the phrases with which a playing run's explanation recalls earlier headlines. Those have their own stops. */
export function earlierNewsPhrases(report: EpisodeReport, moment: Moment): readonly Phrase[] {
  const { events } = moment.world;
  const outcomes = [...outcomesSince(moment.outcomes, report.action?.event ?? 0)];
  const oldEffects = report.sideEffects.filter((effect) => {
    const described = outcomes.filter((outcome) => describesOutcome(effect, outcome));
    return described.length > 0 && described.every(({ event }) => event < events);
  });
  return [...oldEffects.flatMap<Phrase>(sideEffectPhrases), ...replacedPhrases(report, moment)];
}

/** Lists the phrases of the headline that an outcome or an action has replaced. */
function replacedPhrases(report: EpisodeReport, moment: Moment): readonly Phrase[] {
  const { episode, news, action } = report;
  const { events } = moment.world;
  const olderTitle = news === null ? [] : episodePhrases({ ...report, news: null }, false).title;
  const isAtAction = action?.event === events;
  if (episode.phase === 'open') return isAtAction ? [] : olderTitle;
  const { title, why } = outcomeOrSituationPhrases(episode);
  if (isAtAction && ['steady', 'still-leads', 'took-over'].includes(conclusionOf(episode).kind))
    return title;
  if (findConcludingEvent(moment) === events) return [];
  return news === null ? title : [...olderTitle, ...title, ...why];
}
