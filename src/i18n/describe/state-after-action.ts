import type { ClosedEpisode } from '../../teaching/episodes/episode-types.js';
import type { LatestAction } from '../../teaching/episodes/latest-action.js';
import { phrase } from '../phrases.js';
import { conclusionTitle } from './conclusion-titles.js';

/** Returns the short description of the cluster's state that follows an action in the title, or null if there is none. */
export function stateAfterActionPhrase(episode: ClosedEpisode, { fact, repeats }: LatestAction) {
  const conclusion = episode.phase === 'decided' ? episode.outcome : episode.situation;
  if (conclusion.kind === 'no-majority') return phrase('too-few-run');
  if (episode.phase === 'waiting' && !episode.canAnyLead && conclusion.kind !== 'voters-down')
    return phrase('majority-not-connected');
  switch (conclusion.kind) {
    case 'still-leads':
    case 'committing':
      // After a client request or a changed timer, nobody has doubted that the leader still leads.
      return ['client-asked', 'timed-out-by-hand', 'timer-set'].includes(fact.kind)
        ? null
        : phrase('still-leads', conclusion);
    case 'stuck-write':
    case 'stuck-read':
      return phrase('is-stuck', { ...conclusion, count: repeats.length });
    case 'no-replies':
      return phrase('gets-too-few-replies', conclusion);
    default:
      return conclusionTitle(episode);
  }
}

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
