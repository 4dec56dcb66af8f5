/*
 * Explains why one server won an election and the others did not. The causal chain lists only the events that led to
 * the win, so it cannot show this. A reason is left out whenever the run does not clearly support it.
 */
import type { Moment } from '../../../core/history/moment.js';
import { findSplitOfTerm } from '../../../core/history/record/term-outcomes.js';
import { findTermVotes } from '../../../core/history/vote-history.js';
import type { NodeId } from '../../../core/raft/node.js';
import type { Fact, FactOfKind } from '../../../core/simulation/facts.js';
import { startsNewCluster } from '../../../core/simulation/world.js';
import type { BranchWorldCache } from '../branch-world-cache.js';
import { findTimerRace, findTimerStart, type TimerRace } from './timer-race.js';

/** One reason why a server won. `rivals` are other servers that asked for votes. */
export type WinReason =
  | { readonly kind: 'only-voter' }
  | { readonly kind: 'transfer' }
  | { readonly kind: 'forced' }
  | TimerRace
  | { readonly kind: 'earlier-term-split'; readonly term: number }
  | { readonly kind: 'earlier-term-not-won'; readonly term: number }
  /** `isEarlier` means that the rival was refused before the winner timed out. */
  | {
      readonly kind: 'rival-log-behind';
      readonly rivals: readonly NodeId[];
      readonly isEarlier: boolean;
    }
  | { readonly kind: 'rival-without-majority'; readonly rivals: readonly NodeId[] }
  | {
      readonly kind: 'asked-first';
      readonly rivals: readonly NodeId[];
      readonly voters: readonly NodeId[];
    };

type Win = FactOfKind<'became-leader'>;

interface NumberedFact {
  readonly event: number;
  readonly fact: Fact;
}

/** The search for the start of an election gives up after this many events. */
const MAX_ELECTION_EVENTS = 1024;

/** Lists the reasons for the win in a moment's event, in the order in which they happened. */
export function findWinReasons(
  history: BranchWorldCache,
  moment: Moment,
  win: Win,
): readonly WinReason[] {
  const { world, deviations, safety } = moment;
  // The reasons assume that every server voted and counted as Raft says.
  const isFaulty =
    deviations.lines.length > 0 || safety.violations.length > 0 || win.despite !== undefined;
  if (moment.isObserved || isFaulty) return [];
  const facts = factsSincePreviousWin(history, world.events);
  const start = findCampaignStart(facts, win);
  if (start === undefined) return [];
  if (start.event === world.events) return [{ kind: 'only-voter' }];
  const refusals = logRefusals(facts, win);
  const earlier = explainEarlierAttempts(
    moment,
    win,
    refusals.filter(({ event }) => event < start.event),
  );
  const explained = earlier?.kind === 'rival-log-behind' ? earlier.rivals : [];
  const own = explainStart(history, start, win, explained);
  const wasNotFirst =
    own?.kind === 'timed-out-first' &&
    earlier === null &&
    hasEarlierCampaign(history, facts[0]!.event, start.event, win.node, own.others);
  return [earlier, wasNotFirst ? null : own, explainRivals(moment, win, facts, explained)].filter(
    (reason) => reason !== null,
  );
}

const isCampaignStart = (fact: Fact): fact is FactOfKind<'election-started' | 'pre-vote-started'> =>
  fact.kind === 'pre-vote-started' ||
  (fact.kind === 'election-started' && fact.rule !== 'pre-vote');

/**
 * True if one of `others` timed out before the winner's campaign began at `start`, as in a failed pre-vote. The search
 * goes back to the event `first`, or further if the winner's timer was already running then.
 */
function hasEarlierCampaign(
  history: BranchWorldCache,
  first: number,
  start: number,
  winner: NodeId,
  others: readonly NodeId[],
): boolean {
  const timerStart = findTimerStart(history, start - 1, winner) ?? first;
  for (let event = Math.min(first, timerStart + 1); event < start; event++) {
    const { facts } = history.worldAt(event).event;
    if (facts.some((fact) => isCampaignStart(fact) && others.includes(fact.node))) return true;
  }
  return false;
}

/** Returns the facts since the previous leader was elected, oldest first. They end with those of event `last`. */
function factsSincePreviousWin(history: BranchWorldCache, last: number): readonly NumberedFact[] {
  const first = Math.max(history.firstEvent, last - MAX_ELECTION_EVENTS);
  const facts: NumberedFact[] = [];
  for (let event = last; event >= first; event--) {
    const world = history.worldAt(event);
    const isWin = world.event.facts.some(({ kind }) => kind === 'became-leader');
    if (startsNewCluster(world) || (isWin && event < last)) break;
    facts.unshift(...world.event.facts.map((fact) => ({ event, fact })));
  }
  return facts;
}

/** Finds the start of the winner's election or, with pre-vote, the start of the pre-vote that led to it. */
function findCampaignStart(
  facts: readonly NumberedFact[],
  { node, term }: Win,
): NumberedFact | undefined {
  return facts.findLast(
    ({ fact }) => isCampaignStart(fact) && fact.node === node && fact.term === term,
  );
}

interface LogRefusal {
  readonly event: number;
  readonly rival: NodeId;
}

/** Lists the refusals that other servers got because of their logs, in the winner's term or the one before. */
function logRefusals(facts: readonly NumberedFact[], win: Win): readonly LogRefusal[] {
  return facts.flatMap(({ event, fact }) =>
    (fact.kind === 'vote-refused' || fact.kind === 'pre-vote-refused') &&
    fact.reason === 'log-behind' &&
    fact.candidate !== win.node &&
    (fact.term === win.term || fact.term === win.term - 1)
      ? [{ event, rival: fact.candidate }]
      : [],
  );
}

const rivalsIn = (refusals: readonly LogRefusal[]): readonly NodeId[] =>
  [...new Set(refusals.map(({ rival }) => rival))].toSorted();

/** Explains why nobody had won before the winner timed out. Returns null if nobody had tried. */
function explainEarlierAttempts(
  moment: Moment,
  win: Win,
  refusals: readonly LogRefusal[],
): WinReason | null {
  const term = win.term - 1;
  const previous = findTermVotes(moment.votes, term);
  if (findSplitOfTerm(moment, term) !== null) return { kind: 'earlier-term-split', term };
  if (refusals.length > 0)
    return { kind: 'rival-log-behind', rivals: rivalsIn(refusals), isEarlier: true };
  return previous?.leader === null ? { kind: 'earlier-term-not-won', term } : null;
}

function explainStart(
  history: BranchWorldCache,
  { event, fact }: NumberedFact,
  win: Win,
  explained: readonly NodeId[],
): WinReason | null {
  if (fact.kind === 'election-started' && fact.rule === 'transfer') return { kind: 'transfer' };
  const { facts } = history.worldAt(event).event;
  if (facts.some(({ kind }) => kind === 'timed-out-by-hand')) return { kind: 'forced' };
  return findTimerRace(history, event, win, explained);
}

/** Explains why the other candidates of the winner's term lost, except those that are already `explained`. */
function explainRivals(
  { votes }: Moment,
  win: Win,
  facts: readonly NumberedFact[],
  explained: readonly NodeId[],
): WinReason | null {
  const { reach = {}, ballots = [] } = findTermVotes(votes, win.term) ?? {};
  const rivals = Object.keys(reach)
    .filter((id) => id !== win.node && !explained.includes(id))
    .toSorted();
  if (rivals.length === 0) return null;
  const behind = rivalsIn(logRefusals(facts, win)).filter((id) => rivals.includes(id));
  if (behind.length > 0) return { kind: 'rival-log-behind', rivals: behind, isEarlier: false };
  const connected = rivals.filter((id) => reach[id] !== 'too-few');
  if (connected.length === 0) return { kind: 'rival-without-majority', rivals };
  const voters = ballots
    .filter(
      ({ voter, candidate, state }) =>
        candidate === win.node && voter !== win.node && state === 'counted',
    )
    .map(({ voter }) => voter)
    .toSorted();
  const askedWinnerFirst = (voter: NodeId): boolean =>
    firstCandidateToAsk(facts, voter, win.term) === win.node;
  return voters.every(askedWinnerFirst) ? { kind: 'asked-first', rivals: connected, voters } : null;
}

function firstCandidateToAsk(
  facts: readonly NumberedFact[],
  voter: NodeId,
  term: number,
): NodeId | null {
  for (const { fact } of facts) {
    const isAnswer = fact.kind === 'vote-granted' || fact.kind === 'vote-refused';
    if (isAnswer && fact.node === voter && fact.term === term) return fact.candidate;
  }
  return null;
}
