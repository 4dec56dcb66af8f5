import type { Configuration } from '../../src/core/raft/configuration.js';
import type { Entry, Log, RaftNode } from '../../src/core/raft/node.js';

/*
 * Rules of the extended Raft paper, written again for these tests. Nothing here is shared with the rules of the nodes.
 */

/** §5.2: more than half of the servers. */
export const majorityOf = (servers: number) => Math.floor(servers / 2) + 1;

/** The term of an entry; 0 before the first one, null if there is none. */
export function termIn(log: Log, index: number): number | null {
  if (index === log.start) return log.snapshot?.lastIncludedTerm ?? 0;
  return index > log.start && index <= log.length ? log.at(index).term : null;
}

const lastTermOf = (log: Log) => termIn(log, log.length) ?? 0;

/** §5.4.1: the log with the later last term is "more up-to-date"; with equal terms, the longer one. */
export function isLogBehind(
  { lastLogTerm, lastLogIndex }: { readonly lastLogTerm: number; readonly lastLogIndex: number },
  log: Log,
): boolean {
  const own = lastTermOf(log);
  return lastLogTerm < own || (lastLogTerm === own && lastLogIndex < log.length);
}

export const isSameEntry = (a: Entry | undefined, b: Entry | undefined) =>
  a !== undefined && b !== undefined && a.term === b.term && a.command === b.command;

export const entryIn = (log: Log, index: number): Entry | undefined =>
  index > log.start && index <= log.length ? log.at(index) : undefined;

/** True if two logs both contain the entries of a range, and they are equal outside their snapshots. */
export function logsAgree(a: Log, b: Log, first: number, last: number): boolean {
  for (let i = Math.max(first, a.start + 1, b.start + 1); i <= last; i++)
    if (!isSameEntry(entryIn(a, i), entryIn(b, i))) return false;
  return true;
}

/** §6: "a server always uses the latest configuration in its log". */
export function configurationIn({ id, peers, log, firstConfiguration }: RaftNode): Configuration {
  for (let i = log.length; i > log.start; i--) {
    const { configuration } = log.at(i);
    if (configuration !== undefined) return configuration;
  }
  return (
    log.snapshot?.lastConfig ?? firstConfiguration ?? { voters: [[id, ...peers]], learners: [] }
  );
}

/** For each set of voters: how many of these servers it has, and its size. */
export const countPerVoterSet = ({ voters }: Configuration, ids: readonly string[]) =>
  voters.map((set) => [ids.filter((id) => set.includes(id)).length, set.length] as const);

/** §6: "separate majorities from both the old and new configurations". */
export const isQuorum = (configuration: Configuration, ids: readonly string[]) =>
  countPerVoterSet(configuration, [...new Set(ids)]).every(
    ([count, size]) => count >= majorityOf(size),
  );

export const hasSameIds = (a: readonly string[], b: readonly string[]) =>
  String(a.toSorted()) === String(b.toSorted());
