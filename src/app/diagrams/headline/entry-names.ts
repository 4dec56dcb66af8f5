import {
  isUnnamedEntry,
  shownEntryOf,
  type InitialDisks,
} from '../../../core/history/placeholder-command.js';
import { commandAtIndexPhrase, entryByIndexPhrase } from '../../../i18n/describe/phrase-parts.js';
import { formatPhrase, type Phrase, type PhraseTemplates } from '../../../i18n/phrases.js';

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
  const values = item.values as { command?: unknown; index?: number; fromTerm?: number };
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
