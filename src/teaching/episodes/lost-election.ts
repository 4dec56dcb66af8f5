import { ageOf } from '../../core/history/event-age.js';
import { nextMoment, type Moment, type TimedFact } from '../../core/history/moment.js';
import type { NodeId } from '../../core/raft/node.js';
import { isOutvoted } from '../../core/raft/quorum.js';
import type { FactOfKind } from '../../core/simulation/facts.js';
import { findLeader, findServer, nextEventAt, type World } from '../../core/simulation/world.js';
import { followsCorrectRules } from '../explain/entry-status.js';
import { canKeepLeading } from '../../core/simulation/reachable-nodes.js';
import { isViableElectionStart, isRefusedVote } from './latest-action.js';
import { isAction, recentFacts } from '../explain/recent-facts.js';
import { roundTripMs } from './leader-plan.js';
import { isMajorityOutOfReach } from '../../core/history/majority-outlook.js';
import { startsElection } from '../../core/history/news.js';

type Refusal = FactOfKind<'vote-refused' | 'pre-vote-refused'>;

/** The reasons for refusing a vote, the most instructive first. */
const REFUSAL_REASONS = ['log-behind', 'has-leader', 'already-voted', 'stale-term'] as const;

/** The user made one server time out, and it did not win. */
export interface LostElection {
  readonly kind: 'lost-election';
  readonly candidate: NodeId;
  readonly term: number;
  readonly reason: (typeof REFUSAL_REASONS)[number] | 'no-majority' | 'too-few-votes';
  /** The servers that refused for this reason. */
  readonly voters: readonly NodeId[];
  readonly leader: NodeId | null;
  readonly isPreVote: boolean;
}

/**
 * Describes an election that the user forced and that its candidate lost, or returns null. The result stays in the
 * headline until the next action, election or log repair, so that there is time to read it. A commit also clears the
 * result, except after a lost pre-vote.
 */
export function findLostElection(moment: Moment): LostElection | null {
  const { world } = moment;
  const timeout = findSingleTimeout(moment);
  if (timeout === null || !followsCorrectRules(moment)) return null;
  const facts = Array.from(recentFacts(moment, timeout.event - 1), ({ fact }) => fact);
  const starts = facts.filter(startsElection);
  const start = starts.at(-1);
  const node = start && findServer(world, start.node)?.node;
  if (start === undefined || node === undefined) return null;
  const { node: candidate, term } = start;
  const elections = starts.filter(({ kind }) => kind === 'election-started');
  const isPreVote = elections.every((fact) => fact.node !== candidate);
  const wins = facts.filter((fact) => fact.kind === 'became-leader');
  const isRepairing = facts.some(({ kind }) => kind === 'next-index-lowered');
  if (wins.some((win) => win.node === candidate || win.term > term || isRepairing)) return null;
  // Do not report a failed pre-vote once a real election has started, because that election matters more.
  if (isPreVote && (elections.length + wins.length > 0 || node.currentTerm >= term)) return null;
  const last = facts.find((fact) => fact.kind === 'committed' || isRefusedVote(fact));
  if (last?.kind === 'committed' && world.stream === null && !isPreVote) return null;
  const latest = findLeader(world)?.node;
  const leader = latest !== undefined && canKeepLeading(world, latest) ? latest.id : null;
  const lost = { kind: 'lost-election', candidate, term, leader, isPreVote, voters: [] } as const;
  const refusals = facts
    .filter(isRefusedVote)
    .filter((fact) => fact.candidate === candidate && fact.term === term);
  // Count the candidate's own retry as a new round only if a vote was refused. Otherwise the retry may be the only sign
  // that the candidate lost.
  const isNewRound = (fact: (typeof starts)[number]): boolean =>
    fact.term > term &&
    isViableElectionStart(world, fact) &&
    (fact.node !== candidate || refusals.length > 0);
  if (starts.some(isNewRound)) return null;
  const cannotWin = isOutvoted(node, votersOf(refusals));
  if (!cannotWin && isMajorityOutOfReach(world, candidate))
    return { ...lost, reason: 'no-majority' };
  const hasRetried = starts.some(
    (fact) => fact !== start && fact.node === candidate && fact.kind === start.kind,
  );
  const hasGivenUp = node.candidacy === null && !isAskingForVotes(world, candidate);
  if (!cannotWin && !hasRetried && !hasGivenUp) return null;
  for (const reason of REFUSAL_REASONS) {
    const voters = votersOf(refusals.filter((fact) => fact.reason === reason));
    if (voters.length > 0) return { ...lost, reason, voters };
  }
  return { ...lost, reason: 'too-few-votes' };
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
    if (hasWon || findLostElection(moment)) return world.events;
    if (world.event.facts.some((fact) => isRefusedVote(fact) && fact.candidate === id))
      refusalEvent = world.events;
  }
  return refusalEvent ?? moment.world.events;
}

const votersOf = (refusals: readonly Refusal[]): readonly NodeId[] =>
  [...new Set(refusals.map(({ node }) => node))].toSorted();

const isAskingForVotes = ({ exchanges }: World, candidate: NodeId): boolean =>
  exchanges.some(
    ({ from, phase, path }) => from === candidate && phase === 'request' && path.endsWith('vote'),
  );

/**
 * Returns the last action if the user forced a single timeout. Simultaneous timeouts are excluded, because they aim for
 * a split vote.
 */
function findSingleTimeout(moment: Moment): TimedFact | null {
  let timeout: TimedFact | null = null;
  for (const timed of recentFacts(moment)) {
    const { fact } = timed;
    if (timeout !== null) {
      if (ageOf(timed, moment) > ageOf(timeout, moment)) break;
      if (fact.kind === 'timed-out-by-hand') return null;
    } else if (fact.kind === 'timed-out-by-hand' && fact.by === 'you') timeout = timed;
    // Any later action rules out the timeout, except an action on a message, such as a drop or delay. That counts as
    // part of the election.
    else if (isAction(timed) && !('leg' in fact)) return null;
  }
  return timeout;
}
