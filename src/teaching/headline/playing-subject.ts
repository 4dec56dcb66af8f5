/*
 * Chooses the subject of a playing run. After the leader has crashed, it is first that action with its question ("You
 * crashed the leader, S3. Who takes over?"), and then the conclusion ("S1 took over"). If the old leader returns and
 * deletes an entry, that outcome takes the title. The order of the conditions is the rule.
 */
import { factTrait } from '../../core/history/fact-traits.js';
import {
  isRefusedCandidate,
  outcomesSince,
  findWinSinceAction,
} from '../../core/history/record/run-record.js';
import type { RunOutcome } from '../../core/history/record/outcome-types.js';
import { conclusionOf } from '../episodes/episode-types.js';
import { findClosedEpisode, type EpisodeReport } from '../episodes/episode.js';
import { isRefusal, type LatestAction } from '../episodes/latest-action.js';
import { isCycle } from '../episodes/open-question.js';
import { isAnswer, isRoutineUnder } from '../episodes/shown-outcome.js';
import type { HeadlineSubject } from './subject.js';

/** `isFast` leaves out questions and single random faults, which nobody could read at a high speed. */
export function choosePlayingSubject(report: EpisodeReport, isFast: boolean): HeadlineSubject {
  const { episode, action, outcome, noOpCommitter } = report;
  const question = episode.phase === 'open' ? episode.opening : null;
  if (outcome !== null) return { kind: 'outcome', outcome };
  if (isCycle(question)) return { kind: 'question', question };
  if (question?.kind === 'random-faults')
    return (isFast ? null : findLatestFault(report)) ?? { kind: 'question', question };
  if (noOpCommitter !== null && episode.phase !== 'open')
    return { kind: 'no-op', leader: noOpCommitter, episode };
  if (action !== null && !isAnswered(action, report))
    return {
      kind: 'action',
      action,
      episode,
      isBare: isRefusal(action) || (isFast && question !== null),
    };
  return episode.phase === 'open'
    ? { kind: 'question', question: episode.opening }
    : { kind: 'conclusion', episode };
}

/** Returns the latest random fault, or a win that has followed it. */
function findLatestFault({ action, moment }: EpisodeReport): HeadlineSubject | null {
  if (action === null) return null;
  const win = findWinSinceAction(moment.record);
  if (win !== null) return { kind: 'outcome', outcome: win };
  return action.fact.kind === 'weather-set'
    ? null
    : { kind: 'action', action, episode: findClosedEpisode(moment), isBare: true };
}

/** Returns true once the action has a result, which then replaces the action in the title. */
function isAnswered(action: LatestAction, { episode, moment }: EpisodeReport): boolean {
  // A lost election replaces the action, unless the action itself decided it. A pre-vote's retry is no news.
  if (episode.phase === 'decided' && episode.outcome.kind === 'lost-election')
    return episode.outcome.event > action.event || action.fact.kind === 'pre-vote-started';
  const outcomes = outcomesSince(moment.record, action.event);
  // The title must not return to the action. A failed election is never the result of a client's request.
  const hasHadTitle = (outcome: RunOutcome): boolean =>
    episode.phase === 'open'
      ? outcome.kind !== 'lost-election' && !isRoutineUnder(episode.opening, outcome, action)
      : outcome.kind === 'split-election' || outcome.kind === 'deletion';
  if (outcomes.some((one) => hasHadTitle(one) && (action.request === null || isAnswer(one))))
    return true;
  // The headline does not tell a failed pre-vote during another election, so its question is still the same.
  const isUndecided =
    action.refusedRequest === undefined &&
    episode.phase === 'open' &&
    episode.opening.kind === 'election' &&
    !action.since.some(({ fact }) => factTrait(fact, 'episode') === 'result') &&
    !outcomes.some(
      (one) => one.kind === 'lost-election' && isRefusedCandidate(one) && !one.isPreVote,
    );
  if (action.isSettled) return !isUndecided;
  // A timeout that the user did not force stays in the title only while its election is undecided.
  if (factTrait(action.fact, 'episode') === null)
    return episode.phase !== 'open' || episode.opening.kind !== 'election';
  if (episode.phase === 'open') return false;
  const conclusion = conclusionOf(episode);
  return conclusion.kind === 'still-leads' && conclusion.caughtUp.length > 0;
}
