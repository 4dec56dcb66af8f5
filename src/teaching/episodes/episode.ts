/*
 * Decides what the headline reports during playback. An episode is something that takes several events, such as a write
 * or an election. While it is open, the headline asks a question (`open-question.ts`). Once it is decided, the headline gives
 * the outcome. If nothing can progress, it describes the cluster's situation. A second line shows a side effect of the
 * latest action. Episodes are not stored, but derived from the world and its recent facts.
 */
import type { BugName } from '../../core/edits/bugs.js';
import type { Moment } from '../../core/history/moment.js';
import { isRefusedCandidate, outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import type { WonElection } from '../../core/history/outcomes/outcome-types.js';
import type { NodeId } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { findCurrentSplit } from '../explain/current-split.js';
import { classifySituation } from '../explain/situations/classify-cluster-situation.js';
import { isCorrectFixedMemberCluster, isEntryCommitted } from '../explain/entry-status.js';
import {
  isCausedByNonMembers,
  type ClusterSituation,
} from '../explain/situations/situation-types.js';
import { findClientDisagreement, type ClientDisagreement } from './client-disagreement.js';
import {
  findElectionCause,
  findSettingCausingElections,
  findTieBreak,
  type ElectionCause,
  type SettingCausingElections,
} from './election-cause.js';
import {
  describesOutcome,
  findLateWin,
  findNewestOutcome,
  findNews,
  findUnstatedEffects,
} from './effect-selection.js';
import { conclusionOf, type ClosedEpisode, type Episode } from './episode-types.js';
import { findLatestAction, type LatestAction } from './latest-action.js';
import { findLostElection, type CurrentLoss } from './lost-election.js';
import { canAnyServerLead, findOpenQuestion, isCycle, type OpenQuestion } from './open-question.js';
import { findClusterResult } from './cluster-result.js';
import { findLastFact, isAction, recentFacts } from '../explain/recent-facts.js';
import { findNoOpCommitter, findRequestResult } from './request-result.js';
import {
  findActiveDeviatingBug,
  findRecentDeviation,
  type RecentDeviation,
} from './recent-deviation.js';
import { findSideEffects, type SideEffect } from './side-effects.js';
import { findRecentReads, type RecentRead } from './recent-reads.js';
import { findTimerResult, type TimerResult } from './timer-result.js';
import { factTrait } from '../../core/history/fact-traits.js';
import type { Fact } from '../../core/simulation/facts.js';
import { isRefusedVote, startsElection } from '../../core/history/news.js';
import type { StoredEntries } from '../../core/history/equal-commands.js';
import type { InitialDisks } from '../../core/history/placeholder-command.js';

/** The data for the headline during playback. */
export interface EpisodeReport {
  readonly episode: Episode;
  readonly action: LatestAction | null;
  /**
   * The side effects for the headline's second line. This is the latest effect that the title does not already mention.
   * If a commit caused that effect, the commit is listed first.
   */
  readonly sideEffects: readonly SideEffect[];
  /** The run's newest outcome, if it followed the action and is not the episode's own. It takes the title. */
  readonly news: SideEffect | null;
  /** The leader's win, if it followed the latest action and had seemed impossible. */
  readonly lateWin: WonElection | null;
  /** The results of recent reads that the title does not give, oldest first. */
  readonly reads: readonly RecentRead[];
  /** The leader, if the commit of its no-op entry is what ended the episode. Otherwise it is null. */
  readonly noOpCommitter: NodeId | null;
  readonly settingsCause: SettingCausingElections | null;
  readonly electionCause: ElectionCause | null;
  readonly timerResult: TimerResult | null;
  readonly disagreement: ClientDisagreement | null;
  /** A step that correct Raft would not have taken, if it is the latest news. It replaces the whole headline. */
  readonly deviation: RecentDeviation | null;
  /** A bug that has made a server deviate, if the headline names a cycle. */
  readonly cycleBug: BugName | null;
  /** The state of a cluster with random faults, whose episode never ends. */
  readonly amidFaults: ClosedEpisode | null;
  readonly initialDisks: InitialDisks;
  readonly storedEntries: StoredEntries;
}

/**
 * Collects the data for the headline at a moment. While the moment's event is being animated, the second argument is
 * the world before that event. The earlier question and side effect are then kept, so that the diagram reveals the
 * result before the text does.
 */
export function reportEpisode(moment: Moment, beforeHighlight: World | null = null): EpisodeReport {
  const before = beforeHighlight === null ? moment : { ...moment, world: beforeHighlight };
  const earlier = beforeHighlight && shownOpening(before);
  const opening = earlier ?? shownOpening(moment);
  const episode: Episode =
    opening === null ? findClosedEpisode(moment) : { phase: 'open', opening };
  const shown = earlier === null ? moment : before;
  const action = findLatestAction(shown);
  const since = action && (action.repeats[0] ?? action);
  const effects = [...findSideEffects(before, since)];
  const newest = findNewestOutcome(before, action, episode);
  const deviation = isCycle(opening) ? null : findRecentDeviation(moment, action);
  // `searching` is the only effect described in the present tense, so drop it once its node no longer leads.
  const sideEffects = findUnstatedEffects(moment, effects, episode).filter(
    ({ kind, node }) => kind !== 'searching' || findServer(moment.world, node)?.node.leadership,
  );
  const isWorking =
    episode.phase === 'decided' ||
    (episode.phase === 'waiting' && !isCausedByNonMembers(episode.situation));
  const noOpCommitter = isWorking ? findNoOpCommitter(moment) : null;
  const isRepairByNoOp = noOpCommitter !== null && newest?.kind === 'log-repair';
  // A deviation has replaced the episode's title, which must not come back for a lesser outcome.
  const latest = deviation && findNewestOutcome(before, deviation);
  const successors =
    deviation && episode.phase === 'open'
      ? [...outcomesSince(before.outcomes, deviation.event)]
      : [latest];
  const news =
    effects.find((effect) => latest && successors.some((one) => describesOutcome(effect, one))) ??
    (isRepairByNoOp ? null : findNews(effects, newest, episode));
  return {
    episode,
    action,
    sideEffects: latest && news ? [] : sideEffects.filter((one) => one.kind !== news?.kind),
    news,
    lateWin: findLateWin(before),
    reads:
      news === null ? findUnstatedReads(shown, action, episode) : findRecentReads(shown, action),
    noOpCommitter,
    deviation: latest === null ? deviation : null,
    cycleBug: isCycle(opening) ? findActiveDeviatingBug(moment) : null,
    amidFaults: opening?.kind === 'random-faults' ? findClosedEpisode(before) : null,
    initialDisks: moment.initialDisks,
    storedEntries: moment.safety.stored,
    settingsCause: findSettingCausingElections(before),
    electionCause:
      opening?.kind === 'election' && action
        ? (findElectionCause(before, action) ?? findTieBreak(before))
        : null,
    timerResult: findTimerResult(before),
    disagreement: findLatestClientDisagreement(before),
  };
}

/** Returns the results of recent reads, except for the result that is the episode's outcome. */
export function findUnstatedReads(
  moment: Moment,
  action: LatestAction | null,
  episode: Episode,
): readonly RecentRead[] {
  const outcome = episode.phase === 'decided' ? episode.outcome : null;
  const stated = outcome?.kind === 'read' ? outcome.result : null;
  return findRecentReads(moment, action).filter(
    ({ key, value }) => key !== stated?.key || value !== stated.value,
  );
}

/** Finds an unconfirmed or repeated client write among the entries committed since the last action or election. */
export function findLatestClientDisagreement(moment: Moment): ClientDisagreement | null {
  const start = findLastFact(
    moment,
    (fact, timed) => isAction(timed) || fact.kind === 'became-leader',
  );
  const facts = Array.from(recentFacts(moment, (start?.event ?? 1) - 1), ({ fact }) => fact);
  return findClientDisagreement(moment, facts);
}

const isCampaigning = ({ status, node }: RaftServer): boolean =>
  status === 'up' && node.candidacy?.term === node.currentTerm;

/**
 * Returns the lost election that takes the title. A candidate without a majority is only a side effect, and servers
 * that are not members have their own explanation. A failed pre-vote does not interrupt another server's election.
 */
function findRefusedCandidate(moment: Moment): CurrentLoss | null {
  const loss = findLostElection(moment);
  if (loss === null || !isRefusedCandidate(loss)) return null;
  if (loss.isPreVote && moment.world.servers.some(isCampaigning)) return null;
  return isCausedByNonMembers(classifySituation(moment.world)) ? null : loss;
}

/**
 * Returns the question that the headline asks, such as "Who takes over?", if there is one. Returns null after a blocked
 * request or a lost election, because that result must be shown at once, unless it is one of many.
 */
function shownOpening(moment: Moment): OpenQuestion | null {
  const isAnswered =
    findRefusedCandidate(moment) !== null || findRequestResult(moment)?.kind === 'blocked';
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
  const action = findLastFact(moment, (_, timed) => isAction(timed));
  for (const outcome of outcomesSince(moment.outcomes, (action?.event ?? 1) - 1)) {
    if (outcome.kind === 'won-election' && outcome.term === situation.term)
      return { ...situation, hasJustWon: 2 * outcome.voters.length > situation.nodes };
    if (outcome.kind === 'committed-write') break;
  }
  return situation;
}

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
