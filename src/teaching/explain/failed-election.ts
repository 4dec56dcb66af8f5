/* Follows a failed election from its candidates' side: whether it is still lost, and when its tallies are final. */
import { canReplyTo } from '../../core/history/majority-outlook.js';
import type { Moment } from '../../core/history/moment.js';
import type { LostElection, SplitElection } from '../../core/history/record/outcome-types.js';
import {
  candidatesOf,
  findSplitOfTerm,
  outcomesOfTerm,
} from '../../core/history/record/term-outcomes.js';
import { findTermVotes, type Ballot } from '../../core/history/vote-history.js';
import { isPreCandidate, type NodeId } from '../../core/raft/node.js';
import { isInFlight, type Exchange } from '../../core/simulation/exchange.js';
import { findServer, type World } from '../../core/simulation/world.js';
import { failureStands } from '../../core/history/record/standing-failures.js';
import { findCurrentSplit, type CurrentSplit } from './current-split.js';
import { followsCorrectRules } from './entry-status.js';
import { findLastFact } from './recent-facts.js';

export type FailedElection = CurrentSplit | LostElection;

const ballotsFor = ({ votes }: Moment, id: NodeId, term: number): readonly Ballot[] =>
  (findTermVotes(votes, term)?.ballots ?? []).filter(({ candidate }) => candidate === id);

/** True if a voter has refused only because it had a leader. The candidate asks it again, and may then get its vote. */
const mayAskAgain = (moment: Moment, id: NodeId, term: number): boolean =>
  findLastFact(
    moment,
    (fact) =>
      fact.kind === 'vote-refused' &&
      fact.reason === 'has-leader' &&
      fact.candidate === id &&
      fact.term === term,
  ) !== null;

/** Returns the reason why a running candidate cannot win its term as things stand, or null if it still can. */
export function findFailureOf(moment: Moment, id: NodeId): FailedElection | null {
  const server = findServer(moment.world, id);
  if (server?.status !== 'up' || server.node.candidacy === null || isPreCandidate(server.node))
    return null;
  const { term } = server.node.candidacy;
  const split = findCurrentSplit(moment);
  if (split?.term === term && split.candidates.includes(id)) return split;
  // A split vote stays lost for this candidate after another server has moved on to the next term.
  const earlierSplit = findSplitOfTerm(moment, term);
  const failure = earlierSplit?.candidates.includes(id)
    ? { ...earlierSplit, canTimeoutsEndIt: false }
    : outcomesOfTerm(moment, term)
        .filter((outcome) => outcome.kind === 'lost-election')
        .find(({ candidate }) => candidate === id);
  if (failure === undefined || !followsCorrectRules(moment) || mayAskAgain(moment, id, term))
    return null;
  return failureStands(failure, findTermVotes(moment.votes, term), moment.world) ? failure : null;
}

/** True if a message of a RequestVote exchange can still add a vote or a refusal to its candidate's tally. */
function canChangeTally({ from, to, lost, reply }: Exchange, world: World): boolean {
  const voter = findServer(world, to);
  if (lost !== null || voter === undefined) return false;
  return reply === null ? canReplyTo(world, voter, from) : reply.failure === null;
}

/** True if a voter had not answered when an election failed. It may have refused since. */
const wasAbsent = (voter: NodeId, failure: SplitElection | LostElection): boolean =>
  failure.absent.includes(voter) ||
  (failure.kind === 'lost-election' &&
    failure.refusals.some((one) => one.voter === voter && one.event > failure.event));

/**
 * True if a candidate's first requests, or others that can change its tally, are still under way in a world. A request
 * that is repeated after the failure counts only if its voter was absent, or the failure would be announced twice.
 */
function awaitsReplies(
  world: World,
  failure: SplitElection | LostElection,
  moment: Moment,
): boolean {
  const { term } = failure;
  return world.exchanges.some(
    (exchange) =>
      exchange.path === '/request_vote' &&
      exchange.request.term === term &&
      candidatesOf(failure).includes(exchange.from) &&
      isInFlight(exchange) &&
      exchange.lost !== 'dropped' &&
      (exchange.sentAt === ballotsFor(moment, exchange.from, term)[0]?.at ||
        ((exchange.sentAt <= failure.at || wasAbsent(exchange.to, failure)) &&
          canChangeTally(exchange, world))),
  );
}

/** True if a failed election's tallies are final. Until then, no step announces the failure. */
export const isSettled = (failure: SplitElection | LostElection, moment: Moment): boolean =>
  !awaitsReplies(moment.world, failure, moment);

/** Returns the moment at which the tallies of an election that has failed by a moment are final. It can be that moment. */
export function findFinalTallies(
  failure: SplitElection | LostElection,
  failedAt: Moment,
  peek: (moment: Moment) => Moment,
): Moment {
  let moment = failedAt;
  while (!isSettled(failure, moment) && peek(moment) !== moment) moment = peek(moment);
  return moment;
}

/** Returns the failed election whose last awaited message has arrived, or was lost, between a world and a moment. */
export function findSettledFailure(before: World, moment: Moment): FailedElection | null {
  if (!before.exchanges.some(({ path }) => path === '/request_vote')) return null;
  for (const { id } of moment.world.servers) {
    const failure = findFailureOf(moment, id);
    if (
      failure !== null &&
      (failure.kind === 'lost-election' || findCurrentSplit(moment)?.term === failure.term) &&
      awaitsReplies(before, failure, moment) &&
      isSettled(failure, moment)
    )
      return failure;
  }
  return null;
}
