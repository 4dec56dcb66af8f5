/*
 * Decides what the headline reports during playback. An episode is something that takes several events, such as a write
 * or an election. While it is open, the headline asks a question (`open-question.ts`). Once it is decided, the headline gives
 * the outcome. If nothing can progress, it describes the cluster's situation.
 * What has happened is read from the run's record.
 */
import type { Moment } from '../../core/history/moment.js';
import {
  isRefusedCandidate,
  outcomesSince,
  latestActionEventOf,
  recordUpTo,
  findWinSinceAction,
} from '../../core/history/record/run-record.js';
import type { NodeId } from '../../core/raft/node.js';
import { type World } from '../../core/simulation/world.js';
import type { RunOutcome } from '../../core/history/record/outcome-types.js';
import { findCurrentSplit } from '../explain/current-split.js';
import { classifySituation } from '../explain/situations/classify-cluster-situation.js';
import { isCorrectFixedMemberCluster, isEntryCommitted } from '../explain/entry-status.js';
import {
  isCausedByNonMembers,
  type ClusterSituation,
} from '../explain/situations/situation-types.js';
import { type ClosedEpisode, type Episode } from './episode-types.js';
import { findLatestAction, type LatestAction } from './latest-action.js';
import { findLostElection, type CurrentLoss } from './lost-election.js';
import {
  isCampaigning,
  canAnyServerLead,
  findOpenQuestion,
  isCycle,
  type OpenQuestion,
} from './open-question.js';
import { findClusterResult } from './cluster-result.js';
import { findNoOpCommit, findRequestResult, isStuck } from './request-result.js';
import { findRecentDeviation, type RecentDeviation } from './recent-deviation.js';
import { findShownOutcome, listTrueOutcomes, type ShownOutcome } from './shown-outcome.js';

/** What a playing run's headline can be about. `choosePlayingSubject` picks one of these. */
export interface EpisodeReport {
  /** The moment that the report describes. It is the previous one while a result is being animated. */
  readonly moment: Moment;
  readonly episode: Episode;
  readonly action: LatestAction | null;
  /** An outcome that has followed the action, and takes the title from the episode. */
  readonly outcome: ShownOutcome | null;
  /** The leader, if the commit of its no-op entry is what ended the episode. Otherwise it is null. */
  readonly noOpCommitter: NodeId | null;
  /** A step that correct Raft would not have taken, unless an outcome has followed. It replaces the whole headline. */
  readonly deviation: RecentDeviation | null;
}

/**
 * Collects what the headline can be about. For example, after "Heal" in a partition, the action is the repair, the episode
 * says that the new leader still leads, and the outcome is that the old leader has stepped down.
 *
 * While the moment's event is being animated, the second argument is the world before that event. The earlier question is
 * then kept, so that the diagram reveals the result before the text does.
 */
export function reportEpisode(moment: Moment, beforeHighlight: World | null = null): EpisodeReport {
  const before = beforeHighlight === null ? moment : momentBefore(moment, beforeHighlight);
  // A loss can have the title until the next election is won.
  const isWinAnimated =
    before !== moment && findWinSinceAction(moment.record)?.event === moment.world.events;
  if (isWinAnimated && findRefusedCandidate(before) !== null) return reportEpisode(before);
  const earlier = beforeHighlight && shownOpening(before);
  const current = shownOpening(moment);
  const opening = earlier ?? current;
  const episode: Episode =
    opening === null ? findClosedEpisode(moment) : { phase: 'open', opening };
  const shown = earlier === null ? moment : before;
  const action = findLatestAction(shown);
  const deviation = [opening, current].some(isCycle) ? null : findRecentDeviation(moment, action);
  const isWorking =
    episode.phase === 'decided' ||
    (episode.phase === 'waiting' && !isCausedByNonMembers(episode.situation));
  const sinceDeviation = deviation === null ? [] : outcomesSince(before.record, deviation.event);
  // A deviation has replaced the question, which must not come back for a routine outcome.
  const [successor] =
    deviation !== null && episode.phase === 'open' ? listTrueOutcomes(before, deviation.event) : [];
  return {
    moment: shown,
    episode,
    action,
    outcome: successor ?? findShownOutcome(before, episode, action),
    noOpCommitter: (isWorking ? findNoOpCommit(moment)?.leader.id : null) ?? null,
    deviation: sinceDeviation.every(isRepeatedLoss) ? deviation : null,
  };
}

const isRepeatedLoss = (outcome: RunOutcome): boolean =>
  outcome.kind === 'lost-election' && outcome.isRepeat;

/** Takes back a moment's event as far as a question depends on it, so that no question appears once it is answered. */
const momentBefore = (moment: Moment, world: World): Moment => ({
  ...moment,
  world,
  record: recordUpTo(moment.record, world.events),
});

/**
 * Returns the lost election that takes the title. A candidate without a majority is only a side effect, and servers
 * that are not members have their own explanation. A failed pre-vote does not interrupt another server's election, and
 * an election that the user has cut short does not interrupt the next.
 */
function findRefusedCandidate(moment: Moment): CurrentLoss | null {
  const loss = findLostElection(moment);
  if (loss === null || !isRefusedCandidate(loss)) return null;
  const action = moment.record.actions.last();
  if (action?.fact.kind === 'timed-out-by-hand' && action.event === loss.event) return null;
  if (loss.isPreVote && moment.world.servers.some(isCampaigning)) return null;
  return isCausedByNonMembers(classifySituation(moment.world)) ? null : loss;
}

/**
 * Returns the question that the headline asks, such as "Who takes over?", if there is one. Returns null after a stuck
 * request or a lost election, because that result must be shown at once, unless it is one of many.
 */
function shownOpening(moment: Moment): OpenQuestion | null {
  const isAnswered = findRefusedCandidate(moment) !== null || isStuck(findRequestResult(moment));
  const opening = findOpenQuestion(moment);
  return isAnswered && !isCycle(opening) && opening?.kind !== 'random-faults' ? null : opening;
}

/**
 * Returns the outcome of the last request, election or action. If there is none, returns the situation in which the
 * cluster is waiting.
 */
export function findClosedEpisode(moment: Moment): ClosedEpisode {
  const situation = classifySituation(
    moment.world,
    (index, entry) => isEntryCommitted(moment, index, entry) === true,
  );
  const canAnyLead = canAnyServerLead(moment.world);
  const waiting = {
    phase: 'waiting',
    situation: withRecentWin(moment, situation),
    canAnyLead,
  } as const;
  if (situation.kind === 'no-replies' || !canAnyLead) return waiting;
  const outcome =
    findRefusedCandidate(moment) ??
    findRequestResult(moment) ??
    findCurrentSplit(moment) ??
    (isCausedByNonMembers(situation) ? null : findClusterResult(moment));
  return outcome === null ? waiting : { phase: 'decided', outcome };
}

/** Marks a steady leader whose election is the latest news. A first election has no other conclusion. */
function withRecentWin(moment: Moment, situation: ClusterSituation): ClusterSituation {
  if (situation.kind !== 'steady' || !isCorrectFixedMemberCluster(moment)) return situation;
  for (const outcome of outcomesSince(moment.record, latestActionEventOf(moment.record) - 1)) {
    if (outcome.kind === 'won-election' && outcome.term === situation.term)
      return { ...situation, hasJustWon: 2 * outcome.voters.length > situation.nodes };
    if (outcome.kind === 'committed-write') break;
  }
  return situation;
}
