import type { ClosedEpisode } from '../../teaching/episodes/episode-types.js';
import type { LatestAction } from '../../teaching/episodes/latest-action.js';
import { phrase } from '../phrases.js';

/**
 * Returns a short description of the cluster's state, which follows the action in the title, and then any reason for
 * that state. Returns no phrases if the state needs a whole line.
 */
export function shortStatePhrases(episode: ClosedEpisode, action: LatestAction) {
  const { fact, repeats } = action;
  const conclusion = episode.phase === 'decided' ? episode.outcome : episode.situation;
  switch (conclusion.kind) {
    case 'no-majority':
      return [
        phrase('too-few-run'),
        ...(conclusion.canRemoveOne ? [] : storedWritePhrases(action)),
      ];
    case 'still-leads':
    case 'committing':
      // Omit "still leads" after a client request or a changed timer, because its explanations assume a fault.
      return ['client-asked', 'timed-out-by-hand', 'timer-set'].includes(fact.kind)
        ? []
        : [phrase('still-leads', conclusion)];
    case 'blocked':
      return [phrase('is-stuck', { ...conclusion, count: repeats.length })];
    case 'disconnected':
    case 'campaign':
    case 'asking':
    case 'unheard':
    case 'replicating':
    case 'withheld':
      return episode.phase === 'waiting' && !episode.canAnyLead
        ? [
            phrase('majority-not-connected'),
            storedWritePhrases(action)[0] ?? phrase('waits-for-links'),
          ]
        : [];
    default:
      return [];
  }
}

/** Says that a request went to a leader that has been replaced, and that does not know it. */
export function oldLeaderPhrases(episode: ClosedEpisode, { request, repeats }: LatestAction) {
  const outcome = episode.phase === 'decided' ? episode.outcome : null;
  if (outcome?.kind !== 'still-leads' || request?.takenBy !== outcome.deposed) return [];
  const { leader, deposed: node } = outcome;
  return node === null
    ? []
    : [phrase('went-to-old-leader', { node, leader, count: repeats.length })];
}

/** Says what a missing majority means for the write that was just sent, if a leader has stored it. */
const storedWritePhrases = ({ request, repeats }: LatestAction) =>
  request?.isStuck === true && request.takenBy !== null
    ? [phrase('stored-without-majority', { leader: request.takenBy, count: repeats.length })]
    : [];

/** Describes where a client's request is while no leader has accepted it. Returns null for any other action. */
export function unacceptedRequestPhrase(action: LatestAction) {
  const { fact: request, since, repeats } = action;
  const count = repeats.length;
  if (action.refusedRequest !== undefined) return phrase('no-leader-took', { count });
  if (request.kind !== 'client-asked' || action.request?.takenBy !== null) return null;
  const { node, call } = request;
  const last = since.findLast(({ fact }) => 'call' in fact && fact.call === call)?.fact;
  if (last?.kind === 'client-answered') {
    if ('index' in last.answer) return null;
    const hasGivenUp = 'failure' in last.answer && last.answer.failure === 'timed-out';
    return phrase(hasGivenUp ? 'request-given-up' : 'request-failed', { call });
  }
  return last?.kind === 'client-forwarded'
    ? phrase('was-forwarded', { ...last, count })
    : phrase('waits-at', { node, call, count });
}
