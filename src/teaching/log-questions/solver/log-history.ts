import type { ImpossibleReason, LogQuestion, LeaderRound } from '../log-question.js';
import { currentTermOf, findStructuralLogFlaw } from './log-shape.js';
import { createBackwardRoundSearch, explainImpossibleElections } from './past-rounds.js';
import {
  canWin,
  hasUnknownTerm,
  highestTermOf,
  knownTermsOf,
  lastTermOf,
  logOf,
  majorityOf,
  serversOf,
  votersFor,
  type TermLogs,
} from '../term-logs.js';
import { roundsWithVanishedEntry } from './vanished-entry.js';

/** The rounds that lead to the question's logs and end in the lowest term that works, or why there are none. */
export function findRoundsProducingLogs(
  question: LogQuestion,
): readonly LeaderRound[] | ImpossibleReason {
  const flaw = findStructuralLogFlaw(question);
  if (flaw) return flaw;

  const { logs, leader, currentTerms } = question;
  const rounds = roundsWithLowestTerm(logs);
  if (!rounds) return explainImpossibleElections(logs);

  const lowestTerm = rounds.at(-1)?.term ?? 0;
  const terms = serversOf(logs).map((server) => currentTermOf(question, server));
  const haveReached = terms.filter((term) => term >= lowestTerm).length;
  if (haveReached < majorityOf(logs)) return laterTermNeeded(logs, lowestTerm);

  const lowTerm: ImpossibleReason = { kind: 'low-term', servers: [], cells: [] };
  if (leader === undefined && haveReached === logs.length) return rounds;
  if (hasUnknownTerm(question)) return roundsWithUnknownTerms(question, lowestTerm) ?? lowTerm;
  if (leader === undefined) return roundsWithinTerms(logs, terms) ?? lowTerm;

  // The leader of the highest term must still be able to win, because its voters can since have received entries only
  // from that leader.
  if (terms[leader] === Math.max(...terms) && !canWin(logs, leader))
    return leaderBehind(logs, leader);
  if (currentTerms !== undefined) return roundsWithLeader(question, leader) ?? lowTerm;
  return (
    roundsWithLeader({ logs, leader, currentTerms: lowestTerm }, leader) ??
    roundsWithLeader({ logs, leader, currentTerms: lowestTerm + 1 }, leader) ??
    lowTerm
  );
}

function roundsWithLowestTerm(logs: TermLogs): readonly LeaderRound[] | null {
  const rewind = createBackwardRoundSearch();
  const search = (term: number) =>
    rewind(logs, term) ?? roundsWithVanishedEntry(logs, term, rewind);
  // Try the upper bound first, to fail early. A history needs at most one term per server beyond the highest term in
  // the logs.
  if (!search(highestTermOf(logs) + logs.length)) return null;
  for (let term = highestTermOf(logs); ; term++) {
    const rounds = search(term);
    if (rounds) return rounds;
  }
}

/**
 * Finds rounds that respect each server's currentTerm. The fallback search (see vanished-entry.ts) uses only terms that
 * all servers have reached, so it can miss a history if the servers' terms differ.
 */
function roundsWithinTerms(
  logs: TermLogs,
  terms: readonly number[],
): readonly LeaderRound[] | null {
  const commonTerm = Math.min(...terms);
  return (
    createBackwardRoundSearch(terms)(logs, Math.max(...terms)) ??
    (commonTerm < highestTermOf(logs)
      ? null
      : roundsWithVanishedEntry(logs, commonTerm, createBackwardRoundSearch()))
  );
}

/**
 * Finds rounds in which `leader` wins its currentTerm. To force that win, it temporarily appends an entry from that
 * term to the leader's log alone.
 */
function roundsWithLeader(question: LogQuestion, leader: number): readonly LeaderRound[] | null {
  const { logs } = question;
  const term = currentTermOf(question, leader);
  if (term === 0 || findStructuralLogFlaw(question)) return null;
  const rounds = roundsWithinTerms(
    logs.with(leader, [...logOf(logs, leader), term]),
    serversOf(logs).map((server) => currentTermOf(question, server)),
  );
  const withoutAddedEntry = (round: LeaderRound) =>
    round.term === term ? { ...round, appended: round.appended - 1 } : round;
  return rounds?.map(withoutAddedEntry) ?? null;
}

/**
 * Finds rounds for any values of the unknown currentTerms. A follower's term only limits what it can have done, so
 * the unknown ones share one limit. A leader must have won its own term, so each of its terms is tried, lowest first.
 */
function roundsWithUnknownTerms(
  question: LogQuestion,
  lowestTerm: number,
): readonly LeaderRound[] | null {
  const { logs, leader } = question;
  const terms = serversOf(logs).map((server) => currentTermOf(question, server));
  const highest = Math.max(lowestTerm, ...knownTermsOf(question));
  const isLeaderTermOpen = leader !== undefined && terms[leader] === Infinity;
  const first = isLeaderTermOpen ? lastTermOf(logOf(logs, leader)) : highest;
  // A history needs at most one term per server beyond the highest one that is given.
  const last = highest + logs.length;
  for (let term = first; term <= last; term++) {
    const currentTerms = terms.map((own, server) =>
      Math.min(own, isLeaderTermOpen && server !== leader ? last : term),
    );
    const rounds =
      leader === undefined
        ? roundsWithinTerms(logs, currentTerms)
        : roundsWithLeader({ ...question, currentTerms }, leader);
    if (rounds) return rounds;
  }
  return null;
}

function laterTermNeeded(logs: TermLogs, term: number): ImpossibleReason {
  const failure = term > highestTermOf(logs) ? explainImpossibleElections(logs, term - 1) : null;
  if (failure?.kind !== 'no-majority')
    return { kind: 'later-term', term, election: null, servers: [], cells: [] };
  const { servers, cells } = failure;
  return { kind: 'later-term', term, election: failure, servers, cells };
}

function leaderBehind(logs: TermLogs, leader: number): ImpossibleReason {
  const servers = serversOf(logs).filter((server) => !votersFor(logs, leader).includes(server));
  const cells = servers.map((server) => ({ server, index: logOf(logs, server).length }));
  return { kind: 'leader-behind', leader, servers, cells };
}
