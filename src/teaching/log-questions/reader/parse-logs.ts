/*
 * The log reader, which turns typed or pasted text into a `LogQuestion` in three steps:
 * 1. Choose a format and split the text into rows (log-formats.ts).
 * 2. Classify each row as a log, heading, setting, title or empty row (log-row-kinds.ts).
 * 3. Parse the logs as one table, with their names and settings.
 * Before that, a table with named columns (log-tables.ts) and a row for several servers (log-shared-rows.ts) are
 * rewritten as one labelled log for each server.
 * If the three steps fail, the text is read again without the remarks after its logs, with pairs as entries (log-pairs.ts),
 * with named entries (log-named-entries.ts), as a block for each server (log-blocks.ts), or as `key=value` pairs
 * (log-records.ts).
 * Ambiguous input either adds a `LogParseNote` that explains the guess, or is rejected with a `LogInputProblem`.
 * Text that is left out and could change an answer becomes the question's `unread` (log-unread.ts).
 */
import {
  checkNoRowOfEntryTerms,
  withAssumedTerms,
  withoutPlaceholders,
  notesForDoubtfulNumbers,
} from './log-assumptions.js';
import { withBlocksAsRows, withRoleLinesJoined } from './log-blocks.js';
import { rewriteTable, type ServerTable } from './log-columns.js';
import { notesForDoubtfulNames } from './log-doubtful-names.js';
import { withoutCommentMarks, LINE_BREAK, linesOf } from './log-lines.js';
import { givesOnlyCommitIndex, findPointerLines } from './log-pointers.js';
import {
  findDifferentCommands,
  mayBeIndexes,
  notesForDoubtfulCommands,
  readLogs,
  withBareCommandsMarked,
} from './log-entries.js';
import { splitIntoRows } from './log-formats.js';
import { countLeadingLayoutCells } from './log-gaps.js';
import {
  checkGuessedLeader,
  findGuessedLeader,
  findTermBetweenLogs,
  readSettings,
  settingNotes,
} from './log-settings.js';
import { splitOffHeading } from './log-heading.js';
import { findLogLimitViolation, withNewServer } from './log-limits.js';
import { readNamedEntries, withoutSkippedEntries } from './log-named-entries.js';
import { disambiguateLeadingNumbers, readNames, rejoinSplitServerNames } from './log-names.js';
import { findPairs, mayBeShortLogs, withTermsOfPairs, type PairedText } from './log-pairs.js';
import { LOG_QUESTION_LIMITS, type LogQuestion, type ParsedLogs } from '../log-question.js';
import { findRecords } from './log-records.js';
import { splitOffRemarks, REMARK_FORMS } from './log-remarks.js';
import { notesForLabel } from './log-roles.js';
import { classifyRows, splitOffSheetTitles } from './log-row-kinds.js';
import {
  isEmpty,
  LogParseError,
  noteSkipped,
  type Line,
  type LogReading,
  type ReaderNote,
  type ReadLogs,
  type Row,
} from './log-rows.js';
import { withSharedRowsRepeated } from './log-shared-rows.js';
import { findTable } from './log-tables.js';
import { findTransposedTable, withoutStrayText, withFittingCause } from './log-refusals.js';
import { finishReading } from './log-unread.js';
import { serverName, serversOf } from '../term-logs.js';
import { tidyCommand } from '../typed-commands.js';

const { minServers, maxTextLength, maxRows } = LOG_QUESTION_LIMITS;
/** Each stray line costs another reading of the text. */
const MAX_RETRIES = 20;

/** The `x=` of `x=1 1 2` */
const VARIABLE_AS_NAME = /(?! )(?<=(?:^|[|;]) *)([xyz])=/gm;

/** The first entry of `[{"term": 1, "index": 1}]`, `[{Term:1}]` or `[Entry(term=1)]` */
const OBJECT_IN_LIST = /\[\s*(?<entry>(?:\w+ ?)?[{(][^{}()[\]]*\bterm["']?\s*[:=][^{}()[\]]*[})])/i;

/** Reads logs as people type or paste them. Fewer than three are completed with empty logs, which count as `added`. */
export function parseLogs(text: string): ParsedLogs {
  if (text.length > maxTextLength) return { problem: { kind: 'text-too-long' } };
  const transposed = findTransposedTable(text);
  if (transposed) return { problem: transposed };
  const reading = checkGuessedLeader(readWithoutStrayText(text.split(LINE_BREAK)));
  if ('question' in reading) return finishReading(reading, text);
  return { problem: withFittingCause(reading.problem, text, canRead) };
}

const canRead = (text: string): boolean => 'question' in readTextOrComment(text);

/** Reads the lines. If a sentence such as `S1 has just failed` or a mark is in the way, it is left out. */
function readWithoutStrayText(lines: readonly string[], retries = MAX_RETRIES): LogReading {
  const reading = readTextOrComment(lines.join('\n'));
  const cleaned = 'problem' in reading && retries > 0 && withoutStrayText(reading.problem, lines);
  if (!cleaned) return reading;
  const rest = readWithoutStrayText(cleaned.lines, retries - 1);
  if ('problem' in rest) return rest.problem.kind === 'no-logs' ? reading : rest;
  const notes = rest.notes.filter(({ kind }) => kind !== 'empty-row-skipped');
  const leftOut = cleaned.leftOut.map(
    (text) => ({ ...noteSkipped(text), wasInTheWay: true }) as const,
  );
  return { ...rest, notes: [...leftOut, ...notes] };
}

const countLogs = (parsed: LogReading): number =>
  'problem' in parsed ? 0 : parsed.question.logs.filter((log) => log.length > 0).length;

/**
 * Reads a text whose lines all start with a comment's mark as that comment. Because `#` also labels rows and `*` is a
 * bullet, the text is read as it is if that gives more logs, or as many from bullets.
 */
function readTextOrComment(text: string): LogReading {
  const [parsed, content] = [readText(text), withoutCommentMarks(text)];
  if (content === null) return parsed;
  const ofComment = readText(content);
  if ('problem' in parsed || parsed.question.names?.some((name) => /^#\D/.test(name)))
    return ofComment;
  const gain = countLogs(ofComment) - countLogs(parsed);
  return gain > 0 || (gain === 0 && text.trimStart().startsWith('#')) ? ofComment : parsed;
}

function readText(text: string): LogReading {
  return orProblem(() => {
    const table = findTable(text);
    if (table !== null) return readColumns(table, text);
    const lines = linesOf(text);
    const parsed = readLines(lines, text);
    const records = 'problem' in parsed && findRecords(lines);
    return records ? readColumns(records, text) : parsed;
  });
}

function readColumns(table: ServerTable, text: string): LogReading {
  const { lines, notes } = rewriteTable(table);
  const parsed = readLines(lines, text);
  if ('problem' in parsed) return parsed;
  // A row of the table can name several servers, and one line can hold several of its rows.
  const logsOf = (row: number): readonly number[] => {
    const line = table.rows[row]?.line ?? 0;
    const onLine = parsed.sources.flatMap((source, i) => (source.lines.includes(line) ? i : []));
    const isShared = table.rows.filter((other) => other.line === line).length > 1;
    return isShared ? [row] : onLine;
  };
  const placed = notes.flatMap((note): readonly ReaderNote[] =>
    'row' in note && logsOf(note.row).length > 0
      ? logsOf(note.row).map((row) => ({ ...note, row }))
      : [note],
  );
  return { ...parsed, notes: [...placed, ...parsed.notes], titles: table.titles };
}

function readLines(written: readonly Line[], text: string): LogReading {
  const lines = withRoleLinesJoined(withSharedRowsRepeated(written));
  const parsed = withoutSkippedEntries(readWithoutPointers(lines), lines);
  if ('question' in parsed && parsed.question.logs.some((log) => log.length > 0)) return parsed;
  // If all logs are empty, rows of named entries may have been skipped as titles.
  const named = readNamedEntries(lines, (all) => orAsBlocks(readWithoutPointers(all), all));
  const entry = OBJECT_IN_LIST.exec(text)?.groups?.['entry'];
  if (entry !== undefined) {
    const line = text.slice(0, text.indexOf(entry)).split('\n').length;
    return named ?? { problem: { kind: 'entries-as-objects', line, text: entry } };
  }
  if ('problem' in parsed)
    return readWithVariablesAsNames(text) ?? named ?? orAsBlocks(parsed, lines);
  return named !== null && 'question' in named ? named : parsed;
}

/** Replaces a refusal by reading a block of rows for each server, if the text has blocks. */
function orAsBlocks(parsed: LogReading, lines: readonly Line[]): LogReading {
  return orProblem(() => {
    const rows = 'problem' in parsed && withBlocksAsRows(lines);
    return rows ? readWithoutPointers(rows) : parsed;
  });
}

function orProblem<Result>(read: () => Result): Result | Pick<LogParseError, 'problem'> {
  try {
    return read();
  } catch (error) {
    if (error instanceof LogParseError) return { problem: error.problem };
    throw error;
  }
}

/**
 * Reads `x=1 1 2` as the log of a server named x. Returns null if the text has no such servers. This is only a fallback,
 * because `x=3 1` is also a command followed by its term.
 */
function readWithVariablesAsNames(text: string): LogReading | null {
  const withColons = text.replaceAll(VARIABLE_AS_NAME, '$1:');
  if (withColons === text) return null;
  const parsed = readWithoutPointers(linesOf(withColons));
  if ('problem' in parsed) return null;
  const { names = [] } = parsed.question;
  // Require the first server's name to be a letter from u to z. After a name such as S1 or A, `x=1` is a stray command.
  return /^[u-z]$/.test(names[0] ?? '') ? parsed : null;
}

/** Reads the lines, and leaves out those that only point at an entry or give the commit index. */
function readWithoutPointers(lines: readonly Line[]): LogReading {
  const pointers = new Set(findPointerLines(lines));
  const parsed = readTermsOrPairs(lines.filter((line) => !pointers.has(line)));
  if ('problem' in parsed) return parsed;
  const skipped = new Set([...pointers].map(({ text }) => text.trim()));
  return { ...parsed, notes: [...[...skipped].map(noteSkipped), ...parsed.notes] };
}

function readTermsOrPairs(lines: readonly Line[]): LogReading {
  const plain = readWithRemarks(lines, null);
  const paired = findPairs(lines);
  if (paired === null) return plain;
  const hasPairs =
    'problem' in plain && (plain.problem.kind === 'pairs' || !mayBeShortLogs(paired));
  if (!hasPairs && paired.heading === null) return plain;
  const parsed = readWithRemarks(paired.lines, paired);
  if ('problem' in parsed) {
    const { kind } = parsed.problem;
    if (kind === 'pair-order' || kind === 'pair-indexes') return parsed;
    return kind === 'pairs' || !hasPairs || plain.problem.kind === 'several-lists' ? plain : parsed;
  }
  // Quote a skipped line as the user wrote it, without placeholders.
  const written = new Map(paired.lines.map(({ text }, i) => [text.trim(), lines[i]?.text.trim()]));
  const notes = parsed.notes.map((note) =>
    note.kind === 'left-out' ? { ...note, text: written.get(note.text) ?? note.text } : note,
  );
  return { ...parsed, notes };
}

/** Reads the lines as they are, or else without the remarks after their logs. */
function readWithRemarks(lines: readonly Line[], paired: PairedText | null): LogReading {
  const split = orProblem(() => readRows(lines));
  if ('problem' in split) return split;
  const read = (forms: readonly RegExp[]) =>
    orProblem(() => completed(readQuestion(split, paired, forms)));
  return REMARK_FORMS.reduce(
    (parsed, forms) => ('problem' in parsed ? read(forms) : parsed),
    read([]),
  );
}

/** Pads a question with empty logs. They vote for every candidate, so they never make possible logs impossible. */
function completed(read: ReadLogs): LogReading {
  let { question } = read;
  const given = question.logs.length;
  if (given === 0) return { problem: { kind: 'no-logs' } };
  const { leader = 0 } = question;
  if (leader >= given) return { problem: { kind: 'unknown-server', text: serverName(leader) } };
  while (question.logs.length < minServers) question = withNewServer(question);
  if (given < minServers) question = { ...question, added: serversOf(question.logs).slice(given) };
  const problem = findLogLimitViolation(question);
  return problem ? { problem } : { ...read, question };
}

/** Splits the lines into rows, settles where their labels end, and classifies them. */
function readRows(lines: readonly Line[]) {
  const split = splitIntoRows(lines);
  const excess = split.rows.filter((row) => !isEmpty(row))[maxRows];
  if (excess) throw new LogParseError('text-too-long', excess);
  const commitRows = split.rows.filter(givesOnlyCommitIndex);
  const sheet = splitOffSheetTitles(split.rows.filter((row) => !commitRows.includes(row)));
  const joined = rejoinSplitServerNames(sheet.rows);
  const labelled = disambiguateLeadingNumbers(joined.rows);
  const notes = [split, joined, labelled, sheet].flatMap((step) => step.notes);
  notes.push(...commitRows.map(({ text }) => noteSkipped(text)));
  const rows = classifyRows(labelled.rows);
  const unclearTerm = findTermBetweenLogs(rows.log, rows.setting);
  if (unclearTerm) notes.push(noteSkipped(unclearTerm.text));
  return { ...rows, setting: rows.setting.filter((row) => row !== unclearTerm), notes };
}

/** Separates the logs from their indexes, and rewrites entries that are not plain terms. */
function readTable(headings: readonly Row[], logs: readonly Row[], settings: readonly Row[]) {
  const written = withoutPlaceholders([...headings, ...logs]);
  const marked = withBareCommandsMarked(written.rows.slice(headings.length));
  const table = splitOffHeading(written.rows.slice(0, headings.length), marked);
  checkNoRowOfEntryTerms(table.rows, settings);
  const { rows, notes } = withAssumedTerms(table.rows);
  return { ...table, rows, notes: [...written.notes, ...table.notes, ...notes] };
}

function readQuestion(
  rows: ReturnType<typeof readRows>,
  paired: PairedText | null,
  remarkForms: readonly RegExp[],
): ReadLogs {
  const remarks = splitOffRemarks(rows.log, remarkForms);
  const {
    heading,
    rows: logRows,
    notes: tableNotes,
    ...indexes
  } = readTable(rows.heading, remarks.rows, rows.setting);
  const { margin, notes: marginNotes } = countLeadingLayoutCells(logRows, heading);
  const written = readLogs(logRows, margin);
  const entries = paired === null ? written : withTermsOfPairs(written.logs, paired);
  if (entries === null) throw new LogParseError('pairs', logRows[0] ?? { line: 1, text: '' });
  const { firstIndex = 1 } = { ...indexes, ...entries };
  if (heading && indexes.firstIndex !== firstIndex)
    throw new LogParseError('pair-indexes', heading);
  const logs = entries.logs.map(({ terms }) => terms);
  const commands = entries.logs.map((log) => log.commands.map((one) => tidyCommand(one)));
  const differentCommands = findDifferentCommands(entries.logs);
  const { names, notes: nameNotes } = readNames(logRows, rows.title);
  const table = { logs: logRows, names, settings: rows.setting };
  const mayCountEntries = tableNotes.length === 0 && mayBeIndexes(written.logs);
  const notes: ReaderNote[] = [
    ...rows.notes,
    ...rows.title.map(({ text }) => noteSkipped(text)),
    ...logRows.flatMap((log, row) =>
      notesForLabel(log).map((note) => (note.kind === 'left-out' ? { ...note, row } : note)),
    ),
    ...remarks.notes.map((note) => ({
      ...note,
      row: findLogOfRow(note.row ?? 0, rows.log, logRows),
    })),
    ...tableNotes,
    ...marginNotes,
    ...(mayHideEmptyLog(logRows, rows.empty) ? [{ kind: 'empty-row-skipped' } as const] : []),
    ...entries.notes,
    ...(mayCountEntries ? [{ kind: 'numbers-as-terms' } as const] : []),
    ...(paired === null ? notesForDoubtfulNumbers(written.logs) : []),
    ...nameNotes,
    ...notesForDoubtfulNames(logRows),
    ...logRows.flatMap(({ impliedBy }, row) =>
      impliedBy ? { ...noteSkipped(impliedBy), row } : [],
    ),
    ...notesForDoubtfulCommands(written.logs),
    ...settingNotes(table),
  ];
  const distinctNotes = new Map(notes.map((note) => [JSON.stringify(note), note])).values();
  const question = {
    logs,
    ...readSettings(table),
    ...(commands.flat().some(Boolean) && { commands }),
    ...(differentCommands && { differentCommands }),
    ...(firstIndex !== 1 && { firstIndex }),
  };
  const isSorted = names.every((_, server) => names.includes(serverName(server)));
  return {
    question: isSorted ? inUsualOrder(question, names) : { ...question, names },
    sources: entries.logs.map(({ row, commands: typed }, i) => ({
      server: isSorted ? Number(names[i]!.slice(1)) - 1 : i,
      lines: [row.line, row.entriesLine ?? row.line],
      name: row.name,
      commands: typed.map((command) => command ?? ''),
    })),
    titles: [],
    notes: [...distinctNotes],
    guessedLeader: findGuessedLeader(table),
  };
}

/** Returns the position that a row has among the logs, once rows of indexes are gone and lone names are joined. */
function findLogOfRow(at: number, rows: readonly Row[], logs: readonly Row[]): number {
  if (rows.length === logs.length) return at;
  const { line, text } = rows[at]!;
  return logs.findIndex((log) =>
    log.line === line ? log.text === text : log.entriesLine === line,
  );
}

/** True if an empty row lies between unnamed logs, where the user may have meant it as an empty log. */
function mayHideEmptyLog(logs: readonly Row[], emptyRows: readonly Row[]): boolean {
  const lines = logs.filter(({ label }) => label === '').map(({ line }) => line);
  return emptyRows.some(({ line }) => line > (lines[0] ?? 0) && line < (lines.at(-1) ?? 0));
}

/** Sorts logs named S3, S1, S2 into numerical order, so that their names match the simulation's. */
function inUsualOrder(question: LogQuestion, names: readonly string[]): LogQuestion {
  const { logs, currentTerms, leader, crashed, commands, differentCommands } = question;
  const order = names.map((_, server) => names.indexOf(serverName(server)));
  // Keep positions beyond the given logs unchanged. They refer to empty logs that are added later as padding.
  const placeOf = (server: number) => (server < order.length ? order.indexOf(server) : server);
  const sorted = <Item>(items: readonly Item[]) =>
    items.map((item, i) => (order[i]! < items.length ? items[order[i]!]! : item));
  return {
    ...question,
    logs: sorted(logs),
    ...(commands && { commands: sorted(commands) }),
    ...(typeof currentTerms === 'object' && { currentTerms: sorted(currentTerms) }),
    ...(leader !== undefined && { leader: placeOf(leader) }),
    ...(crashed && { crashed: crashed.map(placeOf) }),
    ...(differentCommands && {
      differentCommands: { ...differentCommands, servers: differentCommands.servers.map(placeOf) },
    }),
  };
}
