/* What can still happen, if no message is in flight, no deposed leader still acts, and crashed servers return. */
import type { EntryId, LogQuestion, PossibleLogs, LeaderTenure, TermLog } from '../log-question.js';
import {
  canWin,
  commonPrefixLength,
  compareLogs,
  electableServers,
  hasEntry,
  isPrefixOf,
  logOf,
  logsAfterTenure,
  serversByMostUpToDateLog,
  planTenure,
  serversOf,
  type TenurePlan,
  type TermLogs,
} from '../term-logs.js';

/**
 * Returns the "floor": the least up-to-date log that can result when these leaders overwrite each other's logs. The
 * floor ends at most one entry after the common prefix of their logs.
 */
function floorOf(logs: TermLogs, leaders: readonly number[]): TermLog {
  const [first = [], ...others] = leaders.map((leader) => logOf(logs, leader));
  const common = Math.min(first.length, ...others.map((log) => commonPrefixLength(first, log)));
  const cutLogs = [first, ...others].map((log) => log.slice(0, common + 1));
  return cutLogs.toSorted(compareLogs)[0] ?? [];
}

function serversFromFloor(logs: TermLogs, leaders: readonly number[]): number[] {
  const floor = floorOf(logs, leaders);
  return serversOf(logs).filter((server) => compareLogs(logOf(logs, server), floor) >= 0);
}

/** The servers that can become leader with the log that they have now, in the next election or a later one. */
export function futureLeaders(logs: TermLogs): number[] {
  let leaders = electableServers(logs);
  for (;;) {
    const more = serversFromFloor(logs, leaders);
    if (more.length === leaders.length) return leaders;
    leaders = more;
  }
}

type Move = Omit<TenurePlan, 'term' | 'absent'>;

/**
 * Returns moves that make one more server electable. That server is `target` if possible, and otherwise the server that
 * gives the least up-to-date `floorOf`.
 */
function movesTowards(logs: TermLogs, target: number): readonly Move[] {
  const electable = electableServers(logs);
  const floorWith = (server: number) => floorOf(logs, [...electable.slice(0, 1), server]);
  const reachable = serversFromFloor(logs, electable)
    .filter((server) => !electable.includes(server))
    .toSorted((a, b) => compareLogs(floorWith(a), floorWith(b)));
  const next = reachable.includes(target) ? target : (reachable[0] ?? target);

  const isNewer = (log: TermLog) => compareLogs(log, logOf(logs, next)) > 0;
  const oldPart = (server: number) =>
    logOf(logs, server).filter((_, i, log) => !isNewer(log.slice(0, i + 1)));
  // Make voters' logs older: the leader sends only the prefix that is no newer than `next`'s log, which deletes
  // conflicting newer entries.
  const pushBack = (leader: number): Move => ({
    leader,
    sendUpTo: (server) => (isNewer(logOf(logs, server)) ? oldPart(leader).length : 0),
  });

  for (const move of electable.map(pushBack))
    if (canWin(logsAfterTenure(logs, planTenure(logs, { ...move, term: 0 })), next)) return [move];

  // No single move worked, because too many logs already contain the leader's prefix and so delete nothing. Let a rival
  // overwrite those logs first.
  for (const leader of electable) {
    const rival = electable.find((server) => !isPrefixOf(oldPart(leader), logOf(logs, server)));
    if (rival === undefined) continue;
    const isBehind = compareLogs(logOf(logs, leader), logOf(logs, rival)) < 0;
    const overwrite: Move = {
      leader: rival,
      sendUpTo: (server) => (server !== leader && isNewer(logOf(logs, server)) ? Infinity : 0),
    };
    return [...(isBehind ? [{ leader, appended: 1 }] : []), overwrite, pushBack(leader)];
  }
  throw new RangeError('The target is not a future leader.');
}

/** The tenures that make `last.leader` electable, and then `last`. Crashed servers vote only if they are needed. */
function tenuresEndingWith(
  question: LogQuestion,
  firstTerm: number,
  last: Move,
): readonly LeaderTenure[] {
  const { crashed = [] } = question;
  const tenures: LeaderTenure[] = [];
  let { logs } = question;
  for (;;) {
    const isLast = canWin(logs, last.leader);
    for (const move of isLast ? [last] : movesTowards(logs, last.leader)) {
      const absent = canWin(logs, move.leader, crashed) ? crashed : [];
      const tenure = planTenure(logs, { ...move, absent, term: firstTerm + tenures.length });
      tenures.push(tenure);
      logs = logsAfterTenure(logs, tenure);
    }
    if (isLast) return tenures;
  }
}

/** Returns future tenures that end with `server` being elected with its current log, or null if that is impossible. */
export function tenuresToElect(
  question: LogQuestion,
  answer: PossibleLogs,
  server: number,
): readonly LeaderTenure[] | null {
  if (!answer.futureLeaders.includes(server)) return null;
  return tenuresEndingWith(question, answer.nextTerm, { leader: server });
}

/** Elects a server with a suitable log, which appends an entry and replicates its log to all servers. */
function tenuresToSpread(
  question: LogQuestion,
  answer: PossibleLogs,
  isSuitable: (log: TermLog) => boolean,
): readonly LeaderTenure[] | null {
  const { logs } = question;
  const suitable = serversByMostUpToDateLog(logs, answer.futureLeaders).filter((server) =>
    isSuitable(logOf(logs, server)),
  );
  const leader = suitable.find((server) => answer.elections[server]?.wins) ?? suitable[0];
  if (leader === undefined) return null;
  const spread: Move = { leader, appended: 1, sendUpTo: () => Infinity };
  return tenuresEndingWith(question, answer.nextTerm, spread);
}

/** Further tenures after which no log has the entry. Null if it is safe. */
export const tenuresToLoseEntry = (
  question: LogQuestion,
  answer: PossibleLogs,
  entry: EntryId,
): readonly LeaderTenure[] | null =>
  tenuresToSpread(question, answer, (log) => !hasEntry(log, entry));

/** Further tenures after which every log has the entry, and it is committed. Null if it will be lost. */
export const tenuresToCommitEntry = (
  question: LogQuestion,
  answer: PossibleLogs,
  entry: EntryId,
): readonly LeaderTenure[] | null =>
  tenuresToSpread(question, answer, (log) => hasEntry(log, entry));
