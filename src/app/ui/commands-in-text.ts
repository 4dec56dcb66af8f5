import { pairs } from 'd3';
import type { Moment } from '../../core/history/moment.js';
import type { Entry } from '../../core/raft/log.js';
import { wasEverCommitted } from '../../core/safety/safety-state.js';
import { commandInSentence, shortCommand } from '../../i18n/short-command-formats.js';
import { recentCalls } from '../../core/history/record/client-calls.js';

/** Only the latest entries and facts are searched, so that a headline's cost does not grow with the run. */
const MAX_ITEMS_SEARCHED = 200;

/** What sets a command apart from ordinary words. It leaves out the entries that no client sends, such as a no-op. */
const COMMAND_SIGN = /[=“]|\b(?:ADD|GET|DEL) /;

/** False if the spelling occurs only inside a longer key or value, as `x = 2` does in `x = 20`. */
function occursWhole(spelling: string, text: string): boolean {
  const around = pairs(text.split(spelling));
  return around.some(([before, after]) => !/\w$/.test(before) && !/^\w/.test(after));
}

/**
 * Finds the commands of the run that occur in a text, and maps each spelling to its command. It looks for the commands
 * that are in a log or that a client has sent, because no pattern can tell where a key or a value ends in a sentence.
 * It also looks for the `planned` commands, which a script will send.
 */
export function commandsBySpelling(
  text: string,
  moment: Moment,
  planned: readonly string[] = [],
): ReadonlyMap<string, string> {
  if (!COMMAND_SIGN.test(text)) return new Map();
  const logged = recentEntries(moment).map(({ entry }) => entry.command);
  return new Map(
    [...new Set([...logged, ...recentRequests(moment), ...planned])]
      .filter((command) => text.includes(command.slice(command.lastIndexOf(' ') + 1)))
      .flatMap((command) =>
        [commandInSentence(command), command, shortCommand(command)]
          .filter((spelling) => COMMAND_SIGN.test(spelling) && occursWhole(spelling, text))
          .map((spelling) => [spelling, command] as const),
      ),
  );
}

/**
 * Returns the term and the state of the log entry that contains `command`. If the command is at several indexes, it
 * counts as committed only if all of them are committed. The state is null if only some of the servers that have an
 * entry know that it is committed. Returns null if no entry contains the command, or if the sentence may be about
 * something else: an entry from another term, or a read that has no entry.
 */
export function entryOfCommand(
  command: string,
  moment: Moment,
): { readonly term: number; readonly state: 'stored' | 'committed' | null } | null {
  const copies = recentEntries(moment).filter(({ entry }) => entry.command === command);
  const term = copies[0]?.entry.term;
  if (term === undefined || copies.some(({ entry }) => entry.term !== term)) return null;
  const indexes = new Set(copies.map(({ index }) => index));
  const requests = recentRequests(moment).filter((sent) => sent === command);
  if (command.startsWith('GET ') && requests.length > indexes.size) return null;
  const known = new Set(
    copies.filter(({ index, commitIndex }) => index <= commitIndex).map(({ index }) => index),
  );
  if (copies.some(({ index, commitIndex }) => index > commitIndex && known.has(index)))
    return { term, state: null };
  // Check both sources, because the safety check does not track recordings, and a restart resets commitIndex.
  const committed = copies.filter(
    ({ index, entry, commitIndex }) =>
      index <= commitIndex || wasEverCommitted(moment.safety, index, entry),
  );
  const isCommitted = new Set(committed.map(({ index }) => index)).size === indexes.size;
  return { term, state: isCommitted ? 'committed' : 'stored' };
}

/** Lists the latest entries of all logs, each with the commitIndex of its server. */
export const recentEntries = ({
  world,
}: Moment): readonly { entry: Entry; index: number; commitIndex: number }[] =>
  world.servers.flatMap(({ node: { log, commitIndex } }) => {
    const from = Math.max(log.start, log.length - MAX_ITEMS_SEARCHED) + 1;
    return log.slice(from).map((entry, i) => ({ entry, index: from + i, commitIndex }));
  });

const recentRequests = ({ record: { calls } }: Moment): readonly string[] => [
  ...recentCalls(calls).map(({ request }) => request.command),
  ...calls.unsent.slice(calls.unsent.length - MAX_ITEMS_SEARCHED).map(({ command }) => command),
];
