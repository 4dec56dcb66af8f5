import { factTrait } from '../../../core/history/fact-traits.js';
import {
  subjectOf,
  type ClosedEpisode,
  type Episode,
  type EpisodeReport,
} from '../../../teaching/episodes/episode.js';
import { isRefusedVote, type LatestAction } from '../../../teaching/episodes/latest-action.js';
import { actionPhrase } from '../../../i18n/describe/actions.js';
import { openingPhrases } from '../../../i18n/describe/openings.js';
import { sideEffectPhrases } from '../../../i18n/describe/side-effects.js';
import {
  shortStatePhrases,
  untakenRequestPhrase,
} from '../../../i18n/describe/state-after-action.js';
import {
  factHeadlinePhrases,
  outcomeHeadlinePhrases,
  situationHeadlinePhrases,
} from '../../../i18n/format-headlines.js';
import type { Phrase } from '../../../i18n/phrases.js';

export interface HeadlinePhrases {
  readonly title: readonly Phrase[];
  readonly why: readonly Phrase[];
}

/** The title of an outcome or a situation, with all its reasons. */
export function closedEpisodePhrases(episode: ClosedEpisode): HeadlinePhrases {
  const phrases =
    episode.phase === 'decided'
      ? outcomeHeadlinePhrases(episode.outcome)
      : situationHeadlinePhrases(episode.situation);
  return { title: phrases.slice(0, 1), why: phrases.slice(1) };
}

/**
 * The headline of a playing run. The title names the latest action, and the state supplies the rest. The second line
 * gives the latest side effect, or else one reason. At a high speed there is no time for questions or random faults.
 */
export function episodePhrases(
  { episode, action, sideEffects }: EpisodeReport,
  isFast: boolean,
): HeadlinePhrases {
  const isRandom = hasRandomFaults(episode);
  if (isRandom && (isFast || action === null || action.fact.kind === 'weather-set'))
    return statePhrases(episode);
  const { title, why } =
    action !== null && (isRandom || !isAnswered(action, episode))
      ? phrasesAfterAction(action, episode, isFast)
      : statePhrases(episode);
  const reason = why.slice(0, 1);
  if (sideEffects.length === 0) return { title, why: reason };
  // Most lost elections also depose the leader, which must not hide why the server lost.
  const isLost = episode.phase === 'decided' && episode.outcome.kind === 'lost-election';
  return {
    title,
    why: [
      ...(isLost && sideEffects[0]?.kind === 'stepped-down' ? reason : []),
      ...sideEffects.flatMap<Phrase>(sideEffectPhrases),
    ],
  };
}

const hasRandomFaults = (episode: Episode): boolean =>
  episode.phase === 'open' && episode.opening.kind === 'random-faults';

const statePhrases = (episode: Episode): HeadlinePhrases =>
  episode.phase === 'open'
    ? { title: openingPhrases(episode.opening, null), why: [] }
    : closedEpisodePhrases(episode);

/** True once the state is the result of an action, and takes its place in the title. */
function isAnswered(action: LatestAction, episode: Episode): boolean {
  if (action.isSettled) return true;
  // A server's own timeout only introduces a question about the winner.
  if (factTrait(action.fact, 'episode') === null)
    return episode.phase !== 'open' || episode.opening.kind !== 'election';
  if (episode.phase === 'open') return false;
  const subject = subjectOf(episode);
  if (subject.kind === 'still-leads') return subject.caughtUp.length > 0;
  if (subject.kind === 'lost-election' && action.fact.kind === 'timed-out-by-hand')
    return subject.reason !== 'no-majority';
  const isFailedElection = subject.kind === 'split' || subject.kind === 'lost-election';
  return isFailedElection && action.since.some(({ fact }) => isRefusedVote(fact));
}

function phrasesAfterAction(
  action: LatestAction,
  episode: Episode,
  isFast: boolean,
): HeadlinePhrases {
  const own = factHeadlinePhrases(action.fact);
  const short = actionPhrase(action);
  const named = short === null ? own.slice(0, 1) : [short];
  const state = statePhrases(episode);
  if (hasRandomFaults(episode)) return { title: named, why: state.title };
  const request = untakenRequestPhrase(action);
  if (request !== null || factTrait(action.fact, 'episode') === 'refusal') {
    const title = request === null ? named : [...named, request];
    return {
      title,
      why: request !== null && episode.phase === 'waiting' ? state.title : own.slice(1),
    };
  }
  if (episode.phase === 'open') {
    return {
      title: isFast ? named : [...named, ...openingPhrases(episode.opening, action)],
      why: [],
    };
  }
  const [status, ...reasons] = shortStatePhrases(episode, action);
  return status === undefined
    ? { title: named, why: state.title }
    : { title: [...named, status], why: [...reasons, ...state.why] };
}
