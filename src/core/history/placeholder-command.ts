/* The commands of entries that are given only by their terms. */
import type { KvState } from '../kv/machine.js';
import type { Entry } from '../raft/node.js';
import type { Exchange } from '../simulation/exchange.js';
import type { Origin } from '../simulation/world.js';

type TermAndCommand = Pick<Entry, 'term' | 'command'>;
export type InitialDisks = NonNullable<Origin['disks']>;

/** Stands for a command that nobody gave. It only names the entry, and changes no value. */
export const unnamedCommandAt = (index: number): string => `#${index}`;

/** Stands for an entry before the first one that was given. It changes no value, and the page folds such entries. */
export const EARLIER_COMMAND = '…';

/**
 * The command that `"log": [1, 1, 2]` in a run file and `raftarium logs --json` give to such an entry. It depends only
 * on the index and term, as Log Matching requires (§5.3).
 */
export const placeholderCommandFor = (index: number, term: number): string =>
  `SET k${index} = ${term}`;

/** A client can send the same command, so only an entry of the initial disks counts. */
const isPlaceholder = ({ command, term }: TermAndCommand, index: number, disks: InitialDisks) =>
  command === placeholderCommandFor(index, term) &&
  disks.some(({ log }) => log[index - 1]?.command === command);

/** An entry as the page displays it: a placeholder becomes an unnamed command. */
export function shownEntryOf<Shown extends TermAndCommand>(
  entry: Shown,
  index: number,
  disks: InitialDisks,
): Shown {
  return isPlaceholder(entry, index, disks)
    ? { ...entry, command: unnamedCommandAt(index) }
    : entry;
}

/** An exchange whose entries are as the page displays them. */
export function shownExchangeOf<Shown extends Pick<Exchange, 'request'>>(
  exchange: Shown,
  disks: InitialDisks,
): Shown {
  const { request } = exchange;
  if (disks.length === 0 || !('entries' in request)) return exchange;
  const first = request.prevLogIndex + 1;
  const entries = request.entries.map((entry, i) => shownEntryOf(entry, first + i, disks));
  return { ...exchange, request: { ...request, entries } };
}

/** Expects the result of `shownEntryOf`. */
export const isUnnamedEntry = ({ command }: Pick<Entry, 'command'>, index: number): boolean =>
  command === unnamedCommandAt(index);

/** The commands of the placeholders on the initial disks. */
export function placeholderCommandsOf(disks: InitialDisks): ReadonlySet<string> {
  const unnamed = disks.flatMap(({ log }) =>
    log.filter((one, i) => isPlaceholder(one, i + 1, disks)),
  );
  return new Set(unnamed.map(({ command }) => command));
}

/** The keys and values of a state machine, except those that placeholders on the initial disks have set. */
export function shownValuesOf(machine: KvState, disks: InitialDisks): [string, string][] {
  const commands = placeholderCommandsOf(disks);
  return Object.entries(machine.toRecord()).filter(
    ([key, value]) => !commands.has(`SET ${key} = ${value}`),
  );
}
