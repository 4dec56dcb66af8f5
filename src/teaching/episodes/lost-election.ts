import { nextMoment, type Moment } from '../../core/history/moment.js';
import { isRefusedVote } from '../../core/history/news.js';
import type { LostElection } from '../../core/history/record/outcome-types.js';
import type { NodeId } from '../../core/raft/node.js';
import { canKeepLeading } from '../../core/simulation/reachable-nodes.js';
import { findLeader, nextEventAt } from '../../core/simulation/world.js';
import { failureStands } from '../../core/history/record/standing-failures.js';
import { findTermVotes } from '../../core/history/vote-history.js';
import { ageOf } from '../../core/history/event-age.js';
import type { ElectionStart } from '../../core/history/record/election-outcomes.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { isViableElectionStart } from './latest-action.js';
import { roundTripMs } from './leader-plan.js';
import { outcomesSince } from '../../core/history/record/run-record.js';
import { itemsSince } from '../../core/history/record/latest-items.js';

/** A lost election that the headline tells, and the server that leads instead, if any. */
export interface CurrentLoss extends LostElection {
  readonly leader: NodeId | null;
}

/** An election that begins within this many ms does not replace a loss, which takes about as long to read. */
const READING_MS = 50;

/**
 * Returns the run's latest outcome if it is a lost election, until the next action or election begins. A leader that
 * the candidate deposes afterwards belongs to the same story.
 */
export function findLostElection(moment: Moment): CurrentLoss | null {
  const { world, record, votes } = moment;
  const loss = outcomesSince(record, 0).find(({ kind }) => kind !== 'step-down');
  if (loss?.kind !== 'lost-election' || !followsCorrectRules(moment)) return null;
  const isReplacedBy = (start: ElectionStart): boolean => {
    const { fact } = start;
    if (fact.node !== loss.candidate)
      return (
        isViableElectionStart(world, fact) &&
        ageOf(loss, moment) - ageOf(start, moment) > READING_MS
      );
    // A failed pre-vote has not raised the term, so the candidate's next one is no new story.
    return loss.isPreVote ? fact.kind === 'election-started' : isViableElectionStart(world, fact);
  };
  const isCurrent =
    failureStands(loss, findTermVotes(votes, loss.term), world) &&
    // An action on a message, such as a drop or a delay, counts as part of the election.
    itemsSince(record.actions, loss.event).every(({ fact }) => 'leg' in fact) &&
    !itemsSince(record.elections, loss.event).some(isReplacedBy);
  const latest = findLeader(world)?.node;
  const leader = latest !== undefined && canKeepLeading(world, latest) ? latest.id : null;
  return isCurrent ? { ...loss, leader } : null;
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
