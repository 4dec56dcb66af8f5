import { nextMoment, type Moment } from '../../core/history/moment.js';
import { isRefusedVote, startsElection } from '../../core/history/news.js';
import type { LostElection, RunOutcome } from '../../core/history/record/outcome-types.js';
import type { NodeId } from '../../core/raft/node.js';
import { canKeepLeading } from '../../core/simulation/reachable-nodes.js';
import { findLeader, nextEventAt } from '../../core/simulation/world.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { isAction, recentFacts } from '../explain/recent-facts.js';
import { isViableElectionStart } from './latest-action.js';
import { roundTripMs } from './leader-plan.js';
import { outcomesSince } from '../../core/history/record/run-record.js';

/** A lost election that the headline tells, and the server that leads instead, if any. */
export interface CurrentLoss extends LostElection {
  readonly leader: NodeId | null;
}

/**
 * Returns the run's latest outcome if it is a lost election, until the next action, election or log repair begins. A
 * leader that the candidate deposes afterwards belongs to the same story.
 */
export function findLostElection(moment: Moment): CurrentLoss | null {
  const { world } = moment;
  const loss = findLatestOutcome(moment);
  if (loss?.kind !== 'lost-election' || !followsCorrectRules(moment)) return null;
  for (const timed of recentFacts(moment, loss.event)) {
    const { fact } = timed;
    // An action on a message, such as a drop or a delay, counts as part of the election.
    if (isAction(timed) && !('leg' in fact)) return null;
    if (fact.kind === 'next-index-lowered' || fact.kind === 'cluster-begun') return null;
    // A failed pre-vote has not raised the term, so the candidate's next one is no new story.
    const isRetry = loss.isPreVote && startsElection(fact) && fact.node === loss.candidate;
    // If that one succeeds, the candidate does start an election, however poor its chances are.
    if (isRetry ? fact.kind === 'election-started' : isViableElectionStart(world, fact))
      return null;
  }
  const latest = findLeader(world)?.node;
  const leader = latest !== undefined && canKeepLeading(world, latest) ? latest.id : null;
  return { ...loss, leader };
}

function findLatestOutcome({ record }: Moment): RunOutcome | null {
  for (const outcome of outcomesSince(record, 0)) if (outcome.kind !== 'step-down') return outcome;
  return null;
}

/** Simulates ahead, and returns the number of the event that best shows the result of a server's timeout. */
export function findElectionResultEvent(timedOut: Moment, id: NodeId): number {
  // Allow two round trips: one for a pre-vote, and one for the election.
  const end = timedOut.world.time + 2 * roundTripMs(timedOut.world);
  let moment = timedOut;
  let refusalEvent: number | null = null;
  while (nextEventAt(moment.world) <= end) {
    moment = nextMoment(moment);
    const { world } = moment;
    const hasWon = world.event.facts.some(
      (fact) => fact.kind === 'became-leader' && fact.node === id,
    );
    if (hasWon || findLostElection(moment)?.candidate === id) return world.events;
    if (world.event.facts.some((fact) => isRefusedVote(fact) && fact.candidate === id))
      refusalEvent = world.events;
  }
  return refusalEvent ?? moment.world.events;
}
