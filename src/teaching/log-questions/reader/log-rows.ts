/* A row is a line, or one of several logs on a line. */
import { INDEX_KEYWORD_PATTERN, splitOffLabel, type LabelledText } from './log-labels.js';
import type { LogInputProblem, LogParseNote, LogQuestion } from '../log-question.js';

export interface Line {
  readonly line: number;
  readonly text: string;
}
export interface Row extends Line, LabelledText {
  /** The number of spaces before `text`. */
  readonly indent: number;
  /** The `(leader)` of `S1: 1 1 2 (leader)`, which is not part of `body`. */
  readonly rolesAfter?: string;
  /** The commands in the row under this log. */
  readonly commands?: readonly string[];
  /** The separator at the start or end of a line, if this empty log is only what lies beyond it. */
  readonly impliedBy?: string;
  /** The line of `body`, if the label has a line of its own. */
  readonly entriesLine?: number;
}

/** Text that a step of the reader has left out. `log-unread.ts` decides whether to ask about it. */
export interface LeftOutText {
  readonly kind: 'left-out';
  readonly text: string;
  readonly column?: string;
  /** The position of its log among the logs as they were written. */
  readonly row?: number;
  /** True if the logs could be read only without it. Such a line may be their heading, so it is never harmless. */
  readonly wasInTheWay?: true;
}

export type ReaderNote = LogParseNote | LeftOutText;

export interface RowsWithNotes {
  readonly rows: readonly Row[];
  readonly notes: readonly ReaderNote[];
}

/** The words in a label, such as `our leader`, that are the only sign of who leads. */
export interface GuessedLeader {
  readonly line: number;
  readonly text: string;
  /** True if the term in that label was applied to all servers. */
  readonly givesAllTerms: boolean;
}

/** Where a server's log was written. */
export interface LogSource {
  readonly name: string;
  readonly server: number;
  readonly lines: readonly number[];
  /** As they were written, before they were shortened. */
  readonly commands: readonly string[];
}

/** Logs as the steps of the reader pass them on. */
export interface ReadLogs {
  readonly question: LogQuestion;
  readonly notes: readonly ReaderNote[];
  /** In the order of the text. The empty logs that complete a cluster have none. */
  readonly sources: readonly LogSource[];
  /** The titles of a table's columns, which are reported with their cells if at all. */
  readonly titles: readonly string[];
  readonly guessedLeader?: GuessedLeader | undefined;
}

export type LogReading = ReadLogs | { readonly problem: LogInputProblem };

export const noteSkipped = (text: string): LeftOutText => ({ kind: 'left-out', text });

/** Thrown when the input cannot be parsed. `parseLogs` catches it and returns the problem. */
export class LogParseError extends Error {
  readonly problem: LogInputProblem;
  constructor(kind: LogInputProblem['kind'], { line, text }: Line, part = text) {
    super(kind);
    this.problem = { kind, line, text: part };
  }
}

export const wordsOf = ({ body }: Row): readonly string[] => body.match(/[^\s,()[\]{}]+/g) ?? [];
export const hasNoEntries = ({ body }: Row): boolean => /^[\s,]*$/.test(body);
export const isEmpty = (row: Row): boolean => row.label === '' && hasNoEntries(row);
export const isLoneLabel = (row: Row): boolean => row.label !== '' && hasNoEntries(row);
export const isComment = ({ text }: Line): boolean => /^\s*(?:#+|\/\/) *\p{L}{2}/u.test(text);

export const TERM_SEQUENCE_REGEX = /\d[ ,]+t?\d/i;
export const areConsecutiveNumbers = (cells: readonly string[]): boolean =>
  cells.length > 0 &&
  cells.every((cell, i) => /^\d/.test(cell) && Number(cell) === Number(cells[0]) + i);

/** Returns the values that occur more than once. */
export function repeatedIn<Value>(values: readonly Value[]): ReadonlySet<Value> {
  const lastPlaces = new Map(values.map((value, i) => [value, i]));
  return new Set(values.filter((value, i) => lastPlaces.get(value) !== i));
}

const POSITION_WORD = '(?:log )?(?:position|slot|entry number)s?|(?:日志)?位置';
/** Matches an index row with a trailing label: `1 2 3 log index`, as in Figure 7, or `7 8 9 <- log position`. */
const LABEL_AFTER_INDEXES = new RegExp(
  String.raw`^(\s*\d[\d\s,]*)(?:(?:<-+|←|--|//|#) *)?\(?(?:${INDEX_KEYWORD_PATTERN}|${POSITION_WORD})\)?\s*$`,
  'i',
);

/** Splits a line into label and entries. `cells` is the line's text after any format-specific rewriting. */
export function rowOf({ line, text }: Line, cells = text): Row {
  const labelFirst = cells.replace(LABEL_AFTER_INDEXES, 'index: $1').replace(/^ +/, '');
  const indent = text.length - text.trimStart().length;
  return { line, text: text.trim(), indent, ...splitOffLabel(labelFirst) };
}
