/*
 * Chooses the outcome that a playing run's title shows instead of its question or its conclusion. For example, after a
 * partition has healed, "S1 still leads" is replaced by "S2 deleted x = 9". Only an outcome that is still true is shown,
 * and routine ones are skipped while a question is open.
 */
import { missingMajorityOf, type MissingMajority } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import type {
  CommittedWrites,
  LogRepair,
  LostElection,
  LostWrites,
  RunOutcome,
  StepDown,
  WonElection,
  ServedRead,
} from '../../core/history/record/outcome-types.js';
import {
  lacksMajority,
  outcomesSince,
  isUnaskedCommit,
} from '../../core/history/record/run-record.js';
import { itemsSince } from '../../core/history/record/latest-items.js';
import type { NodeId } from '../../core/raft/node.js';
import { isConnectedToMajority } from '../../core/simulation/reachable-nodes.js';
import { findLeader, findServer } from '../../core/simulation/world.js';
import { hasWholeLog } from '../explain/leader-log.js';
import { isCausedByNonMembers } from '../explain/situations/situation-types.js';
import { areCommitsSafe } from '../explain/entry-status.js';
import { findDeletion, type Deletion } from './deletions.js';
import type { ClosedEpisode, Episode } from './episode-types.js';
import { isViableElectionStart, type LatestAction } from './latest-action.js';
import { isChallenge } from './leader-cycle.js';
import { isCycle, type OpenQuestion } from './open-question.js';
import { eventBeforeResultsOf, findNoOpCommit } from './request-result.js';

/** An outcome of the record, or what is still true of it. */
export type ShownOutcome =
  | WonElection
  | StepDown
  | CommittedWrites
  | LostWrites
  | ServedRead
  | { readonly kind: 'deleted'; readonly deletions: readonly Deletion[] }
  | { readonly kind: 'caught-up'; readonly nodes: readonly NodeId[] }
  | MinorityCandidate;

/** A candidate cannot win while its majority is missing. */
export interface MinorityCandidate {
  readonly kind: 'no-majority';
  readonly node: NodeId;
  readonly reason: MissingMajority;
  readonly isCandidate: boolean;
}

/** Returns the outcome since the latest action that takes the title from the episode, if there is one. */
export function findShownOutcome(
  moment: Moment,
  episode: Episode,
  action: LatestAction | null,
): ShownOutcome | null {
  const outcomes = outcomesSince(moment.record, eventBeforeResultsOf(action));
  if (episode.phase !== 'open') {
    const outcome = outcomes.find((one) => !isMinorBeside(episode, one));
    return outcome && !isCoveredBy(episode, outcome, moment) ? stillTrueOf(outcome, moment) : null;
  }
  const outcome = outcomes.find((one) => !isRoutineUnder(episode.opening, one, action));
  return outcome && !hasElectionFollowed(outcome, moment) ? stillTrueOf(outcome, moment) : null;
}

/** True for the answer to a client's request. */
export const isAnswer = ({ kind }: { readonly kind: string }): boolean =>
  ['committed-write', 'lost-write', 'served-read'].includes(kind);

/** True if an outcome does not interrupt an open question. */
export function isRoutineUnder(
  question: OpenQuestion,
  outcome: RunOutcome,
  action: LatestAction | null,
): boolean {
  // A leader's later request will end with an answer that includes this one.
  if (isAnswer(outcome)) return REQUEST_QUESTIONS.has(question.kind) || isUnaskedCommit(outcome);
  if (isCycle(question) || question.kind === 'random-faults') return true;
  switch (outcome.kind) {
    case 'won-election':
      return !['election', 'handover'].includes(question.kind);
    case 'step-down':
      // During an election, only the winner is worth a title.
      return action !== null && (outcome.isDuringElection || question.kind !== 'election');
    case 'deletion':
    case 'log-repair':
      return (
        outcome.deletions.length === 0 || question.kind === 'repair' || action?.request != null
      );
    case 'lost-election':
      return lacksMajority(outcome);
    default:
      return outcome.kind !== 'split-election';
  }
}

const REQUEST_QUESTIONS: ReadonlySet<OpenQuestion['kind']> = new Set([
  'write',
  'read',
  'no-op',
  'membership',
]);

const hasElectionFollowed = ({ event }: RunOutcome, { record, world }: Moment): boolean =>
  outcomesSince(record, event).some(({ kind }) => kind === 'won-election') ||
  itemsSince(record.elections, event).some(
    ({ fact }) => isViableElectionStart(world, fact) || isChallenge(world, fact),
  );

/** A takeover keeps the title when the old leader sees the higher term, or a server in a minority times out. */
function isMinorBeside(episode: ClosedEpisode, outcome: RunOutcome): boolean {
  if (episode.phase !== 'decided' || episode.outcome.kind !== 'took-over') return false;
  return outcome.kind === 'lost-election'
    ? lacksMajority(outcome)
    : outcome.kind === 'step-down' && outcome.reason === 'higher-term';
}

/** True if a conclusion tells an outcome itself, or says something more important. */
function isCoveredBy(episode: ClosedEpisode, outcome: RunOutcome, moment: Moment): boolean {
  const result = episode.phase === 'decided' ? episode.outcome : null;
  const isAnswered = result !== null && (isAnswer(result) || result.kind === 'reconfigured');
  const noOp = findNoOpCommit(moment);
  if (isAnswer(outcome)) return isAnswered || noOp !== null;
  if (noOp !== null && noOp.event >= outcome.event) return true;
  if (
    episode.phase === 'waiting' &&
    (!episode.canAnyLead || isCausedByNonMembers(episode.situation))
  )
    return true;
  switch (outcome.kind) {
    case 'won-election':
      return true;
    case 'step-down':
      return result?.kind === 'lost-election';
    case 'deletion':
    case 'log-repair': {
      if (result?.kind === 'still-leads' && noOp === null)
        return outcome.kind === 'log-repair' && result.caughtUp.length > 0;
      // A request or a no-op also repairs the logs that it reaches, and its answer must stay in the title.
      const action = moment.record.actions.last();
      const isRoutine =
        outcome.kind === 'log-repair' &&
        outcome.deletions.length === 0 &&
        outcome.start.event > (action?.event ?? 0);
      return (isAnswered || noOp !== null) && (action?.fact.kind === 'client-asked' || isRoutine);
    }
    default:
      return false;
  }
}

/** Returns what can still be said of an outcome at a moment. Returns null if it is outdated, or only a conclusion tells it. */
function stillTrueOf(outcome: RunOutcome, moment: Moment): ShownOutcome | null {
  const { world } = moment;
  switch (outcome.kind) {
    case 'committed-write':
    case 'served-read':
      return outcome;
    case 'lost-write':
      // A bug or a lost disk can bring a write back.
      return areCommitsSafe(moment) ? outcome : null;
    case 'won-election':
      return findServer(world, outcome.candidate)?.node.leadership ? outcome : null;
    case 'step-down': {
      const { status, node } = findServer(world, outcome.leader) ?? {};
      return status === 'up' && node?.leadership === null && node.candidacy === null
        ? outcome
        : null;
    }
    case 'lost-election':
      return findMinorityCandidate(outcome, moment);
    case 'deletion':
    case 'log-repair': {
      const deletions = outcome.deletions.flatMap((fact) => findDeletion(moment, fact) ?? []);
      if (deletions.length > 0) return { kind: 'deleted', deletions };
      const nodes = outcome.kind === 'log-repair' ? listCaughtUp(outcome, moment) : [];
      return nodes.length > 0 ? { kind: 'caught-up', nodes } : null;
    }
    default:
      return null;
  }
}

function findMinorityCandidate(loss: LostElection, { world }: Moment): MinorityCandidate | null {
  const server = findServer(world, loss.candidate);
  if (server?.status !== 'up' || !lacksMajority(loss)) return null;
  const { id, node } = server;
  return !isConnectedToMajority(world, id) && missingMajorityOf(world, node) === loss.reason
    ? { kind: 'no-majority', node: id, reason: loss.reason, isCandidate: node.candidacy !== null }
    : null;
}

/** Lists the followers of a repair that still have the leader's whole log. */
function listCaughtUp({ followers }: LogRepair, { world, safety }: Moment): readonly NodeId[] {
  const leader = findLeader(world)?.node;
  if (leader === undefined || world.stream !== null || safety.violations.length > 0) return [];
  // During a membership change, the leader appends the next entry before the user could read the title.
  if (leader.log.last()?.configuration !== undefined) return [];
  return world.servers
    .filter(({ id, node }) => followers.includes(id) && hasWholeLog(node.log, leader))
    .map(({ id }) => id);
}

/** Lists what is still true of the outcomes after an event, newest first. */
export const listTrueOutcomes = (moment: Moment, afterEvent: number): readonly ShownOutcome[] =>
  outcomesSince(moment.record, afterEvent).flatMap((one) => stillTrueOf(one, moment) ?? []);
