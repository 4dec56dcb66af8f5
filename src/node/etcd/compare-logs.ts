import { describeEtcdEntry } from './describe-entries.js';
import { EtcdMemberNameResolver } from './member-name-resolver.js';
import { EtcdDataDirectoryContents } from './data-directory-contents.js';
import { listWalFiles, type RawEtcdEntry } from './wal-reader.js';

/** The log of a member, as its data directory has it. */
interface SavedLog {
  readonly name: string;
  readonly folder: string;
  readonly term: number;
  /** The first and last index with an entry on disk; earlier ones are in a snapshot. */
  readonly first: number;
  readonly last: number;
  /** The range of entries that this log lacks compared with the most up-to-date log, or null if it lacks none. */
  readonly lacks: readonly [first: number, last: number] | null;
  /** True if a damaged or incomplete record makes the rest of the log unreadable. */
  readonly isDamaged: boolean;
  /** True if that record is more than an unfinished last record, so that saved data may have been missed. */
  readonly isCorrupt: boolean;
}

/** An entry at which logs differ. */
interface SavedEntry {
  readonly name: string;
  readonly term: number;
  readonly command: string;
}

/** The result of comparing the logs of several members. `judge --json` prints it as it is. */
export interface EtcdLogComparison {
  readonly logs: readonly SavedLog[];
  /** The directories whose log is missing or cannot be opened. They are not in `logs`. */
  readonly unreadable: readonly string[];
  /** True if at least two logs have an entry at the same index, so that something was compared. */
  readonly hasOverlap: boolean;
  /** True if all directories belong to the same cluster. */
  readonly isOneCluster: boolean;
  /**
   * True if the logs differ in a way that no leader can repair: the conflicting entries have the same term, both are
   * committed, or a later leader has replaced a committed one.
   */
  readonly isBroken: boolean;
  /** The first index at which the logs differ, with their entries there, or null if all logs agree. */
  readonly differs: { readonly index: number; readonly entries: readonly SavedEntry[] } | null;
}

/**
 * Compares the logs in the data directories of running or stopped members. Values are hidden unless `withValues` is
 * set.
 */
export function compareEtcdLogs(
  folders: readonly string[],
  withValues: boolean,
): EtcdLogComparison {
  const uniqueFolders = [...new Set(folders)];
  const members = uniqueFolders.flatMap((folder) => readDataDirectory(folder) ?? []);
  const names = new EtcdMemberNameResolver();
  // Describing the entries fills in the members' names.
  for (const { entries } of members) for (const entry of entries) describeEtcdEntry(entry, names);
  const nameOf = ({ member, folder }: EtcdDataDirectoryContents) => {
    const isUnique = members.filter((other) => other.member === member).length === 1;
    return isUnique && names.has(member) ? names.nameOf(member) : folder;
  };
  // Compare by last term, then by length (§5.4.1).
  const [newest] = members.toSorted((a, b) => b.lastTerm - a.lastTerm || b.last - a.last);
  const logs = members.map((item): SavedLog => {
    const { folder, term, first, last, isDamaged, isCorrupt } = item;
    const mostUpToDate = newest ?? item;
    const from = firstDifference(item, mostUpToDate)?.index ?? last + 1;
    const lacks = from <= mostUpToDate.last ? ([from, mostUpToDate.last] as const) : null;
    return { name: nameOf(item), folder, term, first, last, lacks, isDamaged, isCorrupt };
  });
  const pairs = members.flatMap((a, i) => members.slice(i + 1).map((b) => [a, b] as const));
  const differences = pairs.flatMap(([a, b]) => firstDifference(a, b) ?? []);
  const index = Math.min(...differences.map((item) => item.index));
  const entries = members.flatMap((item) => {
    const entry = item.at(index);
    if (entry === undefined) return [];
    const text = describeEtcdEntry(entry, names);
    const command = withValues ? text : text.replace(/^(SET \S*) = .*$/s, '$1');
    return [{ name: nameOf(item), term: entry.term, command }];
  });
  return {
    logs,
    unreadable: uniqueFolders.filter((folder) => !members.some((item) => item.folder === folder)),
    hasOverlap: pairs.some(([a, b]) => Math.max(a.first, b.first) <= Math.min(a.last, b.last)),
    isOneCluster:
      new Set(members.flatMap(({ cluster }) => (['', '0'].includes(cluster) ? [] : cluster)))
        .size <= 1,
    isBroken: differences.some(({ isBroken }) => isBroken),
    differs: differences.length === 0 ? null : { index, entries },
  };
}

/** Returns null if the directory has no log, or if the operating system refuses to read it. */
function readDataDirectory(folder: string): EtcdDataDirectoryContents | null {
  try {
    return listWalFiles(folder).length === 0 ? null : new EtcdDataDirectoryContents(folder);
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) return null;
    throw error;
  }
}

/**
 * Returns the first index at which two logs differ, and whether no leader could repair that. Returns null if they agree
 * wherever both have entries.
 */
function firstDifference(a: EtcdDataDirectoryContents, b: EtcdDataDirectoryContents) {
  const entry = a.entries.find((item) => !isSameEntry(item, b.at(item.index) ?? item));
  if (entry === undefined) return null;
  const { index, term } = entry;
  const otherTerm = b.at(index)?.term ?? 0;
  // A member that was cut off can hold an old, uncommitted entry where another member has committed one. That entry
  // must come from a term before the other member's, because every later leader has the committed entry.
  const replacesCommit =
    (index <= a.commit && otherTerm >= a.term) || (index <= b.commit && term >= b.term);
  const areCommitted = index <= Math.min(a.commit, b.commit);
  return { index, isBroken: term === otherTerm || areCommitted || replacesCommit };
}

const isSameEntry = (a: RawEtcdEntry, b: RawEtcdEntry) =>
  a.term === b.term && Buffer.compare(a.data, b.data) === 0;
