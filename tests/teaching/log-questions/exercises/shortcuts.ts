/*
 * Builds a family of shortcuts by combining things that a student can count with ways to use the numbers. It shares no
 * code with the generator. A log is a string with a character for each entry's term, and an entry is the log up to it.
 */
import { toTerms } from '../solver/brute-force.js';

export type Logs = readonly string[];
type Measure = (item: string, logs: Logs, position: number) => number;

/** The answer of each shortcut, by the shortcut's name. An answer has one bit for each ticked option. */
type ShortcutAnswers = Map<string, number>;

export const toBits = (ticks: readonly boolean[]): number =>
  ticks.reduce((bits, isTicked, i) => bits | (Number(isTicked) << i), 0);

const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const distinct = <T>(items: Iterable<T>) => [...new Set(items)];
const last = (log: string) => toTerms(log).at(-1)!;
const copies = (entry: string, logs: Logs) => logs.filter((log) => log.startsWith(entry)).length;
const jumps = (log: string) =>
  distinct(toTerms(log)).map((term, i, all) => term - (all[i - 1] ?? 1));
const highest = (logs: Logs, measure: (log: string) => number) =>
  logs.filter((log) => logs.every((other) => measure(other) <= measure(log)));
const onMajority = (logs: Logs) =>
  entriesOf(logs).filter((entry) => 2 * copies(entry, logs) > logs.length);

export const entriesOf = (logs: Logs): string[] =>
  distinct(logs.flatMap((log) => toTerms(log).map((_, i) => log.slice(0, i + 1))));

const MEASURES: Record<string, Measure> = {
  sum: (log) => sum(toTerms(log)),
  average: (log) => sum(toTerms(log)) / log.length,
  length: (log) => log.length,
  'last term': last,
  'last term plus length': (log) => last(log) + log.length,
  'previous term': (log) => distinct(toTerms(log)).at(-2) ?? 0,
  'number of terms': (log) => distinct(log).length,
  'largest jump': (log) => Math.max(...jumps(log)),
  'last jump': (log) => jumps(log).at(-1)!,
  position: (_log, _logs, position) => position,
  copies,
  'equal logs': (log, logs) => logs.filter((other) => other === log).length,
  continuations: (log, logs) =>
    copies(
      log,
      logs.filter((other) => other !== log),
    ),
  'shared entries': (log, logs) =>
    entriesOf([log]).filter((entry) => copies(entry, logs) > 1).length,
  'missing majority entries': (log, logs) =>
    onMajority(logs).filter((entry) => !log.startsWith(entry)).length,
  'copies, if in a newest log': (log, logs) =>
    copies(log, highest(logs, last)) && copies(log, logs),
  'copies, if in a longest log': (log, logs) =>
    copies(
      log,
      highest(logs, (one) => one.length),
    ) && copies(log, logs),
};

const measureAll = (items: Logs, logs: Logs) =>
  Object.entries(MEASURES).map(([name, measure]) => ({
    name,
    values: items.map((item, position) => measure(item, logs, position)),
  }));

/** Ticks logs or entries by the rank of each measure, or by a threshold, in both directions. */
function tickingShortcuts(items: Logs, logs: Logs): ShortcutAnswers {
  const answers: ShortcutAnswers = new Map();
  for (const { name, values } of measureAll(items, logs)) {
    const add = (rule: string, ticks: (value: number, i: number) => boolean) => {
      answers.set(`${name}: ${rule}`, toBits(values.map(ticks)));
      answers.set(`${name}: not ${rule}`, toBits(values.map((value, i) => !ticks(value, i))));
    };
    const order = [...values.keys()].toSorted((a, b) => values[b]! - values[a]!);
    add('above the mean', (value) => value * values.length > sum(values));
    for (let n = 1; n <= 5; n++) {
      add(`top ${n}`, (_, i) => order.indexOf(i) < n);
      add(`top ${n} with ties`, (value) => values.filter((other) => other > value).length < n);
      add(`bottom ${n} with ties`, (value) => values.filter((other) => other < value).length < n);
      add(`within ${n} of the top`, (value) => value + n >= Math.max(...values));
    }
    for (let n = 0; n <= 12; n++) add(`at least ${n}`, (value) => value >= n);
  }
  return answers;
}

/** Sums up the logs in single numbers. A yes-or-no shortcut compares one of these numbers with a threshold. */
function summariesOf(logs: Logs): Map<string, number> {
  const measured = measureAll(logs, logs);
  const summaries = new Map([
    ['different entries', entriesOf(logs).length],
    ['majority entries', onMajority(logs).length],
    [
      'majority entries that a later log lacks',
      onMajority(logs).filter((entry) =>
        logs.some((log) => last(log) > last(entry) && !log.startsWith(entry)),
      ).length,
    ],
    ['different terms', distinct(logs.join('')).length],
    ['unused terms', Math.max(...logs.map(last)) - distinct(logs.join('')).length],
  ]);
  for (const { name, values } of measured) {
    summaries.set(`${name}: total`, sum(values));
    summaries.set(`${name}: range`, Math.max(...values) - Math.min(...values));
    summaries.set(`${name}: different values`, distinct(values).length);
    const order = [...values.keys()].toSorted((a, b) => values[b]! - values[a]!);
    for (const [rank, row] of order.entries())
      for (const other of measured)
        summaries.set(`${other.name} of log ${rank + 1} by ${name}`, other.values[row]!);
  }
  return summaries;
}

export interface KeyedLogs {
  readonly logs: Logs;
  /** The correct answer, with one bit for each option. Yes is 1, and no is 0. */
  readonly key: number;
}

export interface ShortcutScore {
  readonly name: string;
  /** The share of questions that the shortcut answers exactly right. */
  readonly score: number;
}

/** Scores every shortcut for ticking the items that `itemsOf` lists. The best comes first. */
export function scoreTicking(
  tasks: readonly KeyedLogs[],
  itemsOf: (logs: Logs) => Logs,
): ShortcutScore[] {
  const right = new Map<string, number>();
  for (const { logs, key } of tasks)
    for (const [name, answer] of tickingShortcuts(itemsOf(logs), logs))
      if (answer === key) right.set(name, (right.get(name) ?? 0) + 1);
  return bestFirst([...right].map(([name, count]) => ({ name, score: count / tasks.length })));
}

/** Scores every summary with its best threshold and direction. The best comes first. */
export function scoreYesOrNo(tasks: readonly KeyedLogs[]): ShortcutScore[] {
  const rows = tasks.map(({ logs }) => [...summariesOf(logs).values()]);
  const scores = [...summariesOf(tasks[0]!.logs).keys()].map((name, column) => {
    const values = rows.map((row) => row[column]!);
    const counts = distinct(values).flatMap((limit) => {
      const right = tasks.filter(({ key }, i) => Number(values[i]! >= limit) === key).length;
      return [right, tasks.length - right];
    });
    return { name, score: Math.max(...counts) / tasks.length };
  });
  return bestFirst(scores);
}

const bestFirst = (scores: readonly ShortcutScore[]) =>
  scores.toSorted((a, b) => b.score - a.score);
