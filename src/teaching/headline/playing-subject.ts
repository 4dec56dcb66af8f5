/*
 * Chooses the subject of a playing run. After the leader has crashed, it is first that action with its question ("You
 * crashed the leader, S3. Who takes over?"), and then the conclusion ("S1 took over"). If the old leader returns and
 * deletes an entry, that news takes the title. The order of the conditions is the rule.
 */
import { factTrait } from '../../core/history/fact-traits.js';
import { isRefusedCandidate, outcomesSince } from '../../core/history/record/run-record.js';
import { readResultOf } from '../../core/history/read-results.js';
import { conclusionOf } from '../episodes/episode-types.js';
import { findClosedEpisode, type EpisodeReport } from '../episodes/episode.js';
import { isRefusal, type LatestAction } from '../episodes/latest-action.js';
import { isCycle } from '../episodes/open-question.js';
import { findSideEffects } from '../episodes/side-effects.js';
import { recentFacts } from '../explain/recent-facts.js';
import type { HeadlineSubject } from './subject.js';

/** `isFast` leaves out questions and single random faults, which nobody could read at a high speed. */
export function choosePlayingSubject(report: EpisodeReport, isFast: boolean): HeadlineSubject {
  const { episode, action, news, interimResult, noOpCommitter } = report;
  const question = episode.phase === 'open' ? episode.opening : null;
  if (isCycle(question)) return { kind: 'question', question };
  const answer = findAnswerAmidOtherNews(report);
  if (answer !== null) return answer;
  if (question?.kind === 'random-faults')
    return (isFast ? null : findLatestFault(report)) ?? { kind: 'question', question };
  if (news !== null) return { kind: 'news', news };
  if (noOpCommitter !== null && episode.phase !== 'open')
    return { kind: 'no-op', leader: noOpCommitter, episode };
  if (action !== null && !isAnswered(action, report))
    return {
      kind: 'action',
      action,
      episode,
      isBare: isRefusal(action) || (isFast && question !== null),
    };
  if (interimResult !== null) return { kind: 'news', news: interimResult };
  return episode.phase === 'open'
    ? { kind: 'question', question: episode.opening }
    : { kind: 'conclusion', episode };
}

/**
 * Returns the answer to the user's read or write, if it is the latest news and the episode is about something else. That
 * happens with automatic requests, with random faults, and after a quick second action.
 */
function findAnswerAmidOtherNews({
  episode,
  action,
  moment,
}: EpisodeReport): HeadlineSubject | null {
  const topic = episode.phase === 'open' ? episode.opening : conclusionOf(episode);
  const isEndless = topic.kind === 'random-faults' || topic.kind === 'committing';
  if (action === null || topic.kind === 'read' || (episode.phase === 'open' && !isEndless))
    return null;
  const outcome = moment.record.outcomes.last();
  const facts = [...recentFacts(moment, Math.max(action.event, outcome?.event ?? 0) - 1)];
  for (const { fact, event } of facts) {
    const result = readResultOf(fact);
    if (result === null) continue;
    const own = facts.filter((timed) => timed.event === event).map((timed) => timed.fact);
    return { kind: 'read', result, facts: own };
  }
  if (!isEndless || outcome?.kind !== 'committed-write') return null;
  const news = [...findSideEffects(moment, action)].find((one) => one.kind === 'committed');
  return news === undefined ? null : { kind: 'news', news };
}

/** Returns the latest random fault, or a win that has followed it. */
function findLatestFault({ action, moment }: EpisodeReport): HeadlineSubject | null {
  if (action === null) return null;
  const win = action.since.map(({ fact }) => fact).findLast(({ kind }) => kind === 'became-leader');
  if (win?.kind === 'became-leader')
    return { kind: 'news', news: { kind: 'won', node: win.node, term: win.term } };
  return action.fact.kind === 'weather-set'
    ? null
    : { kind: 'action', action, episode: findClosedEpisode(moment), isBare: true };
}

/** Returns true once the action has a result, which then replaces the action in the title. */
function isAnswered(action: LatestAction, { episode, moment }: EpisodeReport): boolean {
  // A lost election replaces the action, unless the action itself decided it. A pre-vote's retry is no news.
  if (episode.phase === 'decided' && episode.outcome.kind === 'lost-election')
    return episode.outcome.event > action.event || action.fact.kind === 'pre-vote-started';
  // The headline does not tell a failed pre-vote during another election, so its question is still the same.
  const isUndecided =
    action.refusedRequest === undefined &&
    episode.phase === 'open' &&
    episode.opening.kind === 'election' &&
    !action.since.some(({ fact }) => factTrait(fact, 'episode') === 'result') &&
    ![...outcomesSince(moment.record, action.event)].some(
      (one) => one.kind === 'lost-election' && isRefusedCandidate(one) && !one.isPreVote,
    );
  if (action.isSettled) return !isUndecided;
  // A timeout that the user did not force stays in the title only while its election is undecided.
  if (factTrait(action.fact, 'episode') === null)
    return episode.phase !== 'open' || episode.opening.kind !== 'election';
  if (episode.phase === 'open') return false;
  const conclusion = conclusionOf(episode);
  if (conclusion.kind === 'still-leads') return conclusion.caughtUp.length > 0;
  // A failed election is never the result of a client's request.
  if (action.request !== null) return false;
  return conclusion.kind === 'split-election' && conclusion.event > action.event;
}
