/* Once an election is decided, its remaining messages mostly repeat a few kinds of decision. Stepping skips the repeats. */
import type { Moment } from '../../core/history/moment.js';
import type { ElectionOutcome } from '../../core/history/outcomes/outcome-types.js';
import { outcomesSince } from '../../core/history/outcomes/run-outcomes.js';
import { isTriggerFact } from '../../core/history/fact-priority.js';
import type { Fact } from '../../core/simulation/facts.js';
import { recentFacts } from '../explain/recent-facts.js';
import type { World } from '../../core/simulation/world.js';

/** An election's messages have all arrived or been lost after this many events, even with nine candidates. */
const MAX_EVENTS_AFTER_DECISION = 500;

/** Returns the kind of decision that a fact is in a decided election, or null if it is no part of that election. */
function decisionKindOf(fact: Fact, election: ElectionOutcome): string | null {
  // After one candidate's loss, another one can still win the term.
  const isOfElection = (term: number, candidate: string): boolean =>
    term === election.term &&
    (election.kind !== 'lost-election' || candidate === election.candidate);
  // Messages from an earlier term only delay the next timeout. Once there is a leader, they depose the old one.
  const isLeftover = (term: number): boolean =>
    term === election.term && election.kind !== 'won-election';
  switch (fact.kind) {
    case 'vote-granted':
    case 'vote-refused':
      return isOfElection(fact.term, fact.candidate) ? fact.kind : null;
    case 'vote-counted':
      if (!isOfElection(fact.term, fact.node)) return null;
      return fact.granted && !fact.again ? fact.kind : 'uncounted-reply';
    case 'votes-requested-again':
      return !fact.isPreVote && isOfElection(fact.term, fact.node) ? fact.kind : null;
    case 'reply-ignored':
      if (fact.reason === 'election-over')
        return isOfElection(fact.currentTerm, fact.node) ? fact.kind : null;
      return fact.reason === 'older-term' && isLeftover(fact.currentTerm) ? fact.kind : null;
    case 'append-refused':
      return fact.reason === 'stale-term' && isLeftover(fact.currentTerm) ? fact.kind : null;
    default:
      return null;
  }
}

/** True if stepping must stop at this fact's event, even if that event also repeats a decision. */
const requiresStep = (fact: Fact): boolean =>
  isTriggerFact(fact) ||
  fact.kind === 'became-leader' ||
  (fact.kind === 'term-adopted' && fact.role === 'leader');

/** Returns the outcome that has decided the latest election, if that was recent. */
function findDecidedElection({ outcomes, world }: Moment): ElectionOutcome | undefined {
  const elections = [...outcomesSince(outcomes, world.events - MAX_EVENTS_AFTER_DECISION)].filter(
    (one): one is ElectionOutcome =>
      one.kind === 'won-election' ||
      one.kind === 'split-election' ||
      (one.kind === 'lost-election' && !one.isPreVote),
  );
  const latestTerm = Math.max(...elections.map(({ term }) => term));
  const ofTerm = elections.filter(({ term }) => term === latestTerm);
  return ofTerm.find(({ kind }) => kind !== 'lost-election') ?? ofTerm[0];
}

/** With three servers, an election is short enough to show whole, unless all of them are candidates. */
const isShort = (election: ElectionOutcome, { servers }: World): boolean =>
  servers.length <= 3 && !(election.kind === 'split-election' && election.candidates.length === 3);

/** Counts the refusals that a term's candidates have received, and the current event's reply if it came again. */
function countReplies({ servers, event }: World, term: number): number {
  const refusals = servers.flatMap(({ node: { candidacy } }) =>
    candidacy?.term === term ? candidacy.refused : [],
  );
  const isAgain = event.facts.some((fact) => fact.kind === 'vote-counted' && fact.again);
  return refusals.length + Number(isAgain);
}

/**
 * Returns the term of a decided election, if a moment's event only repeats a kind of decision that has occurred since
 * that election was decided. Otherwise it returns null.
 */
export function termOfRepeatedDecision(moment: Moment): number | null {
  const { event, events } = moment.world;
  if (event.facts.some(requiresStep) || moment.deviations.current !== null) return null;
  const election = findDecidedElection(moment);
  const kind = election && event.facts.map((fact) => decisionKindOf(fact, election)).find(Boolean);
  if (election === undefined || !kind || isShort(election, moment.world)) return null;
  // The feed does not list replies that leave the count as it is, but the candidates remember them.
  const isRepeat =
    kind === 'uncounted-reply'
      ? countReplies(moment.world, election.term) > 1
      : [...recentFacts(moment, election.event - 1)].some(
          (earlier) => earlier.event < events && decisionKindOf(earlier.fact, election) === kind,
        );
  return isRepeat ? election.term : null;
}

/** The repeated decisions that a step has skipped, and the term of their election. */
export interface SkippedDecisions {
  readonly term: number;
  readonly count: number;
}
