/*
 * The solver for questions about given logs. It models a history as tenures: in each, one leader wins a term, appends
 * entries and sends prefixes of its log to followers.
 *
 * `findTenuresProducingLogs` checks the logs' structure, and then searches backwards for tenures that produce them.
 * If it finds some, `futureLeaders` computes which servers can still lead. An entry is safe if all of those have it.
 */
import { withEarliestReplication } from './early-copies.js';
import { futureLeaders } from './future-tenures.js';
import { findTenuresProducingLogs } from './log-history.js';
import type {
  EntryId,
  EntryVerdict,
  ImpossibleLogs,
  ImpossibleReason,
  LogAnswer,
  LogElection,
  LogPairCheckResult,
  LogQuestion,
  LeaderTenure,
  VoteReason,
} from '../log-question.js';
import { currentTermOf, findStructuralLogFlaw } from './log-shape.js';
import {
  canWin,
  distinctEntries,
  hasEntry,
  holdersOf,
  knownTermsOf,
  lastTermOf,
  logOf,
  majorityOf,
  serversOf,
  votersFor,
} from '../term-logs.js';
import { MIN_SERVERS_FOR_VANISHED_ENTRY } from './vanished-entry.js';

/**
 * Decides whether the logs can occur and, if so, who can be elected and which entries are safe. The question must pass
 * `findLogLimitViolation`.
 */
export function answerLogQuestion(question: LogQuestion): LogAnswer {
  const history = findTenuresProducingLogs(question);
  if ('kind' in history) return impossibleLogs(question, history);
  const leaders = futureLeaders(question.logs);
  return {
    possible: true,
    tenures: withEarliestReplication(question, history),
    nextTerm: Math.max(history.at(-1)?.term ?? 0, ...knownTermsOf(question)) + 1,
    elections: serversOf(question.logs).map((candidate) => electionOf(question, candidate)),
    futureLeaders: leaders,
    entries: entryVerdicts(question, history, leaders),
  };
}

const givenTerms = ({ currentTerms = [] }: LogQuestion) => [currentTerms].flat();

function impossibleLogs(question: LogQuestion, reason: ImpossibleReason): ImpossibleLogs {
  const mayHaveMissedAWay =
    reason.kind === 'low-term' &&
    question.logs.length >= MIN_SERVERS_FOR_VANISHED_ENTRY &&
    new Set(givenTerms(question)).size > 1;
  return { possible: false, reason, isCertain: !mayHaveMissedAWay, pairs: pairsOf(question) };
}

/**
 * Checks the leader's log against each other log in isolation. Only their structure matters, because the remaining
 * servers could be empty and vote for both.
 */
function pairsOf(question: LogQuestion): readonly LogPairCheckResult[] {
  const { logs, leader = 0 } = question;
  // Only one difference between commands is known, so no other pair can be called possible.
  if (question.differentCommands) return [];
  const pairs = serversOf(logs)
    .filter((server) => server !== leader && logOf(logs, server).length > 0)
    .map((server): LogPairCheckResult => {
      const servers = [leader, server] as const;
      return { servers, reason: findStructuralLogFlaw(question, servers) };
    });
  const hasImpossiblePair = pairs.some(({ reason }) => reason !== null);
  const isLeaderLogValid = findStructuralLogFlaw(question, [leader]) === null;
  return pairs.length > 1 && hasImpossiblePair && isLeaderLogValid ? pairs : [];
}

function voteReason(question: LogQuestion, candidate: number, voter: number): VoteReason {
  const { logs, crashed = [] } = question;
  if (crashed.includes(candidate)) return 'candidate-crashed';
  if (crashed.includes(voter)) return 'voter-crashed';
  if (voter === candidate) return 'own-vote';
  const [offered, own] = [logOf(logs, candidate), logOf(logs, voter)];
  if (lastTermOf(offered) !== lastTermOf(own))
    return lastTermOf(offered) > lastTermOf(own) ? 'later-term' : 'earlier-term';
  if (offered.length === own.length) return 'same-log';
  return offered.length > own.length ? 'longer-log' : 'shorter-log';
}

/**
 * Returns the votes that a candidate would get. They ignore currentTerm, because a candidate can time out until its
 * term is the highest.
 */
function electionOf(question: LogQuestion, candidate: number): LogElection {
  const { logs, crashed = [] } = question;
  const voters = crashed.includes(candidate) ? [] : votersFor(logs, candidate, crashed);
  const votes = serversOf(logs).map((voter) => ({
    candidate,
    voter,
    isGranted: voters.includes(voter),
    reason: voteReason(question, candidate, voter),
  }));
  const wins = canWin(logs, candidate, crashed);
  const termToReach = wins ? findTermToReach(question, candidate, voters) : null;
  return { candidate, votes, granted: voters.length, wins, termToReach };
}

/**
 * Returns the term that a candidate needs so that a majority does not reject it as stale (§5.1), or null if its next
 * term is enough.
 */
function findTermToReach(
  question: LogQuestion,
  candidate: number,
  voters: readonly number[],
): number | null {
  const terms = voters.map((voter) => currentTermOf(question, voter)).toSorted((a, b) => a - b);
  if (terms.includes(Infinity)) return null;
  const term = terms[majorityOf(question.logs) - 1] ?? 0;
  return term > currentTermOf(question, candidate) + 1 ? term : null;
}

function entryVerdicts(
  question: LogQuestion,
  tenures: readonly LeaderTenure[],
  leaders: readonly number[],
): readonly EntryVerdict[] {
  const { logs, leader } = question;
  const entries = distinctEntries(logs).toSorted((a, b) => a.term - b.term);

  // §5.4.2: a leader counts copies only of entries from its own term. All later leaders then have the entry.
  const leaderTerm = tenures.findLast((tenure) => tenure.leader === leader)?.term ?? 0;
  const knownTerm = (server: number) =>
    server === leader ? leaderTerm : lastTermOf(logOf(logs, server));
  const termWonWithout = (entry: EntryId) =>
    logs
      .flatMap((log, server) => (hasEntry(log, entry) ? [] : knownTerm(server)))
      .find((term) => term > entry.term) ?? null;
  const mayBeCounted = (entry: EntryId) =>
    holdersOf(logs, entry).length >= majorityOf(logs) && termWonWithout(entry) === null;
  const counted = entries.filter(mayBeCounted);

  return entries.map((entry) => {
    const holders = holdersOf(logs, entry);
    const rivals = leaders.filter((server) => !holders.includes(server));
    const ifUnsafe = rivals.length < leaders.length ? 'may-be-lost' : 'will-be-lost';
    const mayBeCommitted = counted.some(
      (later) =>
        later.index >= entry.index &&
        holdersOf(logs, later).some((server) => holders.includes(server)),
    );
    const safety = rivals.length === 0 ? 'safe' : ifUnsafe;
    return {
      ...entry,
      holders,
      rivals,
      safety,
      mayBeCommitted,
      termWonWithout: termWonWithout(entry),
    };
  });
}
