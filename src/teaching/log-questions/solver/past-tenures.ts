/*
 * Finds a way to some logs by undoing their terms, from the highest down.
 *
 * A server's term never falls, so every run can be sorted into tenures. An empty log votes for any candidate, so
 * copying entries as late as possible never costs a vote. That leaves one choice: whether a term that is in no log had
 * a leader that only copied old entries.
 */
import type { ImpossibleReason, LeaderTenure } from '../log-question.js';
import {
  canWin,
  compareLogs,
  electableServers,
  entriesUpToTerm,
  highestTermOf,
  isPrefixOf,
  lastTermOf,
  logOf,
  serversByMostUpToDateLog,
  planTenure,
  serversOf,
  type TermLogs,
} from '../term-logs.js';

/**
 * Returns the highest term worth searching. A term above all terms in the logs is useful only if its leader copies old
 * entries to an empty log. So there is at most one such term for each log that is a prefix of another.
 */
function lastUsefulTerm(logs: TermLogs): number {
  const copies = logs.filter(
    (log, server) =>
      log.length > 0 && logs.some((other, i) => i !== server && isPrefixOf(log, other)),
  );
  return highestTermOf(logs) + copies.length;
}

/**
 * Returns the logs as they were before a tenure. The leader loses its entries from `term`. A follower whose log is a
 * prefix of the leader's becomes empty, because it could have received every entry in this tenure.
 */
function undoTenure(
  logs: TermLogs,
  term: number,
  leader: number,
  absent: readonly number[] = [],
): TermLogs {
  return logs.map((log, server) => {
    if (server === leader) return entriesUpToTerm(log, term - 1);
    return isPrefixOf(log, logOf(logs, leader)) && !absent.includes(server) ? [] : log;
  });
}

/** Returns tenures up to `term` that lead from empty logs to these and overwrite nothing, or null. */
export type BackwardTenureSearch = (logs: TermLogs, term: number) => readonly LeaderTenure[] | null;

/**
 * Creates a backward search that caches its failures between calls. A server takes no part in tenures above its
 * currentTerm.
 */
export function createBackwardTenureSearch(
  currentTerms: readonly number[] = [],
): BackwardTenureSearch {
  const failures = new Set<string>();

  const rewind: BackwardTenureSearch = (logs, lastTerm) => {
    const term = Math.min(lastTerm, lastUsefulTerm(logs));
    if (term === 0) return [];
    const absent = serversOf(logs).filter((server) => (currentTerms[server] ?? term) < term);
    // Sort the states in the cache key, because the order of the servers does not affect the result.
    const states = logs.map((log, server) => `${log.join()}@${currentTerms[server] ?? ''}`);
    const key = `${term}:${states.toSorted().join('|')}`;
    if (failures.has(key)) return null;

    const hasEntries = highestTermOf(logs) === term;
    const withoutLeader = hasEntries ? null : rewind(logs, term - 1);
    if (withoutLeader) return withoutLeader;

    const leaders = hasEntries
      ? serversByMostUpToDateLog(logs).slice(0, 1)
      : electableServers(logs, absent);
    for (const leader of leaders) {
      const before = undoTenure(logs, term, leader, absent);
      const growth = (server: number) => logOf(logs, server).length - logOf(before, server).length;
      const isUseful = serversOf(logs).some((server) => growth(server) > 0);
      const earlier = isUseful && canWin(before, leader, absent) ? rewind(before, term - 1) : null;
      if (!earlier) continue;
      const plan = { term, leader, absent, appended: growth(leader), sendUpTo: growth };
      return [...earlier, planTenure(before, plan)];
    }
    failures.add(key);
    return null;
  };
  return rewind;
}

/**
 * Explains why logs are impossible. It searches backwards, allowing many leaders per unused term, and reports an
 * election that still fails.
 */
export function explainImpossibleElections(
  finalLogs: TermLogs,
  lastTerm = highestTermOf(finalLogs) + finalLogs.length,
): ImpossibleReason {
  let logs = finalLogs;
  for (let term = lastTerm; term > 0; term--) {
    const [leader = 0] = serversByMostUpToDateLog(logs);
    if (lastTermOf(logOf(logs, leader)) < term) {
      for (const server of serversByMostUpToDateLog(logs))
        if (canWin(logs, server)) logs = undoTenure(logs, term, server);
      continue;
    }
    logs = undoTenure(logs, term, leader);
    if (!canWin(logs, leader)) return lostElection(logs, term, leader);
  }
  return { kind: 'too-few-terms', servers: [], cells: [] };
}

function lostElection(logs: TermLogs, term: number, leader: number): ImpossibleReason {
  const log = logOf(logs, leader);
  const newer = serversOf(logs).filter((server) => compareLogs(logOf(logs, server), log) > 0);
  return {
    kind: 'no-majority',
    term,
    log,
    newerLogs: newer.map((server) => logOf(logs, server)),
    servers: [leader, ...newer],
    cells: [
      { server: leader, index: log.length + 1 },
      ...newer.map((server) => ({ server, index: logOf(logs, server).length })),
    ],
  };
}
