import {
  LOG_QUESTION_LIMITS,
  type LogNote,
  type LogProblem,
  type LogQuestion,
  type ParsedLogs,
} from './log-question.js';
import {
  isIndexLabel,
  isKnownLabel,
  normalizeText,
  splitIntoRows,
  type TableRow,
} from './log-table.js';
import { serverName, serversOf } from './term-logs.js';

const { minServers, maxServers, maxEntries, maxTerm } = LOG_QUESTION_LIMITS;
const MAX_TEXT_LENGTH = 4000;

/** The ways to write that a cell or a log is empty. */
const isBlank = (cell: string) => /^(?:[-–—−_.·∅]*|empty|none|空)$/i.test(cell);
/** Spreadsheets may write 2 as 2.0. */
const isNumber = (cell: string) => /^\d+(?:\.0+)?$/.test(cell);
const filledCells = (row: TableRow) => row.cells.filter((cell) => !isBlank(cell));
const namesServer = (row: TableRow) => row.label !== '' && isKnownLabel(row.label);
const hasText = (row: TableRow) => row.label !== '' || row.cells.join('') !== '';
const isInRange = (value: number, min: number, max: number) =>
  Number.isInteger(value) && value >= min && value <= max;

/** A setting fills a line, or the space between two bars: `term: 4`, `leader: S1`, `crashed: S2 S3`. */
const setting = (name: string, value: string) =>
  new RegExp(String.raw`(?:^|[|;]) *(?:${name})[ \t:=,]*(${value})[ \t,]*(?=$|[|;])`, 'im');
const SETTINGS = {
  currentTerms: setting('current ?terms?|当前任期', String.raw`\d[\d \t,]*`),
  term: setting('term|任期', String.raw`\d+`),
  leader: setting('leader|领导者', String.raw`S\d+`),
  crashed: setting('crashed|down|宕机', String.raw`(?:S\d+[ \t,]*)+`),
};
type Settings = Partial<Record<keyof typeof SETTINGS, readonly number[]>>;

function takeSettings(text: string): { settings: Settings; rest: string } {
  const settings: Settings = {};
  let rest = text;
  for (const name of ['currentTerms', 'term', 'leader', 'crashed'] as const) {
    const match = SETTINGS[name].exec(rest);
    if (!match) continue;
    settings[name] = (match[1]?.match(/\d+/g) ?? []).map(Number);
    const after = rest.slice(match.index + match[0].length);
    rest =
      rest.slice(0, match.index) + (/^[|;]/.test(match[0]) ? after : after.replace(/^[|;]/, ''));
  }
  return { settings, rest };
}

/** A title or a remark has words, but neither a server's label nor a label followed by terms. */
function isRemark(row: TableRow): boolean {
  if (row.label !== '' && isKnownLabel(row.label))
    return !/\d/.test(row.label) && filledCells(row).some((cell) => /^\p{L}{2}/u.test(cell));
  if (row.label === '') return /^[#\p{L}]/u.test(row.text) && filledCells(row).length > 0;
  return !isNumber(filledCells(row)[0] ?? '') && !row.cells.includes('-');
}

function withoutHeader(rows: readonly TableRow[], notes: LogNote[]): readonly TableRow[] {
  const [first, ...others] = rows;
  if (!first || others.length === 0) return rows;
  const indexes = filledCells(first);
  const countsUp = indexes.length > 0 && indexes.every((cell, i) => Number(cell) === i + 1);
  const spansTable = countsUp && others.every((row) => filledCells(row).length <= indexes.length);
  const standsOut = countsUp && !namesServer(first) && others.some(namesServer);
  const isAmbiguous = first.label === '' && spansTable && indexes.length >= 3;
  const isLikely = isAmbiguous && indexes.length > 3 && others.length >= minServers;
  // Under a heading such as "server", the first column numbers the rows.
  const hasNumberColumn =
    countsUp &&
    /^(?:server|node|id|服务器|节点)$/i.test(first.label) &&
    others.every((row, i) => row.label === '' && Number(row.cells[0]) === i + 1);
  if (isIndexLabel(first.label) || hasNumberColumn || standsOut || isLikely) {
    notes.push({ kind: 'header-skipped' });
    return hasNumberColumn ? others.map((row) => ({ ...row, cells: row.cells.slice(1) })) : others;
  }
  if (isAmbiguous) notes.push({ kind: 'header-kept' });
  return rows;
}

function logRowsOf(text: string, notes: LogNote[]): readonly TableRow[] {
  const all = splitIntoRows(text).filter((row) => {
    if (isRemark(row)) notes.push({ kind: 'line-skipped', text: row.text });
    return !isRemark(row);
  });
  const inner = all.slice(all.findIndex(hasText), all.findLastIndex(hasText));
  if (inner.some((row) => !hasText(row)) && all.some((row) => hasText(row) && row.label === ''))
    notes.push({ kind: 'empty-row-skipped' });

  const written = all.filter(hasText);
  // In a single line, `1 2 3 | 1 2` has no header.
  const rows = text.trim().includes('\n') ? withoutHeader(written, notes) : written;
  const margins = rows.map((row) => row.cells.findIndex((cell) => cell !== ''));
  const margin = Math.min(...margins.filter((width) => width >= 0));
  return rows.map((row) => ({ ...row, cells: row.cells.slice(margin) }));
}

/** A lone `112` is three entries, unless it has a 0 or another log begins with that term. */
function entryCells(
  rows: readonly TableRow[],
  server: number,
  notes: LogNote[],
): readonly string[] {
  const cells = rows[server]?.cells ?? [];
  const [text = ''] = cells;
  if (cells.length > 1 || !/^\d[\d_]+$/.test(text))
    return cells.slice(0, cells.findLastIndex((cell) => !isBlank(cell)) + 1);
  const isOneTerm =
    text.includes('0') || rows.some((row) => row.cells.length > 1 && row.cells[0] === text);
  const kind = isOneTerm ? 'read-as-one-term' : 'read-as-digits';
  if (!notes.some((note) => note.kind === kind)) notes.push({ kind, server, text });
  return isOneTerm ? cells : text.split('');
}

function findCellProblem(cells: readonly string[], server: number): LogProblem | undefined {
  const index = cells.findIndex((cell) => !isNumber(cell)) + 1;
  const text = cells[index - 1];
  if (text === undefined) return undefined;
  return isBlank(text)
    ? { kind: 'hole', server, index }
    : { kind: 'not-a-term', server, index, text };
}

/** Reads the settings, and labels such as `S1 (leader, term 8)`. */
function factsOf(rows: readonly TableRow[], settings: Settings) {
  const marked = (word: RegExp, numbers: readonly number[] = []) => [
    ...new Set([
      ...numbers.map((number) => number - 1),
      ...rows.flatMap((row, server) => (word.test(row.label) ? [server] : [])),
    ]),
  ];
  const leaders = marked(/leader|领导者/i, settings.leader);
  const termsByRow = rows.map((row) => Number(/(?:term|任期)\D{0,3}(\d+)/i.exec(row.label)?.[1]));
  const givenTerms = termsByRow.filter((term) => !Number.isNaN(term));
  // The leader's term alone stands for all servers. Other missing terms stay NaN, and are refused.
  const isLeaderTerm =
    givenTerms.length === 1 && leaders.some((leader) => termsByRow[leader] === givenTerms[0]);
  const labelTerms = givenTerms.length === 0 || isLeaderTerm ? givenTerms : termsByRow;
  return {
    leaders,
    crashed: marked(/crashed|\bdown\b|宕机/i, settings.crashed),
    terms: settings.currentTerms ?? settings.term ?? labelTerms,
  };
}

/** Reads logs as people type or paste them. Fewer than three are completed with empty logs. */
export function parseLogs(text: string): ParsedLogs {
  if (text.length > MAX_TEXT_LENGTH) return { problem: { kind: 'text-too-long' } };
  const notes: LogNote[] = [];
  const { settings, rest } = takeSettings(normalizeText(text));
  const rows = logRowsOf(rest, notes);
  if (rows.length === 0) return { problem: { kind: 'no-logs' } };

  const cells = rows.map((_, server) => entryCells(rows, server, notes));
  const cellProblem = cells.map(findCellProblem).find((problem) => problem !== undefined);
  if (cellProblem) return { problem: cellProblem };

  const { leaders, crashed, terms } = factsOf(rows, settings);
  if (leaders.length > 1) return { problem: { kind: 'two-leaders' } };
  const question = completeLogs({
    logs: cells.map((log) => log.map(Number)),
    ...(terms[0] !== undefined && { currentTerms: terms.length === 1 ? terms[0] : terms }),
    ...(leaders[0] !== undefined && { leader: leaders[0] }),
    ...(crashed.length > 0 && { crashed }),
  });
  const problem = findLogProblem(question);
  if (problem) return { problem };

  const numbers = rows.map((row) => /^(?:S|server|node|服务器|节点) ?(\d+)/i.exec(row.label)?.[1]);
  if (numbers.some((number, server) => number !== undefined && Number(number) !== server + 1))
    notes.push({ kind: 'renumbered' });
  if (rows.length < minServers) notes.push({ kind: 'completed', given: rows.length });
  return { question, notes };
}

/** An empty log votes for every candidate. So logs that can occur beside any others can occur beside empty ones. */
function completeLogs(question: LogQuestion): LogQuestion {
  const { logs, currentTerms } = question;
  const added = Array.from({ length: minServers - logs.length }, () => []);
  return {
    ...question,
    logs: [...logs, ...added],
    ...(typeof currentTerms === 'object' && {
      currentTerms: [...currentTerms, ...added.map(() => Math.max(...currentTerms))],
    }),
  };
}

/** Checks a question against `LOG_QUESTION_LIMITS`. */
export function findLogProblem(question: LogQuestion): LogProblem | null {
  const { logs, currentTerms = 0, leader = 0, crashed = [] } = question;
  if (logs.length < minServers) return { kind: 'no-logs' };
  if (logs.length > maxServers) return { kind: 'too-many-servers', count: logs.length };
  for (const [server, log] of logs.entries()) {
    if (log.length > maxEntries) return { kind: 'too-many-entries', server, count: log.length };
    const index = log.findIndex((term) => !isInRange(term, 1, maxTerm)) + 1;
    if (index > 0) return { kind: 'not-a-term', server, index, text: `${log[index - 1]}` };
  }
  const terms = typeof currentTerms === 'number' ? logs.map(() => currentTerms) : currentTerms;
  if (terms.length !== logs.length || !terms.every((term) => isInRange(term, 0, maxTerm)))
    return { kind: 'bad-current-terms' };
  const unknown = [leader, ...crashed].find((server) => !serversOf(logs).includes(server));
  return unknown === undefined ? null : { kind: 'unknown-server', text: serverName(unknown) };
}

/** One line that `parseLogs` reads as the same question: `1 1 2 | 1 1 | - | currentTerm: 3 | leader: S1`. */
export function formatLogs({ logs, currentTerms, leader, crashed = [] }: LogQuestion): string {
  // The comma keeps a lone 12 from being read as 1 2.
  const formatted = logs.map((log) => log.join(' ').replace(/^\d\d$/, '$&,') || '-');
  return [
    ...formatted,
    ...(currentTerms === undefined ? [] : [`currentTerm: ${[currentTerms].flat().join(' ')}`]),
    ...(leader === undefined ? [] : [`leader: ${serverName(leader)}`]),
    ...(crashed.length === 0 ? [] : [`crashed: ${crashed.map(serverName).join(' ')}`]),
  ].join(' | ');
}
