/*
 * The reasons for the subjects that only a playing run has. A question gets a reason only if something is unusual, because
 * the picture is about to answer it. For example, "You crashed the leader, S3. Who takes over?" has none, whereas "S1 and S3
 * keep deposing each other" gets "They cannot hear each other, so each times out while the other leads."
 */
import { type NodeId } from '../../../core/raft/node.js';
import { isAction } from '../../../core/history/timed-fact.js';
import { latestActionOrWinOf } from '../../../core/history/record/run-record.js';
import { findLeftoverEntries } from '../../explain/leftover-entries.js';
import { findServer, findLeader } from '../../../core/simulation/world.js';
import type { Moment } from '../../../core/history/moment.js';
import { findClusterResult } from '../../episodes/cluster-result.js';
import { findElectionCause } from '../../episodes/election-cause.js';
import { conclusionOf, type ClosedEpisode } from '../../episodes/episode-types.js';
import type { FailingElections } from '../../episodes/failing-elections.js';
import { type LatestAction } from '../../episodes/latest-action.js';
import type { LeaderCycle } from '../../episodes/leader-cycle.js';
import type { OpenQuestion } from '../../episodes/open-question.js';
import { findActiveDeviatingBug } from '../../episodes/recent-deviation.js';
import { listTrueOutcomes, type ShownOutcome } from '../../episodes/shown-outcome.js';
import { findTimerResult } from '../../episodes/timer-result.js';
import { followsCorrectRules } from '../../explain/entry-status.js';
import { findRestart } from '../../explain/event-summary.js';
import { findMinorityOf } from '../../spans/obstacle.js';
import { because } from '../reason.js';
import type { SubjectOf } from '../subject.js';
import {
  listFailureSettingReasons,
  listHeldBackReasons,
  listMissedHeartbeatReasons,
  listRetryReasons,
  listLateWinReasons,
  listRivalLeaderReasons,
  listTimerReasons,
} from './cause-reasons.js';
import {
  listStepDownReasons,
  listConclusionReasons,
  listLatestCommitReasons,
  listLeftBehindReasons,
  listAnswerReasons,
} from './conclusion-reasons.js';
import { listRestartLossReasons } from './event-reasons.js';
import { listFactReasons } from './fact-reasons.js';
import { listLostDiskReasons } from './fault-reasons.js';
import { listObstacleReasons } from './obstacle-reasons.js';
import { listDueWriteReasons, listMixedFateReasons } from './commit-reasons.js';
import { listRefusedRequestReasons } from './client-reasons.js';

/** Lists the reasons for a title that names the latest action, with its question or the cluster's state. */
export function listActionReasons(
  { action, episode, isBare }: SubjectOf<'action'>,
  moment: Moment,
) {
  const { fact } = action;
  if (isBare) return listFactReasons(fact);
  return [
    ...listLostDiskReasons(fact),
    ...(fact.kind === 'timed-out-by-hand'
      ? listObstacleReasons(findMinorityOf(moment.world, fact.node))
      : []),
    ...(episode.phase === 'open'
      ? listQuestionReasons(episode.opening, action, moment)
      : listStateReasons(episode, action, moment)),
  ];
}

/** Explains why a server that is back still has an entry that the leader lacks. */
function listLeftoverReasons(node: NodeId, moment: Moment) {
  const leftovers = findLeftoverEntries(moment);
  return [leftovers?.holders.includes(node) && because('leftovers-stay', leftovers)];
}

function listStateReasons(episode: ClosedEpisode, action: LatestAction, moment: Moment) {
  const { fact, request, repeats } = action;
  const state = conclusionOf(episode);
  const [taker, count] = [request?.takenBy ?? null, repeats.length];
  const isStalled = episode.phase === 'waiting' && !episode.canAnyLead;
  const canRemoveOne = state.kind === 'no-majority' && state.canRemoveOne;
  const restart = isStalled || count > 1 ? null : findRestart(fact, moment);
  const preVote = action.since.find(
    ({ fact: one, event }) => event === action.event && one.kind === 'pre-vote-started',
  )?.fact;
  return [
    state.kind === 'still-leads' &&
      taker !== null &&
      taker === state.deposed &&
      because('went-to-old-leader', { node: taker, leader: state.leader, count }),
    isStalled &&
      !canRemoveOne &&
      request?.isStuck &&
      taker !== null &&
      because('stored-without-majority', { leader: taker, count }),
    isStalled &&
      moment.world.cuts.length > 0 &&
      state.kind !== 'no-majority' &&
      because('waits-for-links'),
    ...listRestartLossReasons(restart),
    ...(restart === null ? [] : listLeftoverReasons(restart.node, moment)),
    restart &&
      moment.world.preset !== 'memory-only' &&
      because('restarts-from-disk', { node: restart.node }),
    preVote?.kind === 'pre-vote-started' &&
      findServer(moment.world, preVote.node)?.node.currentTerm === preVote.term - 1 &&
      because('stays-in-term', preVote),
    // The title of a request that no leader has taken does not give the cluster's state.
    ...(request !== null && taker === null && !isStalled
      ? []
      : listConclusionReasons(episode, moment)),
  ];
}

export function listQuestionReasons(
  question: OpenQuestion,
  action: LatestAction | null,
  moment: Moment,
) {
  switch (question.kind) {
    case 'leader-cycle':
      return [...listDueWriteReasons(moment), ...listLeaderCycleReasons(question, moment)];
    case 'failing-elections':
      return [...listDueWriteReasons(moment), ...listFailingElectionReasons(question, moment)];
    case 'outdated-leader':
      return [because('has-higher-term', question)];
    case 'election': {
      const cause = action && findElectionCause(moment, action);
      // A title that names the user's action is about that action, unless the writes have fared differently.
      const isUsersTitle = action !== null && isAction(action);
      return [
        ...listTimerReasons(findTimerResult(moment)),
        ...(isUsersTitle ? listMixedFateReasons(moment) : listDueWriteReasons(moment)),
        cause && because('timed-out-first', cause),
        ...listRetryReasons(moment),
        ...listMissedHeartbeatReasons(action?.missed, moment),
        ...(action?.request ? [] : listMinorityReasons(action, moment)),
        ...listRefusedRequestReasons(moment),
      ];
    }
    case 'repair': {
      const leader = findLeader(moment.world)?.id;
      const isSearching = moment.record.openRepairs.some(
        (repair) => repair.isSearching && question.nodes.includes(repair.follower),
      );
      return [isSearching && leader && because('searches-backwards', { node: leader })];
    }
    default:
      return [];
  }
}

/** Names a server that has started an election since the action, but cannot be the answer to "Who will lead?". */
function listMinorityReasons(action: LatestAction | null, moment: Moment) {
  const candidate = listTrueOutcomes(
    moment,
    action?.event ?? latestActionOrWinOf(moment.record),
  ).find((one) => one.kind === 'no-majority');
  return [candidate && because(`lost-${candidate.reason}`, { candidate: candidate.node })];
}

function listCycleBugReasons(moment: Moment) {
  const bug = findActiveDeviatingBug(moment);
  return [bug && because('bug-is', { bug })];
}

function listLeaderCycleReasons({ cause, isMutual }: LeaderCycle, moment: Moment) {
  const isKnown = cause?.cause === 'cut-link' || followsCorrectRules(moment);
  const isShared = isKnown && isMutual && cause?.isBothWays;
  return [
    ...listCycleBugReasons(moment),
    isShared && cause.cause === 'cut-link' && because('each-is-cut-off', cause),
    isShared && cause.cause === 'slow-heartbeat' && because('each-hears-late', cause),
    isKnown && cause?.cause && because(`again-by-${cause.cause}`, cause),
    because('elections-raise-term'),
  ];
}

const listFailingElectionReasons = ({ unanswered }: FailingElections, moment: Moment) => [
  ...listCycleBugReasons(moment),
  ...(unanswered === null ? [] : listHeldBackReasons(unanswered, moment)),
  ...listFailureSettingReasons(moment),
  ...listObstacleReasons(unanswered === null ? null : findMinorityOf(moment.world, unanswered)),
  because('count-rule'),
];

const STEP_DOWN_REASONS = {
  'higher-term': 'new-term-rule',
  'no-contact': 'could-not-commit',
  removed: 'removed-leader-rule',
} as const;

/** Lists the reasons for an outcome that has taken the title from a question or a conclusion. */
export function listOutcomeReasons(outcome: ShownOutcome, moment: Moment) {
  switch (outcome.kind) {
    case 'won-election':
      return [
        ...listRivalLeaderReasons(moment),
        ...listLateWinReasons(moment),
        ...listDueWriteReasons(moment),
      ];
    case 'committed-write':
    case 'served-read':
      return listAnswerReasons(outcome, moment);
    case 'lost-write':
      return [because('overruled', { ...outcome, count: outcome.writes.length })];
    case 'step-down':
      return [
        ...listLeftoverReasons(outcome.leader, moment),
        because(STEP_DOWN_REASONS[outcome.reason]),
      ];
    case 'deleted': {
      const { deletions } = outcome;
      const count = deletions.reduce((sum, one) => Math.max(sum, one.count), 0);
      return [
        deletions.every(({ hadConflict }) => hadConflict) &&
          because('conflicted-with-leader', { deletions, count }),
      ];
    }
    case 'caught-up': {
      const result = findClusterResult(moment);
      return [
        ...listStepDownReasons(outcome.nodes, moment),
        ...(result === null ? [] : listLeftBehindReasons(result)),
        result && because('leader-resends', result),
      ];
    }
    case 'no-majority': {
      const { candidacy, currentTerm = 0 } = findServer(moment.world, outcome.node)?.node ?? {};
      return [
        ...listHeldBackReasons(outcome.node, moment),
        candidacy &&
          candidacy.term > currentTerm &&
          because('only-asks', { node: outcome.node, currentTerm }),
        outcome.isCandidate && because('keeps-campaigning', outcome),
      ];
    }
  }
}

export const listNoOpReasons = ({ leader, episode }: SubjectOf<'no-op'>, moment: Moment) => [
  ...listLatestCommitReasons(moment),
  ...(conclusionOf(episode).kind === 'took-over' ? listConclusionReasons(episode, moment) : []),
  because('no-op-settles', { leader }),
];
