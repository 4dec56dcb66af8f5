/* The commands that a user typed with the logs. */
import { unnamedCommandAt } from '../../core/history/placeholder-command.js';
import { formatKvCommand, parseKvCommand } from '../../core/kv/command.js';
import {
  LOG_QUESTION_LIMITS,
  type DifferentCommands,
  type LogCell,
  type LogQuestion,
} from './log-question.js';
import { holdersOf } from './term-logs.js';

/** Returns an entry's typed command, or an empty text if it has none. */
export const typedCommandAt = ({ commands }: LogQuestion, { server, index }: LogCell): string =>
  commands?.[server]?.[index - 1] ?? '';

/** Makes a command fit for display: on one line, without invisible characters, and of limited length. */
export function tidyCommand(written = ''): string {
  const letters = Array.from(written.replaceAll(/[\p{C}\s]+/gu, ' ').trim());
  const { maxCommandLength: most } = LOG_QUESTION_LIMITS;
  return (letters.length > most ? [...letters.slice(0, most - 1), '…'] : letters).join('');
}

/** Reduces a command to what its usual spellings have in common. */
export const looseCommand = (command: string): string =>
  command
    .toLowerCase()
    .replace(/^(?:set|put|write)(?=.)/, '')
    .replaceAll(/[^\p{L}\d+-]/gu, '');

const withEqualsSign = (command: string): string => command.replace(/←|<-|:=/, '=');

/** The copies of an entry that have a typed command. */
const typedCopiesOf = (question: LogQuestion, index: number, term: number) =>
  holdersOf(question.logs, { index, term })
    .map((server) => ({ server, command: typedCommandAt(question, { server, index }) }))
    .filter(({ command }) => command !== '');

/** Finds two copies of an entry whose commands differ in more than their spelling. */
export function findCommandConflict(question: LogQuestion): DifferentCommands | undefined {
  const { maxServers, maxEntries } = LOG_QUESTION_LIMITS;
  // A link's size has not been checked yet.
  for (const log of question.logs.slice(0, maxServers)) {
    for (const [i, term] of log.slice(0, maxEntries).entries()) {
      const copies = typedCopiesOf(question, i + 1, term);
      const meanings = copies.map(({ command }) => looseCommand(withEqualsSign(command)));
      const [first, other] = [copies[0], copies.find((_, n) => meanings[n] !== meanings[0])];
      if (first && other) return { index: i + 1, servers: [first.server, other.server] };
    }
  }
  return undefined;
}

/** Chooses the command that a client sends to create an entry. */
export type CommandSource = (index: number, term: number) => string;

/** Gives each entry its typed command. An assignment such as `x←3` becomes a write to the key-value store. */
export const typedCommandSource =
  (question: LogQuestion): CommandSource =>
  (index, term) => {
    const typed = typedCopiesOf(question, index, term)[0]?.command ?? unnamedCommandAt(index);
    const parsed = parseKvCommand(withEqualsSign(typed));
    return parsed.ok ? formatKvCommand(parsed.command) : typed;
  };
