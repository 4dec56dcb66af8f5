import { FIGURE_2_RULES } from '../../core/raft/rules.js';
import type {
  DifferentCommands,
  EntryId,
  LogQuestion,
  LeaderTenure,
  TermLog,
} from './log-question.js';

export type TermLogs = readonly TermLog[];

export const serverName = (server: number): string => `S${server + 1}`;

/** Returns the user's name for a server, as shown in answers. Simulations always use `serverName`. */
export const userEnteredServerName = ({ names }: LogQuestion, server: number): string =>
  names?.[server] ?? serverName(server);

export const knownTermsOf = ({ currentTerms = [] }: LogQuestion): readonly number[] =>
  [currentTerms].flat().filter((term) => term !== null);

export const hasUnknownTerm = ({ currentTerms }: LogQuestion): boolean =>
  typeof currentTerms === 'object' && currentTerms.includes(null);

export const serversOf = (logs: TermLogs): number[] => logs.map((_, server) => server);

export const logOf = (logs: TermLogs, server: number): TermLog => logs[server] ?? [];

export const majorityOf = (logs: TermLogs): number => FIGURE_2_RULES.majority(logs.length);

export const lastTermOf = (log: TermLog): number => log[log.length - 1] ?? 0;

export const highestTermOf = (logs: TermLogs): number => Math.max(0, ...logs.map(lastTermOf));

export const hasEntry = (log: TermLog, { index, term }: EntryId): boolean =>
  log[index - 1] === term;

/** True if two logs both have an entry at this index, and from the same term. */
export function areSameEntry(logs: TermLogs, { index, servers }: DifferentCommands): boolean {
  const [term, other] = servers.map((server) => logOf(logs, server)[index - 1]);
  return servers.length === 2 && servers[0] !== servers[1] && term !== undefined && term === other;
}

export const holdersOf = (logs: TermLogs, entry: EntryId): number[] =>
  serversOf(logs).filter((server) => hasEntry(logOf(logs, server), entry));

/** Each distinct entry, ordered by index and then by term. */
export function distinctEntries(logs: TermLogs): EntryId[] {
  const all = logs.flatMap((log) => log.map((term, i) => ({ index: i + 1, term })));
  const distinct = new Map(all.map((entry) => [`${entry.index}:${entry.term}`, entry]));
  return [...distinct.values()].toSorted((a, b) => a.index - b.index || a.term - b.term);
}

export const entriesUpToTerm = (log: TermLog, term: number): TermLog =>
  log.filter((own) => own <= term);

/** §5.4.1: positive if `a` is more up to date than `b`. */
export const compareLogs = (a: TermLog, b: TermLog): number =>
  lastTermOf(a) - lastTermOf(b) || a.length - b.length;

export const serversByMostUpToDateLog = (
  logs: TermLogs,
  servers: readonly number[] = serversOf(logs),
): number[] => servers.toSorted((a, b) => compareLogs(logOf(logs, b), logOf(logs, a)));

export function commonPrefixLength(a: TermLog, b: TermLog): number {
  let length = 0;
  while (length < a.length && a[length] === b[length]) length++;
  return length;
}

export const isPrefixOf = (prefix: TermLog, log: TermLog): boolean =>
  commonPrefixLength(prefix, log) === prefix.length;

/** True if another log continues this one. */
export const isPrefixOfAnotherLog = (logs: TermLogs, log: TermLog): boolean =>
  logs.some((other) => other.length > log.length && isPrefixOf(log, other));

/** The servers that would vote for a candidate in a new term, including itself. */
export const votersFor = (
  logs: TermLogs,
  candidate: number,
  absent: readonly number[] = [],
): number[] =>
  serversOf(logs).filter(
    (voter) =>
      !absent.includes(voter) && compareLogs(logOf(logs, candidate), logOf(logs, voter)) >= 0,
  );

export const canWin = (
  logs: TermLogs,
  candidate: number,
  absent: readonly number[] = [],
): boolean =>
  !absent.includes(candidate) && votersFor(logs, candidate, absent).length >= majorityOf(logs);

export const electableServers = (logs: TermLogs, absent: readonly number[] = []): number[] =>
  serversOf(logs).filter((server) => canWin(logs, server, absent));

export const withAppended = (log: TermLog, term: number, count: number): TermLog => [
  ...log,
  ...Array<number>(count).fill(term),
];

export interface TenurePlan {
  readonly term: number;
  readonly leader: number;
  readonly appended?: number;
  /** The last index that the leader sends to a follower. `Infinity` is its whole log. */
  readonly sendUpTo?: (follower: number) => number;
  /** Servers that do not vote. */
  readonly absent?: readonly number[];
}

/** Builds a tenure from a plan. The caller must check that the leader can win. */
export function planTenure(logs: TermLogs, plan: TenurePlan): LeaderTenure {
  const { term, leader, appended = 0, sendUpTo = () => 0, absent } = plan;
  const leaderLog = withAppended(logOf(logs, leader), term, appended);
  const sentUpTo = logs.map((log, server) => {
    const length = server === leader ? 0 : Math.min(sendUpTo(server), leaderLog.length);
    return length > commonPrefixLength(log, leaderLog) ? length : 0;
  });
  return { term, leader, voters: votersFor(logs, leader, absent), appended, sentUpTo };
}

export function logsAfterTenure(logs: TermLogs, tenure: LeaderTenure): TermLogs {
  const leaderLog = withAppended(logOf(logs, tenure.leader), tenure.term, tenure.appended);
  return logs.map((log, server) => {
    const received =
      server === tenure.leader ? leaderLog : leaderLog.slice(0, tenure.sentUpTo[server]);
    // AppendEntries 3: only a conflict deletes entries.
    return isPrefixOf(received, log) ? log : received;
  });
}

/** Each tenure of a history from empty logs, with the logs before it. */
export function pairTenuresWithPriorLogs(
  servers: number,
  tenures: readonly LeaderTenure[],
): readonly (readonly [TermLogs, LeaderTenure])[] {
  let logs: TermLogs = Array.from({ length: servers }, () => []);
  const pairs: [TermLogs, LeaderTenure][] = [];
  for (const tenure of tenures) {
    pairs.push([logs, tenure]);
    logs = logsAfterTenure(logs, tenure);
  }
  return pairs;
}
