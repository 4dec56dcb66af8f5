/*
 * The reasons for a step of one event. What the rest of the event and the run add comes first, and the reasons of the
 * fact alone come last. For example, "S3 commits up to entry 2" gets "x = 1 is from an earlier term, so S3 could commit it
 * only together with an entry of its own" if that is so, and otherwise the number of copies.
 */
import type { Moment } from '../../../core/history/moment.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { findServer } from '../../../core/simulation/world.js';
import { findLatestStartOf } from '../../../core/history/record/run-record.js';
import { findClusterResult } from '../../episodes/cluster-result.js';
import { findLatestAction, isViableElectionStart } from '../../episodes/latest-action.js';
import { findDeletion } from '../../episodes/deletions.js';
import { findTimerResult } from '../../episodes/timer-result.js';
import { isCorrectFixedMemberCluster } from '../../explain/entry-status.js';
import type { EventSummary, Restart } from '../../explain/event-summary.js';
import type { Restraint } from '../../explain/restraints.js';
import { deletesSameEntry } from '../../spans/span-changes.js';
import { because, entryRange, namedEntries } from '../reason.js';
import type { SubjectOf } from '../subject.js';
import { listBugReasons } from './bug-reasons.js';
import {
  listLateWinReasons,
  listMissedHeartbeatReasons,
  listRetryReasons,
  listRivalLeaderReasons,
  listTimerReasons,
} from './cause-reasons.js';
import { listCommitReasons } from './commit-reasons.js';
import { listFactReasons } from './fact-reasons.js';
import { listLostDiskReasons } from './fault-reasons.js';
import { listObstacleReasons, majorityReason } from './obstacle-reasons.js';
import { listOtherRequestReasons } from './other-request-reasons.js';
import { listOutageReasons } from './client-reasons.js';

/** Lists the reasons for what one server did in one event. */
export const listEventReasons = (subject: SubjectOf<'event'>, moment: Moment) => [
  ...listBugReasons(subject.event.mainFact),
  ...listLostDiskReasons(subject.event.mainFact),
  ...listObstacleReasons(subject.obstacle),
  ...subject.revived.map((election) => because('may-still-win', election)),
  // What a message has left unchanged does not explain why a leader steps down.
  ...(subject.event.mainFact.kind === 'term-adopted'
    ? []
    : subject.event.restraints.map(restraintReason)),
  ...listOtherRequestReasons(subject.event.mainFact, actorsOf(subject), subject.otherFacts),
  ...listContextReasons(subject, moment),
  ...listFactReasons(subject.event.mainFact),
];

const actorsOf = ({ event: { mainFact } }: SubjectOf<'event'>): readonly NodeId[] =>
  'node' in mainFact && mainFact.node !== null ? [mainFact.node] : [];

/** Lists the reasons that need more than the event's main fact. */
function listContextReasons({ event, otherFacts }: SubjectOf<'event'>, moment: Moment) {
  const { mainFact: fact, facts } = event;
  switch (fact.kind) {
    case 'election-started':
    case 'pre-vote-started':
      return listTimeoutReasons(fact, event, moment);
    case 'votes-requested-again': {
      const start = findLatestStartOf(moment.record, fact.node);
      return [start && because('no-answer-yet', { ...fact, ms: moment.world.time - start.at })];
    }
    case 'vote-granted': {
      const adoption = facts.find((one) => one.kind === 'term-adopted');
      return [adoption && adoption.role !== 'follower' && because('own-term-ended', adoption)];
    }
    case 'became-leader': {
      const noOp = facts.find((one) => one.kind === 'entry-stored' && one.rule === 'no-op');
      return [
        ...listRivalLeaderReasons(moment),
        ...listLateWinReasons(moment),
        ...listTimerReasons(findTimerResult(moment)),
        noOp?.kind === 'entry-stored' && because('appends-no-op', noOp),
        fact.votes > 1 &&
          !fact.byTransfer &&
          isCorrectFixedMemberCluster(moment) &&
          because('majority-is-unique', fact),
      ];
    }
    case 'heartbeat-sent': {
      const [request] = event.sentWithNews ?? [];
      const kind = request?.request.entries.length
        ? 'resends-until-confirmed'
        : 'followers-learn-rule';
      return [request && because(kind, fact)];
    }
    case 'append-refused':
      return [event.needsSnapshot && because('needs-snapshot', fact)];
    case 'entries-deleted':
      return listOverwriteReasons(fact, otherFacts, moment);
    case 'append-accepted':
      return listAcceptanceReasons(fact, event, moment);
    case 'append-acknowledged':
      return [
        event.copies &&
          because(event.copies.isCommitted ? 'copy-after-commit' : 'waits-for-majority', {
            ...fact,
            ...event.copies,
          }),
      ];
    case 'commit-withheld':
      return [event.isWithheldCommitted && because('committed-already', fact)];
    case 'committed': {
      const answers = facts.filter(
        (one) => one.kind === 'client-answered' && 'index' in one.answer,
      );
      const isPlain = fact.to === fact.from + 1 && fact.copies > 1 && fact.old === undefined;
      return [
        ...listCommitReasons(moment, moment.world.events),
        ...listOutageReasons(moment, moment.world.events - 1),
        isPlain && answers.length > 0 && because('commits-and-answers', fact),
      ];
    }
    case 'stepped-down':
    case 'transfer-given-up':
    case 'catch-up-failed':
      return [event.skipsClock && because('clock-skips', fact)];
    case 'client-answered':
      return [
        event.withoutLeader !== null && because('cannot-forward', { node: event.withoutLeader }),
      ];
    case 'restarted':
      return listRestartReasons(event.restart, moment);
    case 'killed':
    case 'frozen':
    case 'isolated':
    case 'partitioned':
      return listLeaderReasons(fact, moment);
    default:
      return [];
  }
}

function listTimeoutReasons(
  fact: FactOfKind<'election-started' | 'pre-vote-started'>,
  { facts, setTimerMs: ms }: EventSummary,
  moment: Moment,
) {
  const isViable = isViableElectionStart(moment.world, fact);
  // A candidate was waiting for votes, not for a heartbeat.
  const wasCandidate = fact.kind === 'election-started' && fact.rule === 'candidates-4';
  const missed = wasCandidate ? undefined : moment.record.elections.last()?.missed;
  return [
    facts.some(({ kind }) => kind === 'timed-out-by-hand') &&
      fact.kind === 'election-started' &&
      because('timer-was-forced', fact),
    ms !== null && because('set-time-ran-out', { node: fact.node, ms }),
    ...(isViable ? listRetryReasons(moment) : []),
    ...listMissedHeartbeatReasons(missed, moment),
  ];
}

function listAcceptanceReasons(
  fact: FactOfKind<'append-accepted'>,
  { facts, surplus, leftovers, resetsTimer }: EventSummary,
  moment: Moment,
) {
  const newLeader = facts.find((one) => one.kind === 'leader-recognised');
  const isLeftover = leftovers?.leader === fact.leader && leftovers.holders.includes(fact.node);
  return [
    surplus &&
      because(isLeftover ? 'write-removes-surplus' : 'keeps-surplus', {
        ...fact,
        ...entryRange(surplus.first, surplus.last),
      }),
    ...listFirstCopyReasons(fact, moment),
    fact.entries === 0 && newLeader && because('knows-leader-now', newLeader),
    resetsTimer && because('timer-reset', fact),
  ];
}

/** The first entry has no earlier one to compare, so its copies say what is still missing. */
export function listFirstCopyReasons(fact: FactOfKind<'append-accepted'>, { world }: Moment) {
  const leader = findServer(world, fact.leader)?.node;
  const isWaiting = leader?.leadership != null && leader.commitIndex === 0;
  const isOwn = isWaiting && leader.log.has(1) && leader.log.at(1).term === leader.currentTerm;
  return [fact.from === 1 && fact.stored > 0 && isOwn && because('awaits-copies', fact)];
}

/** `otherFacts` are left out of the title. In them, other servers may delete the same entry. */
export function listOverwriteReasons(
  fact: FactOfKind<'entries-deleted'>,
  otherFacts: readonly Fact[],
  moment: Moment,
) {
  const deletion = findDeletion(moment, fact);
  if (!deletion?.isUncommitted || !deletion.hadConflict) return [];
  const entry = namedEntries([deletion.first]);
  const deleters = otherFacts.flatMap((one) =>
    one.kind === fact.kind && deletesSameEntry(fact, one) ? one.node : [],
  );
  const others = [...new Set(deleters)].toSorted();
  return [
    others.length > 0 && because('overwritten-too', { ...entry, others }),
    because('overwrites-uncommitted', entry),
  ];
}

/** Says what a restarted server has lost. */
export const listRestartLossReasons = (restart: Restart | null) => [
  restart?.loses === 'wiped' && because('returns-wiped', { node: restart.node }),
  typeof restart?.loses === 'object' &&
    restart.loses.length > 0 &&
    because('was-lost', { node: restart.node, loses: restart.loses }),
];

const listRestartReasons = (restart: Restart | null, { world }: Moment) => [
  ...listRestartLossReasons(restart),
  restart &&
    (restart.term === 0 || world.preset === 'memory-only') &&
    because('returns-in-term', restart),
  restart &&
    because(restart.votedFor === null ? 'returns-without-vote' : 'returns-with-vote', restart),
];

/** Says whether a fault has cost the cluster its leader. */
function listLeaderReasons(fact: Fact, moment: Moment) {
  const result = findClusterResult(moment);
  return [
    fact.kind === 'killed' && findLatestAction(moment)?.leader && because('leader-lost', fact),
    result?.kind === 'still-leads' && result.absent.length > 0 && majorityReason(result),
  ];
}

export function restraintReason(restraint: Restraint) {
  switch (restraint.kind) {
    case 'commit-limited':
      return because(restraint.end === 0 ? 'proves-no-match' : 'proves-match-up-to', restraint);
    case 'entries-kept':
      return because('keeps-later-entries', {
        node: restraint.node,
        ...entryRange(restraint.first, restraint.last),
      });
    case 'commit-kept':
      return because('commit-index-stays', restraint);
    case 'match-kept':
      return because('reply-confirms-less', restraint);
    case 'older-term':
      return because('copies-of-older-term', restraint);
  }
}
