/* Gives each row one kind, by the rules in docs/reference/log-formats.md. */
import { findCommandRows } from './log-command-rows.js';
import { commandsIn, isBlank, parseTermCell, withBareCommandsMarked } from './log-entries.js';
import {
  CRASHED_KEYWORD_PATTERN,
  INDEX_KEYWORD_PATTERN,
  isFollower,
  isServerName,
  normalizeServerLabel,
  matchesWholeText,
  LEADER_KEYWORD_PATTERN,
  TRAILING_ROLES_REGEX,
  SERVER_KEYWORD_PATTERN,
  TERM_KEYWORD_PATTERN,
} from './log-labels.js';
import {
  isSubfigureLabel,
  isSentence,
  isTitle,
  MARKED_REMARK,
  STARTS_WITH_WORD_REGEX,
} from './log-remarks.js';
import { NON_LOG_STATE_REGEX } from './log-roles.js';
import {
  areConsecutiveNumbers,
  hasNoEntries,
  isComment,
  LogParseError,
  wordsOf,
  type Row,
} from './log-rows.js';

type RowKind = 'empty' | 'title' | 'setting' | 'heading' | 'log';
export type RowsByKind = Readonly<Record<RowKind, readonly Row[]>>;

const WORD_BEFORE_INDEXES = /^\p{L}{2,}(?= +1 +2 +3[\d ]*$)/u;

/** Treats a row like `slot 1 2 3` as the index heading if it is directly above the first server's log. */
function withIndexLabel(row: Row, below: Row | undefined): Row {
  const isAboveFirst =
    below !== undefined &&
    (/^(?:\D*1|a|l)$/.test(normalizeServerLabel(below.name)) ||
      matchesWholeText(LEADER_KEYWORD_PATTERN, below.label));
  const isIndexRow = row.label === '' && isAboveFirst && WORD_BEFORE_INDEXES.test(row.text);
  return isIndexRow
    ? { ...row, label: 'index', body: row.text.replace(WORD_BEFORE_INDEXES, '') }
    : row;
}

export function classifyRows(written: readonly Row[]): RowsByKind {
  const rows = written.map((row, i) => withIndexLabel(row, written[i + 1]));
  const byKind: Record<RowKind, Row[]> = {
    empty: [],
    title: [],
    setting: [],
    heading: [],
    log: [],
  };
  const content = rows.filter((row) => !isHeading(row) && !isSetting(row, rows));
  const commandsOfLogs = findCommandRows(content.filter((row) => !isEmpty(row)));
  const commandRows = commandsOfLogs.map(({ row }) => row);
  const withCommands = (row: Row): Row => {
    const { commands } = commandsOfLogs.find(({ log }) => log === row) ?? {};
    return commands ? { ...row, commands } : row;
  };
  const possibleLogs = content.filter(
    (row) => !commandRows.includes(row) && !isSentence(row, rows),
  );
  for (const row of rows)
    byKind[commandRows.includes(row) ? 'title' : kindOf(row, rows, possibleLogs)].push(row);
  const captions = byKind.log.filter(isSubfigureLabel);
  return {
    ...byKind,
    title: [...captions, ...byKind.title],
    log: byKind.log
      .filter((row) => !captions.includes(row))
      .map(withCommands)
      .map(withRolesSplitOff),
  };
}

function withRolesSplitOff(log: Row): Row {
  const roles = TRAILING_ROLES_REGEX.exec(log.body);
  return roles ? { ...log, body: log.body.slice(0, roles.index), rolesAfter: roles[0] } : log;
}

function mayBeLog(row: Row): boolean {
  const words = wordsOf(row);
  const areIndexes = isHeading(row) || (words.length > 2 && areConsecutiveNumbers(words));
  return isServerName(row.name) || (parseTermCell(words[0] ?? '') > 0 && !areIndexes);
}

/**
 * True if the rows labelled `term` are logs instead of settings. That requires several such rows, and no other row that
 * could be a log.
 */
function areTermRowsLogs(rows: readonly Row[]): boolean {
  const termRows = rows.filter(({ label }) => /^(?:terms?|任期)$/i.test(label));
  return termRows.length > 1 && rows.every((row) => termRows.includes(row) || !mayBeLog(row));
}

export const isEmpty = (row: Row): boolean => row.label === '' && hasNoEntries(row);

function kindOf(row: Row, rows: readonly Row[], possibleLogs: readonly Row[]): RowKind {
  if (isEmpty(row)) return 'empty';
  if (isComment(row) || isSentence(row, rows)) return 'title';
  if (isSetting(row, rows)) return 'setting';
  if (
    matchesWholeText(`${SERVER_KEYWORD_PATTERN}:`, row.text) &&
    isServerName(rows[rows.indexOf(row) + 1]?.name ?? '')
  )
    return 'title';
  if (isHeading(row)) return 'heading';
  if (isTitle(row, possibleLogs)) return 'title';
  if (isLog(row)) return 'log';
  throw new LogParseError('not-a-log', row);
}

/**
 * True if a row is a setting, such as `leader: S1` or `leader: 1`. `leader: 1 1 2` is a log, and so is `leader: 1`
 * beside `follower: 1`, or `leader: 1(add)` beside other logs with commands.
 */
function isSetting(row: Row, rows: readonly Row[]): boolean {
  if (hasNoEntries(row)) return false;
  if (matchesWholeText(TERM_KEYWORD_PATTERN, row.label)) return !areTermRowsLogs(rows);
  const isLeader = matchesWholeText(LEADER_KEYWORD_PATTERN, row.label);
  if (!isLeader && !matchesWholeText(CRASHED_KEYWORD_PATTERN, row.label)) return false;
  const words = wordsOf({ ...row, body: row.body.replace(MARKED_REMARK, '') });
  const startsWithEntries =
    /^t\d+$/i.test(words[0] ?? '') ||
    (isLeader && words.length > 1 && words.slice(0, 2).every((word) => parseTermCell(word) > 0)) ||
    withBareCommandsMarked([row]).some((marked) => hasEntriesWithCommands(marked, rows));
  if (startsWithEntries) return false;
  const mayBeTerms = words.every((word) => isBlank(word) || parseTermCell(word) >= 0);
  if (!mayBeTerms) return true;
  const wouldBeSeveralLeaders = isLeader && words.length > 1;
  const namedBelow = rows
    .slice(rows.indexOf(row))
    .filter(({ name }) => name !== '' && !matchesWholeText(TERM_KEYWORD_PATTERN, name));
  const hasServer = (key: string) =>
    rows.some(({ name }) => name !== '' && normalizeServerLabel(name) === key);
  // Above S2 and S3, or above (a) and (b), `leader: 2` is the first log.
  const namesNoServer =
    namedBelow.length > 1 && !(hasServer('1') && hasServer(normalizeServerLabel(words[0] ?? '')));
  return !wouldBeSeveralLeaders && !namesNoServer && !rows.some(({ label }) => isFollower(label));
}

/** True for `1(add)`. A spaced `1 (add)` could be a server and a remark, so it counts only if other rows have commands. */
const hasEntriesWithCommands = (row: Row, rows: readonly Row[]): boolean =>
  commandsIn(row).length > 0 &&
  /(?<![\p{L}\d])\d/u.test(row.body) &&
  (!/^ *\d+ \([^()]*\) *$/.test(row.body) ||
    rows.some((other) => other !== row && commandsIn(other).length > 0));

export const isIndexLabel = (label: string): boolean =>
  matchesWholeText(`(?:${INDEX_KEYWORD_PATTERN}|i)`, label);
export const isHeading = ({ label }: Row) =>
  isIndexLabel(label) || matchesWholeText(`(?:${SERVER_KEYWORD_PATTERN}|id|name|#)`, label);

/** A log starts with a label or with its first entry. */
function isLog({ label, name, text }: Row): boolean {
  if (label !== '') return !NON_LOG_STATE_REGEX.test(name);
  return isBlank(text) || !STARTS_WITH_WORD_REGEX.test(text);
}
