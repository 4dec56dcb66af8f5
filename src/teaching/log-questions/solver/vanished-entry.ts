/*
 * Searches for histories that need a "vanished" entry, which is in none of the final logs. The logs 1 | 1 | 2 | 4 4 | 4
 * 5 | 4 5 are an example.
 *
 * One server, the "carrier", holds the least up-to-date branch of the logs and appends an entry in an unused term. That
 * entry keeps the carrier electable, so it can later copy the branch to two servers. The carrier's own log is then
 * overwritten.
 *
 * This needs at least six servers, and seven allow only one carrier. That argument is informal, so the soak test checks
 * it against a brute-force search.
 */
import type { LeaderTenure, TermLog } from '../log-question.js';
import type { BackwardTenureSearch } from './past-tenures.js';
import {
  compareLogs,
  electableServers,
  entriesUpToTerm,
  highestTermOf,
  isPrefixOfAnotherLog,
  isPrefixOf,
  lastTermOf,
  logOf,
  planTenure,
  serversOf,
  withAppended,
  type TermLogs,
} from '../term-logs.js';

export const MIN_SERVERS_FOR_VANISHED_ENTRY = 6;

const oldestBranchOf = (logs: TermLogs): TermLog =>
  logs.filter((log) => !isPrefixOfAnotherLog(logs, log)).toSorted(compareLogs)[0] ?? [];

/**
 * Returns the servers that could be the carrier (see the file overview). Exactly two other servers must hold a prefix
 * of `branch`. Servers with identical logs are interchangeable, so only the first is returned.
 */
function possibleCarriers(logs: TermLogs, branch: TermLog): number[] {
  const texts = logs.map((log) => log.join());
  return serversOf(logs).filter((carrier) => {
    const receivers = logs.toSpliced(carrier, 1).filter((log) => compareLogs(log, branch) <= 0);
    return (
      texts.indexOf(logOf(logs, carrier).join()) === carrier &&
      receivers.length === 2 &&
      receivers.every((log) => log.length > 0 && isPrefixOf(log, branch))
    );
  });
}

export function tenuresWithVanishedEntry(
  logs: TermLogs,
  lastTerm: number,
  rewind: BackwardTenureSearch,
): readonly LeaderTenure[] | null {
  if (logs.length < MIN_SERVERS_FOR_VANISHED_ENTRY) return null;
  const branch = oldestBranchOf(logs);
  const unusedTerms = Array.from({ length: lastTerm }, (_, term) => term).filter(
    (term) => term > lastTermOf(branch) && !logs.some((log) => log.includes(term)),
  );
  for (const carrier of possibleCarriers(logs, branch)) {
    const finish = createFinisher(logs, lastTerm, carrier);
    for (const entryTerm of unusedTerms.filter((term) => term < highestTermOf(logs))) {
      for (const copyTerm of unusedTerms.filter((term) => term > entryTerm)) {
        const carried = [...branch, entryTerm];
        const later = finish(carried, copyTerm + 1);
        if (!later) continue;
        const afterCopy = logs.map((log) => entriesUpToTerm(log, copyTerm)).with(carrier, carried);
        const earlier = rewind(afterCopy, copyTerm);
        if (earlier) return [...earlier, ...later];
      }
    }
  }
  return null;
}

/** Plays forwards from `term` to the goal. Only the carrier still receives entries, so its log is the whole state. */
function createFinisher(goal: TermLogs, lastTerm: number, carrier: number) {
  const failures = Array.from({ length: lastTerm + 1 }, () => new Set<number>());
  // By Log Matching, the last index and term identify a log.
  const keyOf = (log: TermLog) => log.length * (lastTerm + 1) + lastTermOf(log);

  return function finish(carried: TermLog, term: number): readonly LeaderTenure[] | null {
    if (term > lastTerm) return compareLogs(carried, logOf(goal, carrier)) === 0 ? [] : null;
    if (failures[term]?.has(keyOf(carried))) return null;

    const counts = goal.map((log) => log.filter((own) => own === term).length);
    const appended = Math.max(...counts);
    const withoutLeader = appended === 0 ? finish(carried, term + 1) : null;
    if (withoutLeader) return withoutLeader;

    const logs = goal.map((log) => entriesUpToTerm(log, term - 1)).with(carrier, carried);
    // Another server can have entries from this term only by leading it.
    const fitsGoal = (leader: number) =>
      counts[leader] === appended &&
      counts.every((count, server) => count === 0 || server === leader || server === carrier);
    for (const leader of electableServers(logs).filter(fitsGoal)) {
      const leaderLog = withAppended(logOf(logs, leader), term, appended);
      if (appended > 0 && !isPrefixOf(leaderLog, logOf(goal, leader))) continue;
      for (let length = 0; length <= leaderLog.length; length++) {
        const sent = leader === carrier ? leaderLog : leaderLog.slice(0, length);
        const later = finish(isPrefixOf(sent, carried) ? carried : sent, term + 1);
        const sendUpTo = (server: number) => (server === carrier ? length : 0);
        if (later) return [planTenure(logs, { term, leader, appended, sendUpTo }), ...later];
      }
    }
    failures[term]?.add(keyOf(carried));
    return null;
  };
}
