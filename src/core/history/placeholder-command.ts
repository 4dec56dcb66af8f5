/* The commands of entries that are given only by their terms. */
import type { KvState } from '../kv/machine.js';
import type { Entry } from '../raft/node.js';
import type { Origin } from '../simulation/world.js';

type TermAndCommand = Pick<Entry, 'term' | 'command'>;

/** Stands for a command that nobody gave. It only names the entry, and changes no value. */
export const unnamedCommandAt = (index: number): string => `#${index}`;

/**
 * The command that `"log": [1, 1, 2]` in a run file and `raftarium logs --json` give to such an entry. It depends only
 * on the index and term, as Log Matching requires (§5.3).
 */
export const placeholderCommandFor = (index: number, term: number): string =>
  `SET k${index} = ${term}`;

/** The command to display for an entry. A placeholder is displayed as an unnamed command. */
export const shownCommandOf = ({ command, term }: TermAndCommand, index: number): string =>
  command === placeholderCommandFor(index, term) ? unnamedCommandAt(index) : command;

export const isUnnamedEntry = (entry: TermAndCommand, index: number): boolean =>
  shownCommandOf(entry, index) === unnamedCommandAt(index);

/** The keys and values of a state machine, except those that placeholders on the run's initial disks have set. */
export function shownValuesOf(machine: KvState, { disks = [] }: Origin): [string, string][] {
  const unnamed = disks.flatMap(({ log }) => log.filter((one, i) => isUnnamedEntry(one, i + 1)));
  const commands = new Set(unnamed.map(({ command }) => command));
  return Object.entries(machine.toRecord()).filter(
    ([key, value]) => !commands.has(`SET ${key} = ${value}`),
  );
}
