import type { LogQuestion } from './log-question.js';
import { findCommandConflict } from './typed-commands.js';

interface QuestionFields {
  readonly logs: LogQuestion['logs'];
  readonly currentTerms?: LogQuestion['currentTerms'] | undefined;
  readonly leader?: number | undefined;
  readonly crashed?: readonly number[];
  readonly names?: readonly string[] | undefined;
  readonly commands?: LogQuestion['commands'] | undefined;
  readonly differentCommands?: LogQuestion['differentCommands'] | undefined;
  readonly firstIndex?: number | undefined;
  readonly unread?: LogQuestion['unread'] | undefined;
  readonly added?: LogQuestion['added'] | undefined;
}

/** Builds a `LogQuestion` without undefined or empty fields, and notes any conflict between its commands. */
export function questionOf({
  logs,
  currentTerms,
  leader,
  crashed = [],
  names,
  commands: typed = [],
  differentCommands: stated,
  firstIndex = 1,
  unread = [],
  added = [],
}: QuestionFields): LogQuestion {
  const commands = logs.map((log, server) => log.map((_, i) => typed[server]?.[i] ?? ''));
  const hasCommands = commands.flat().some(Boolean);
  const differentCommands =
    stated ?? (hasCommands ? findCommandConflict({ logs, commands }) : undefined);
  return {
    logs,
    ...(currentTerms !== undefined && { currentTerms }),
    ...(leader !== undefined && { leader }),
    ...(crashed.length > 0 && { crashed }),
    ...(names !== undefined && { names }),
    ...(hasCommands && { commands }),
    ...(differentCommands !== undefined && { differentCommands }),
    ...(firstIndex !== 1 && { firstIndex }),
    ...(unread.length > 0 && { unread }),
    ...(added.length > 0 && { added }),
  };
}

/**
 * Converts typed numbers to `currentTerms`: a single term for all servers, a term for each server, or undefined if the
 * list has no known term.
 */
export function numbersToCurrentTerms(
  terms: readonly (number | null)[],
): LogQuestion['currentTerms'] {
  if (terms.every((term) => term === null)) return undefined;
  return terms.length > 1 ? terms : terms[0]!;
}

/** Parses a current term in a link or a field, where a dash stands for an unknown one. */
export const parseCurrentTerm = (word: string): number | null =>
  word === '-' ? null : Number(word);
