import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { commandOf } from './commands.js';
import { Names } from './names.js';
import { Saved } from './saved.js';
import { filesIn, type RawEntry } from './wal.js';

/** The log of a member, as its data directory has it. */
interface SavedLog {
  readonly name: string;
  readonly folder: string;
  readonly term: number;
  /** The first and last index with an entry on disk; earlier ones are in a snapshot. */
  readonly first: number;
  readonly last: number;
  /** The entries of the most up-to-date log that it does not have; null if there are none. */
  readonly lacks: readonly [first: number, last: number] | null;
  /** True if a damaged or incomplete record hides the rest. */
  readonly isDamaged: boolean;
}

/** An entry at which logs differ. */
interface SavedEntry {
  readonly name: string;
  readonly term: number;
  readonly command: string;
}

/** The result of comparing the logs of several members. `judge --json` prints it as it is. */
export interface Comparison {
  readonly logs: readonly SavedLog[];
  /** False if the directories belong to different clusters. */
  readonly isOneCluster: boolean;
  /** True for a difference that no leader can repair: within one term, or between two committed entries. */
  readonly isBroken: boolean;
  /** The first index with different entries, and these; null if all logs agree. */
  readonly differs: { readonly index: number; readonly entries: readonly SavedEntry[] } | null;
}

const isMember = (folder: string) => filesIn(folder).length > 0;

/** The folders of members in a folder: itself, or those of a whole cluster. */
export function membersIn(folder: string): readonly string[] {
  if (isMember(folder)) return [folder];
  const parent = resolve(folder, '..');
  if (basename(folder) === 'member' && isMember(parent)) return [parent];
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return [];
  return readdirSync(folder, { withFileTypes: true })
    .filter((one) => one.isDirectory())
    .map((one) => join(folder, one.name))
    .filter(isMember)
    .toSorted();
}

/**
 * Compares the logs in the data directories of running or stopped members. Values are hidden unless `withValues` is
 * set.
 */
export function compareLogs(folders: readonly string[], withValues: boolean): Comparison {
  const all = folders.map((folder) => new Saved(folder));
  const names = new Names();
  // Describing the entries fills in the members' names.
  for (const { entries } of all) for (const entry of entries) commandOf(entry, names);
  const nameOf = ({ member, folder }: Saved) => {
    const isUnique = all.filter((other) => other.member === member).length === 1;
    return isUnique && names.has(member) ? names.of(member) : folder;
  };
  // §5.4.1
  const best = all.reduce((a, b) => ((b.lastTerm - a.lastTerm || b.last - a.last) > 0 ? b : a));
  const logs = all.map((one): SavedLog => {
    const { folder, term, first, last, isDamaged } = one;
    const from = firstDifference(one, best)?.index ?? last + 1;
    const lacks = from <= best.last ? ([from, best.last] as const) : null;
    return { name: nameOf(one), folder, term, first, last, lacks, isDamaged };
  });
  const differences = all.flatMap((a, i) =>
    all.slice(i + 1).flatMap((b) => firstDifference(a, b) ?? []),
  );
  const index = Math.min(...differences.map((one) => one.index));
  const entries = all.flatMap((one) => {
    const entry = one.at(index);
    if (entry === undefined) return [];
    const text = commandOf(entry, names);
    const command = withValues ? text : text.replace(/^(SET \S*) = .*$/s, '$1');
    return [{ name: nameOf(one), term: entry.term, command }];
  });
  return {
    logs,
    isOneCluster: new Set(all.flatMap(({ cluster }) => cluster || [])).size <= 1,
    isBroken: differences.some(({ isBroken }) => isBroken),
    differs: differences.length === 0 ? null : { index, entries },
  };
}

/** Null if two logs agree wherever both have entries. */
function firstDifference(a: Saved, b: Saved) {
  const entry = a.entries.find((one) => !isSame(one, b.at(one.index) ?? one));
  if (entry === undefined) return null;
  const { index, term } = entry;
  // A member that was cut off can still hold an old entry where the others have committed a new one.
  return { index, isBroken: term === b.at(index)?.term || index <= Math.min(a.commit, b.commit) };
}

const isSame = (a: RawEntry, b: RawEntry) =>
  a.term === b.term && Buffer.compare(a.data, b.data) === 0;
