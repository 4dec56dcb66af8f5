/*
 * The reasons for how an election, a request or a fault has ended. For example, "S1 took
 * over" gets "S2 has not heard of term 3, and still acts as a leader" while there are two leaders, and otherwise its cause:
 * "S3 crashed, so its heartbeats stopped and an election began."
 */
import {
  latestActionEventOf,
  latestActionOrWinOf,
} from '../../../core/history/record/run-record.js';
import type { CommittedWrites, ServedRead } from '../../../core/history/record/outcome-types.js';
import { findLatestAction } from '../../episodes/latest-action.js';
import { findServer } from '../../../core/simulation/world.js';
import type { Moment } from '../../../core/history/moment.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { ClusterResult } from '../../episodes/cluster-result.js';
import { conclusionOf, type ClosedEpisode } from '../../episodes/episode-types.js';
import { findTimerResult } from '../../episodes/timer-result.js';
import { listTrueOutcomes } from '../../episodes/shown-outcome.js';
import { areCommitsSafe } from '../../explain/entry-status.js';
import { isAnswerDue, listWriteFates, listDecidedWrites } from '../../episodes/write-fates.js';
import { because, namedEntries } from '../reason.js';
import {
  listLateWinReasons,
  listRivalLeaderReasons,
  listSplitReasons,
  listTakeoverCauseReasons,
  listTimerReasons,
} from './cause-reasons.js';
import { listCommitReasons, listSplitFateReasons } from './commit-reasons.js';
import { lossReason, majorityReason } from './obstacle-reasons.js';
import { listSituationReasons } from './situation-reasons.js';
import { listOutageReasons } from './client-reasons.js';

const READ_REASONS = {
  committed: 'read-was-logged',
  'read-confirmed': 'read-was-confirmed',
  'read-by-lease': 'read-had-lease',
  'read-locally': 'read-was-local',
} as const;

export const readReason = (by: keyof typeof READ_REASONS, node: NodeId) =>
  because(READ_REASONS[by], { node });

/**
 * Lists what the commits since the latest action or win have meant for other writes and for clients. The commit's own step
 * explains why an older write had to wait, so a conclusion prefers what the client has missed.
 */
export function listLatestCommitReasons(moment: Moment) {
  const since = latestActionOrWinOf(moment.record);
  const reasons = listCommitReasons(moment, since);
  const isUnaware = reasons.some((one) => one && one.kind === 'client-unaware');
  return [
    ...listSplitFateReasons(moment, since),
    ...reasons.filter((one) => !(isUnaware && one && one.kind === 'older-write-committed')),
  ];
}

export function listAnswerReasons(answer: CommittedWrites | ServedRead, moment: Moment) {
  if (answer.kind === 'served-read') {
    // The read's question has hidden what became of these writes.
    const fates = listDecidedWrites(moment, answer.start.event);
    return [
      fates.length > 0 && because('write-fates', { fates }),
      answer.by && readReason(answer.by, answer.node),
    ];
  }
  const write = { ...answer.writes.at(-1)!, leader: answer.leader };
  const undecided = isAnswerDue(moment)
    ? listWriteFates(moment).filter(({ fate }) => fate !== 'committed')
    : [];
  // An entry from an earlier term is not committed by counting its copies.
  const isOwn = findServer(moment.world, answer.leader)?.node.currentTerm === write.term;
  return [
    ...listLatestCommitReasons(moment),
    undecided.length > 0 && because('write-fates', { fates: undecided }),
    isAfterDrop(moment) && because('outlasts-drop', write),
    isOwn &&
      areCommitsSafe(moment) &&
      because('write-is-safe', { ...write, count: write.isOverlapping ? 2 : 1 }),
  ];
}

const isAfterDrop = (moment: Moment): boolean =>
  findLatestAction(moment)?.fact.kind === 'message-dropped';

export function listConclusionReasons(episode: ClosedEpisode, moment: Moment) {
  const result = conclusionOf(episode);
  switch (result.kind) {
    case 'took-over':
      return listTakeoverReasons(result, moment);
    case 'lost-election':
      return [lossReason(result)];
    case 'split-election':
      return listSplitReasons(result, moment);
    case 'still-leads':
      return [
        ...listTimerReasons(findTimerResult(moment)),
        ...listDeletionReasons(result, moment),
        ...listStepDownReasons(result.caughtUp, moment),
        result.caughtUp.length === 0 && result.absent.length > 0 && majorityReason(result),
        result.behind.length > 0 && because('brings-up-to-date', result),
        ...listLeftBehindReasons(result),
        result.caughtUp.length > 0 && because('leader-resends', result),
        isAfterDrop(moment) && because('heartbeats-go-on', result),
        majorityReason(result),
      ];
    case 'repairing':
      return [because('brings-up-to-date', result)];
    case 'committing':
      return [
        ...listRivalLeaderReasons(moment),
        ...listOutageReasons(moment, latestActionEventOf(moment.record)),
        result.absent.length > 0 && majorityReason(result),
      ];
    case 'committed-write':
    case 'served-read':
      return listAnswerReasons(result, moment);
    case 'reconfigured':
      return [
        result.learners.length > 0 &&
          because('learners-only-copy', { ...result, count: result.learners.length }),
        because('majority-is-now', {
          ...result,
          count: result.voters.length,
          needed: result.majority,
        }),
      ];
    case 'stuck-write':
    case 'stuck-read':
      return [
        because(
          result.reason === 'no-replies' ? 'replies-are-lost' : 'majority-out-of-reach',
          result,
        ),
      ];
    default:
      return listSituationReasons(result, moment);
  }
}

function listTakeoverReasons(
  result: Extract<ClusterResult, { kind: 'took-over' }>,
  moment: Moment,
) {
  const { leader, pending, unknownCommit, disruption, isGuaranteed } = result;
  const write = pending && { ...pending, leader, isOutcome: true };
  const fates = listWriteFates(moment, findServer(moment.world, leader)?.node);
  // The other reasons name one write, or several that wait for the same reason.
  const needsList = fates.length > 1 || (fates[0]?.fate === 'safe' && fates[0].writes.length > 1);
  return [
    needsList && because('write-fates', { fates }),
    // The title names this write, so the reason has to explain it.
    write?.first !== undefined && because('each-waits-for-write', { ...write, first: write.first }),
    write?.isCommitted && isGuaranteed && because('was-on-majority', write),
    write && because(write.isCommitted ? 'next-marks-it' : 'waits-for-new-write', write),
    ...listRivalLeaderReasons(moment),
    ...listLateWinReasons(moment),
    ...listDroppedWriteReasons(result),
    isAnswerDue(moment) && fates.length > 0 && because('write-fates', { fates }),
    // A commit index that only lags by a heartbeat surprises less than the cause.
    unknownCommit &&
      findServer(moment.world, leader)?.node.commitIndex === 0 &&
      because(unknownCommit.isForgotten ? 'commit-forgotten' : 'commit-unknown', {
        leader,
        index: unknownCommit.index,
      }),
    disruption && because('forced-election', { ...disruption, leader }),
    ...listTimerReasons(findTimerResult(moment)),
    ...listTakeoverCauseReasons(result.cause, moment),
    isGuaranteed && because('majority-voted', result),
  ];
}

/** Says that one of the servers that have caught up was still a leader at the latest action. */
export function listStepDownReasons(caughtUp: readonly NodeId[], moment: Moment) {
  const stepDown = listTrueOutcomes(moment, latestActionEventOf(moment.record) - 1)
    .filter((one) => one.kind === 'step-down')
    .find(({ reason, leader }) => reason === 'higher-term' && caughtUp.includes(leader));
  return [stepDown && because('had-to-step-down', { node: stepDown.leader })];
}

/** Names what the followers that have caught up had to give up. */
function listDeletionReasons(
  { caughtUp, event }: Extract<ClusterResult, { kind: 'still-leads' }>,
  moment: Moment,
) {
  const deletions = (
    listTrueOutcomes(moment, event - 1).find((one) => one.kind === 'deleted')?.deletions ?? []
  ).filter(
    ({ node, isUncommitted, hadConflict }) =>
      caughtUp.includes(node) && isUncommitted && hadConflict,
  );
  const first = deletions[0]?.first;
  if (first === undefined) return [];
  const servers = [...new Set(deletions.map(({ node }) => node))].toSorted();
  const isOneEntry = deletions.every(
    (one) => one.count === 1 && one.first.index === first.index && one.first.term === first.term,
  );
  const values = { ...namedEntries([first]), servers, deletions };
  return [because(isOneEntry ? 'deleted-to-catch-up' : 'deleted-several-to-catch-up', values)];
}

const listDroppedWriteReasons = ({ leader, dropped }: ClusterResult) => [
  dropped.length > 0 &&
    because(dropped.length === 1 ? 'entry-left-behind' : 'entries-left-behind', {
      ...namedEntries(dropped),
      leader,
    }),
];

/** Explains the entries that still look unfinished under a working leader. */
export function listLeftBehindReasons(result: ClusterResult) {
  const { leader, leftovers, pending } = result;
  const unmarked = pending ?? (result.kind === 'still-leads' ? result.unmarked : null);
  return [
    leftovers && because('leftovers-stay', leftovers),
    ...listDroppedWriteReasons(result),
    unmarked && because('next-marks-it', { ...unmarked, leader, isOutcome: true }),
  ];
}
