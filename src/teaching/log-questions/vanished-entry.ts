/*
 * Some logs can only occur through an entry that is in none of them, such as 1 | 1 | 2 | 4 4 | 4 5 | 4 5.
 * A carrier holds the oldest branch, and appends one entry in an unused term. That entry keeps it electable, so that it
 * can later copy the branch to two servers. Then its own log is overwritten.
 *
 * Five servers are too few for this, and seven have room for only one carrier. That argument is informal; the soak
 * test compares it with a brute force.
 */
import type { Round, TermLog } from './log-question.js';
import type { Rewinder } from './past-rounds.js';
import {
  compareLogs,
  electableServers,
  entriesUpToTerm,
  highestTermOf,
  isPrefixOf,
  lastTermOf,
  logOf,
  logsAfterRound,
  planRound,
  serversOf,
  type TermLogs,
} from './term-logs.js';

export const MIN_SERVERS_FOR_VANISHED_ENTRY = 6;

function oldestBranchOf(logs: TermLogs): TermLog {
  const isBranchEnd = (log: TermLog) =>
    logs.every((other) => other.length <= log.length || !isPrefixOf(log, other));
  return logs.filter(isBranchEnd).toSorted(compareLogs)[0] ?? [];
}

/** The servers that leave exactly two others with the oldest branch. Of those with equal logs, one is enough. */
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

export function roundsWithVanishedEntry(
  logs: TermLogs,
  lastTerm: number,
  rewind: Rewinder,
): readonly Round[] | null {
  if (logs.length < MIN_SERVERS_FOR_VANISHED_ENTRY) return null;
  const branch = oldestBranchOf(logs);
  const unusedTerms = Array.from({ length: lastTerm }, (_, term) => term).filter(
    (term) => term > lastTermOf(branch) && !logs.some((log) => log.includes(term)),
  );
  for (const carrier of possibleCarriers(logs, branch)) {
    const finish = createFinisher(logs, lastTerm, carrier);
    for (const entryTerm of unusedTerms.filter((term) => term < highestTermOf(logs))) {
      for (const copyTerm of unusedTerms.filter((term) => term > entryTerm)) {
        const afterCopy = logs
          .map((log) => entriesUpToTerm(log, copyTerm))
          .with(carrier, [...branch, entryTerm]);
        const earlier = rewind(afterCopy, copyTerm);
        const later = earlier && finish(afterCopy, copyTerm + 1);
        if (earlier && later) return [...earlier, ...later];
      }
    }
  }
  return null;
}

/** Plays forwards from `term` to the goal. Only the carrier still receives entries. */
function createFinisher(goal: TermLogs, lastTerm: number, carrier: number) {
  const failures = new Set<string>();
  const goalKey = goal.join('|');

  return function finish(logs: TermLogs, term: number): readonly Round[] | null {
    if (term > lastTerm) return logs.join('|') === goalKey ? [] : null;
    const key = `${term}:${logs.join('|')}`;
    if (failures.has(key)) return null;

    const counts = goal.map((log) => log.filter((own) => own === term).length);
    const appended = Math.max(...counts);
    const withoutLeader = appended === 0 ? finish(logs, term + 1) : null;
    if (withoutLeader) return withoutLeader;

    for (const leader of electableServers(logs).filter((server) => counts[server] === appended)) {
      for (let length = 0; length <= logOf(logs, leader).length + appended; length++) {
        const sendUpTo = (server: number) => (server === carrier ? length : 0);
        const round = planRound(logs, { term, leader, appended, sendUpTo });
        if (round.sentUpTo[carrier] !== length) continue;
        const later = finish(logsAfterRound(logs, round), term + 1);
        if (later) return [round, ...later];
      }
    }
    failures.add(key);
    return null;
  };
}
