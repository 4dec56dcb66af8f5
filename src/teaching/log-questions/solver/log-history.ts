import type { ImpossibleReason, LogQuestion, LeaderTenure } from '../log-question.js';
import { currentTermOf, findStructuralLogFlaw } from './log-shape.js';
import { createBackwardTenureSearch, explainImpossibleElections } from './past-tenures.js';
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
import { tenuresWithVanishedEntry } from './vanished-entry.js';

/** The tenures that lead to the question's logs and end in the lowest term that works, or why there are none. */
export function findTenuresProducingLogs(
  question: LogQuestion,
): readonly LeaderTenure[] | ImpossibleReason {
  const flaw = findStructuralLogFlaw(question);
  if (flaw) return flaw;

  const { logs, leader, currentTerms } = question;
  const tenures = tenuresWithLowestTerm(logs);
  if (!tenures) return explainImpossibleElections(logs);

  const lowestTerm = tenures.at(-1)?.term ?? 0;
  const terms = serversOf(logs).map((server) => currentTermOf(question, server));
  const haveReached = terms.filter((term) => term >= lowestTerm).length;
  if (haveReached < majorityOf(logs)) return laterTermNeeded(logs, lowestTerm);

  const lowTerm: ImpossibleReason = { kind: 'low-term', servers: [], cells: [] };
  if (leader === undefined && haveReached === logs.length) return tenures;
  if (hasUnknownTerm(question)) return tenuresWithUnknownTerms(question, lowestTerm) ?? lowTerm;
  if (leader === undefined) return tenuresWithinTerms(logs, terms) ?? lowTerm;

  // The leader of the highest term must still be able to win, because its voters can since have received entries only
  // from that leader.
  if (terms[leader] === Math.max(...terms) && !canWin(logs, leader))
    return leaderBehind(logs, leader);
  if (currentTerms !== undefined) return tenuresWithLeader(question, leader) ?? lowTerm;
  return (
    tenuresWithLeader({ logs, leader, currentTerms: lowestTerm }, leader) ??
    tenuresWithLeader({ logs, leader, currentTerms: lowestTerm + 1 }, leader) ??
    lowTerm
  );
}

function tenuresWithLowestTerm(logs: TermLogs): readonly LeaderTenure[] | null {
  const rewind = createBackwardTenureSearch();
  const search = (term: number) =>
    rewind(logs, term) ?? tenuresWithVanishedEntry(logs, term, rewind);
  // Try the upper bound first, to fail early. A history needs at most one term per server beyond the highest term in
  // the logs.
  if (!search(highestTermOf(logs) + logs.length)) return null;
  for (let term = highestTermOf(logs); ; term++) {
    const tenures = search(term);
    if (tenures) return tenures;
  }
}

/**
 * Finds tenures that respect each server's currentTerm. The fallback search (see vanished-entry.ts) uses only terms that
 * all servers have reached, so it can miss a history if the servers' terms differ.
 */
function tenuresWithinTerms(
  logs: TermLogs,
  terms: readonly number[],
): readonly LeaderTenure[] | null {
  const commonTerm = Math.min(...terms);
  return (
    createBackwardTenureSearch(terms)(logs, Math.max(...terms)) ??
    (commonTerm < highestTermOf(logs)
      ? null
      : tenuresWithVanishedEntry(logs, commonTerm, createBackwardTenureSearch()))
  );
}

/**
 * Finds tenures in which `leader` wins its currentTerm. To force that win, it temporarily appends an entry from that
 * term to the leader's log alone.
 */
function tenuresWithLeader(question: LogQuestion, leader: number): readonly LeaderTenure[] | null {
  const { logs } = question;
  const term = currentTermOf(question, leader);
  if (term === 0 || findStructuralLogFlaw(question)) return null;
  const tenures = tenuresWithinTerms(
    logs.with(leader, [...logOf(logs, leader), term]),
    serversOf(logs).map((server) => currentTermOf(question, server)),
  );
  const withoutAddedEntry = (tenure: LeaderTenure) =>
    tenure.term === term ? { ...tenure, appended: tenure.appended - 1 } : tenure;
  return tenures?.map(withoutAddedEntry) ?? null;
}

/**
 * Finds tenures for any values of the unknown currentTerms. A follower's term only limits what it can have done, so
 * the unknown ones share one limit. A leader must have won its own term, so each of its terms is tried, lowest first.
 */
function tenuresWithUnknownTerms(
  question: LogQuestion,
  lowestTerm: number,
): readonly LeaderTenure[] | null {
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
    const tenures =
      leader === undefined
        ? tenuresWithinTerms(logs, currentTerms)
        : tenuresWithLeader({ ...question, currentTerms }, leader);
    if (tenures) return tenures;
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
