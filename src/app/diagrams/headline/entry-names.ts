import { placeholderCommandFor } from '../../../core/history/placeholder-command.js';
import { commandAtIndexPhrase, entryByIndexPhrase } from '../../../i18n/describe/phrase-parts.js';
import { formatPhrase, type Phrase, type PhraseTemplates } from '../../../i18n/phrases.js';
import { commandInSentence } from '../../../i18n/short-command-formats.js';

/**
 * Makes a phrase name a log entry the way the entry's cell does: by index if the cell shows no command. This applies to
 * phrases with a `command` and an `index`. `keepsCommand` uses both names. It is for a headline that answers the
 * previous headline's question about a client's command.
 */
export function withEntryNamedAsInLogCell(
  table: PhraseTemplates,
  item: Phrase,
  showsCommands: boolean,
  keepsCommand = false,
): Phrase {
  const values = item.values as { command?: unknown; index?: number; fromTerm?: number };
  const { command, index, fromTerm } = values;
  const template = table.texts[item.text] ?? '';
  if (typeof command !== 'string' || index === undefined || template.includes('{index}'))
    return item;
  const bareTerm = placeholderCommandFor(index, Number(command.split(' ').at(-1)));
  const isFromClient = command !== commandInSentence(bareTerm);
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
