import { findEntryQualifier, type StoredEntries } from '../../../core/history/equal-commands.js';
import {
  isUnnamedEntry,
  shownEntryOf,
  type InitialDisks,
} from '../../../core/history/placeholder-command.js';
import {
  commandAtIndexPhrase,
  entryByIndexPhrase,
  qualifiedCommandPhrase,
} from '../../../i18n/describe/phrase-parts.js';
import { formatPhrase, type Phrase, type PhraseTemplates } from '../../../i18n/phrases.js';
import { commandInSentence } from '../../../i18n/short-command-formats.js';
import { isClientEntry } from '../../../teaching/explain/leader-log.js';

/** The values with which a phrase names one entry, or lists several in `names`. */
interface EntryValues {
  readonly command?: unknown;
  readonly index?: number;
  readonly fromTerm?: number;
  /** Set if a phrase without a `fromTerm` would seem to contradict the outcome of another entry with the same command. */
  readonly isOutcome?: boolean;
  readonly names?: readonly Phrase[];
}

/** A sentence omits the verb of a write. It need not know the term, but a placeholder ends with it. */
const entryWrittenAs = (text: string) => ({
  command: text.includes(' = ') ? `SET ${text}` : text,
  term: Number(text.split(' ').at(-1)),
});

/**
 * Makes a phrase name a log entry the way the entry's cell does: by index if the cell shows no command. This applies to
 * phrases with a `command` and an `index`. `keepsCommand` uses both names. It is for a headline that answers the
 * previous headline's question about a client's command.
 */
export function withEntryNamedAsInLogCell(
  table: PhraseTemplates,
  item: Phrase,
  disks: InitialDisks,
  showsCommands: boolean,
  keepsCommand = false,
): Phrase {
  const values = item.values as EntryValues;
  const { command, index, fromTerm } = values;
  const template = table.texts[item.text] ?? '';
  if (typeof command !== 'string' || index === undefined || template.includes('{index}'))
    return item;
  const isFromClient = !isUnnamedEntry(shownEntryOf(entryWrittenAs(command), index, disks), index);
  if (isFromClient && showsCommands) return item;
  if (isFromClient && keepsCommand)
    return { ...item, values: { ...values, command: commandAtIndexPhrase(command, index) } };
  const name = formatPhrase(table, entryByIndexPhrase(index, fromTerm));
  const capitalized = name.charAt(0).toUpperCase() + name.slice(1);
  return {
    ...item,
    values: { ...values, command: template.startsWith('{command}') ? capitalized : name },
  };
}

/** Makes a phrase about the outcome of a write say which entry it means, if another entry has the same command. */
export function withDisambiguatedCommands(
  item: Phrase,
  stored: StoredEntries,
  disks: InitialDisks,
): Phrase {
  const values = item.values as EntryValues;
  const { command, index = 0, fromTerm, isOutcome, names } = values;
  const inPart = (part: Phrase): Phrase => withDisambiguatedCommands(part, stored, disks);
  if (names !== undefined) return { ...item, values: { ...values, names: names.map(inPart) } };
  if (item.text === 'write-fates' || item.text === 'two-fates') {
    const clauses = Object.entries(item.values as Record<string, Phrase>);
    return { ...item, values: Object.fromEntries(clauses.map(([key, one]) => [key, inPart(one)])) };
  }
  const describesOutcome = fromTerm !== undefined || isOutcome === true;
  if (!describesOutcome || index < 1 || index > stored.length) return item;
  const [entry, rival] = stored
    .at(index)
    .map((one) => one.entry)
    .filter(
      (one) => commandInSentence(one.command) === command && one.term === (fromTerm ?? one.term),
    );
  // If the index is not enough to find the entry, the leader that the sentence names identifies it.
  if (
    entry === undefined ||
    rival !== undefined ||
    !isClientEntry(entry) ||
    isUnnamedEntry(shownEntryOf(entry, index, disks), index)
  )
    return item;
  const qualifier = findEntryQualifier(stored, index, entry);
  return qualifier === null
    ? item
    : {
        ...item,
        values: { ...values, command: qualifiedCommandPhrase({ ...entry, index }, qualifier) },
      };
}
