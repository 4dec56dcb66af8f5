/* Reads a program's output, such as `S1 term=3 log=[1,1,2]`, as a table whose titles are the keys. */
import { isList } from './log-cells.js';
import type { ServerTable } from './log-columns.js';
import { isServerName, splitOffLabel } from './log-labels.js';
import { GROUP, sealed, unsealed } from './log-lines.js';
import { LogParseError, type Line } from './log-rows.js';
import { isKnownTitle, isTitleOf, START_OF_TITLE } from './log-titles.js';

type Pair = readonly [key: string, value: string];

const LOG_KEY = 'log';
/** Matches a key and its `=` or `:`. No single letter but `t` is a key, because `x=3` is a command. */
const KEY = new RegExp(
  String.raw`(?<![\p{L}\d_])(?:(?:rf|self|this|raft|node)\.)?((?:(?<!=)${START_OF_TITLE} )*\p{L}(?:[\p{L}\d_]|(?<!\d)[.-])+|t) *([=:])(?!:)`,
  'iu',
);
/** Matches what follows a value: separators, the start of a record such as `Node{`, and the brackets that end one. */
const AFTER_VALUE = /(?:(?<![\p{L}\d])\p{L}+ ?(?=\p{Ps}))?[\s,;|\p{Ps}\p{Pe}]*$/u;
const TIME_AND_LEVEL = /^(?:\[?(?:\d+[:/-][\d:/.,TZ+-]+|INFO|DEBUG|TRACE)\]?:? *)+/;

const isServer = (key: string): boolean => !/^t$/i.test(key) && isServerName(key);

/** In `S1: leader, term=3` and `Alice: term=3`, the colon ends a name. */
const endsName = ([key = '', sign, value]: readonly string[]): boolean =>
  isServer(key) || (sign === ':' && value === '' && !isKnownTitle(key));

/** Returns the pairs in a text. What stands before the first key, which is usually a name, has the empty key. */
function pairsIn(text: string): readonly Pair[] {
  const [start = '', ...parts] = text
    .split(KEY)
    .map((part) => unsealed(part.replace(AFTER_VALUE, '')));
  const names = [start];
  while (parts.length > 3 && endsName(parts)) names.push(...parts.splice(0, 3).toSpliced(1, 1));
  const name = names
    .join(' ')
    .trim()
    .replace(TIME_AND_LEVEL, '')
    .replaceAll(/^[\s{]+|[[\]]/g, '');
  return [
    ['', name],
    ...parts.flatMap((key, i): Pair[] => (i % 3 === 0 ? [[key, parts[i + 2]!]] : [])),
  ];
}

const logsIn = (text: string): readonly Pair[] =>
  pairsIn(text).filter(
    ([key, value]) => isTitleOf('log', key) || (isList(value) && isTitleOf('maybeLog', key)),
  );

/** Seals the values in brackets, and marks their end. The brackets around a record stay open. */
const withValuesSealed = (text: string): string =>
  text.replaceAll(GROUP, (group) =>
    logsIn(group).length > 0 ? group[0] + withValuesSealed(group.slice(1)) : sealed(`${group} `),
  );

/** Matches the start of the log in `S1 term=3 [1, 2]`, which has no key. */
const LIST_WITHOUT_KEY = /(?<!(?:=|[a-z]{3}:) *)(?=\[[\d ,]*\])/;

export function findRecords(lines: readonly Line[]): ServerTable | null {
  const records = lines.flatMap(({ line, text: written }) => {
    const lacksKey =
      written.includes('=') && written.split('[').length === 2 && logsIn(written).length === 0;
    const keyed = lacksKey ? written.replace(LIST_WITHOUT_KEY, ' log=') : written;
    const whole = withValuesSealed(keyed.replaceAll(/<[\w.]+: \d+>/g, sealed));
    const parts =
      logsIn(whole).length > 1 ? whole.split(/[|;]|(?<=[})]),| (?=[A-Z]\d+:? \w+=)/) : [whole];
    return parts.map((part) => {
      const [log] = logsIn(part);
      const pairs = pairsIn(part)
        .filter(([, value], i) => i > 0 || value !== '')
        .map(([key, value]): Pair => [key === log?.[0] ? LOG_KEY : key, value]);
      return { line, text: unsealed(part), pairs, values: new Map(pairs) };
    });
  });
  const rows = records.filter(
    ({ values }) =>
      values.has(LOG_KEY) || (values.size > 1 && splitOffLabel(values.get('') ?? '').label !== ''),
  );
  if (!rows.some(({ values }) => values.has(LOG_KEY) && values.size > 1)) return null;
  const unclear = rows.find(
    ({ pairs, values }) =>
      !values.has(LOG_KEY) || pairs.length > values.size || pairs.some(([key]) => isServer(key)),
  );
  if (unclear) throw new LogParseError('not-a-log', unclear);
  // Programs often print only a log's length. A length of 1 in term 1 reads the same either way.
  const logs = rows.map(({ values }) => values.get(LOG_KEY)!);
  const length = logs.findIndex((log) => Number(log) > 1);
  if (length >= 0 && logs.every((log) => /^\d\d?$/.test(log)))
    throw new LogParseError('log-as-number', rows[length]!);
  const titles = [...new Set(rows.flatMap(({ values }) => [...values.keys()]))];
  return {
    titles,
    logColumn: titles.indexOf(LOG_KEY),
    rows: rows.map((row) => ({ ...row, cells: titles.map((key) => row.values.get(key) ?? '') })),
    otherLines: records
      .filter((record) => !rows.includes(record))
      .map(({ line, text }) => ({ line, text })),
  };
}
