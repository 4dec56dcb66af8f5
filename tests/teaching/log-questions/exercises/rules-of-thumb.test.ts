import { describe, expect, it } from 'vitest';
import {
  LATEST_GENERATOR_VERSION,
  SERVER_COUNTS,
} from '../../../../src/teaching/log-questions/exercises/exercise-assignment.js';
import { generateExercise } from '../../../../src/teaching/log-questions/exercises/exercise-generator.js';
import {
  correctOptions,
  type TaskKind,
} from '../../../../src/teaching/log-questions/exercises/exercise-task.js';

/* Students who follow a simple rule, in a class of 60. A log is a string with a digit for each entry's term. */

type Logs = readonly string[];

const last = (log: string) => Number(log.at(-1));
const sum = (numbers: readonly number[]) => numbers.reduce((a, b) => a + b, 0);
const distinct = <T>(items: readonly T[]) => [...new Set(items)];
const termsOf = (log: string) => log.split('').map(Number);
/** An entry is the log up to it. */
const entriesOf = (logs: Logs) =>
  distinct(logs.flatMap((log) => termsOf(log).map((_, i) => log.slice(0, i + 1))));
const copies = (logs: Logs, entry: string) => logs.filter((log) => log.startsWith(entry)).length;
const onMajority = (logs: Logs) =>
  entriesOf(logs).filter((entry) => 2 * copies(logs, entry) > logs.length);
const highest = (logs: Logs, measure: (log: string) => number) =>
  logs.filter((log) => logs.every((other) => measure(other) <= measure(log)));
const length = (log: string) => log.length;

/** A rule says yes if its number is above some limit, or if it is below. The test tries all limits. */
const OCCUR_RULES: Record<string, (logs: Logs) => number> = {
  'entries on a majority, but not on all': (logs) =>
    onMajority(logs).filter((entry) => copies(logs, entry) < logs.length).length,
  'a majority entry is missing from a later log': (logs) =>
    Number(
      onMajority(logs).some((entry) =>
        logs.some((log) => last(log) > last(entry) && !log.startsWith(entry)),
      ),
    ),
  'entries on one server': (logs) =>
    entriesOf(logs).filter((entry) => copies(logs, entry) === 1).length,
  'highest term': (logs) => Math.max(...logs.map(last)),
  'lowest last term': (logs) => Math.min(...logs.map(last)),
  'unused terms': (logs) => Math.max(...logs.map(last)) - distinct(termsOf(logs.join(''))).length,
  'different logs': (logs) => distinct(logs).length,
  'different last terms': (logs) => distinct(logs.map(last)).length,
  'all entries': (logs) => logs.join('').length,
  'longest log': (logs) => Math.max(...logs.map(length)),
  'shortest log': (logs) => Math.min(...logs.map(length)),
  'length of the newest log': (logs) => Math.max(...highest(logs, last).map(length)),
  'the newest log is the longest': (logs) =>
    Number(highest(logs, length).some((log) => highest(logs, last).includes(log))),
  'logs in the highest term': (logs) => highest(logs, last).length,
  branches: (logs) =>
    distinct(logs).filter((log) => !logs.some((other) => other !== log && other.startsWith(log)))
      .length,
  'logs that are part of another': (logs) => logs.filter((log) => copies(logs, log) > 1).length,
  'terms that start at two indexes': (logs) =>
    distinct(logs.flatMap((log) => termsOf(log).map((term) => `${term} ${log.indexOf(`${term}`)}`)))
      .length - distinct(termsOf(logs.join(''))).length,
};

const winnersBy = (logs: Logs, measure: (log: string) => number) =>
  logs.filter(
    (log) => 2 * logs.filter((voter) => measure(voter) <= measure(log)).length > logs.length,
  );

/** Each rule chooses logs. */
const ELECT_RULES: Record<string, (logs: Logs) => Logs> = {
  everybody: (logs) => logs,
  'the longest': (logs) => highest(logs, length),
  'the highest term': (logs) => highest(logs, last),
  'the longest and the highest term': (logs) => [...highest(logs, length), ...highest(logs, last)],
  'the longer half': (logs) => winnersBy(logs, length),
  'the half with higher terms': (logs) => winnersBy(logs, last),
  'all but the shortest': (logs) =>
    logs.filter((log) => logs.some((other) => other.length < log.length)),
  'all but the lowest term': (logs) =>
    logs.filter((log) => logs.some((other) => last(other) < last(log))),
  'logs with all majority entries': (logs) =>
    logs.filter((log) => onMajority(logs).every((entry) => log.startsWith(entry))),
  'logs that are not part of a longer one': (logs) =>
    logs.filter((log) => !logs.some((other) => other !== log && other.startsWith(log))),
};

/** Each rule chooses entries. */
const SAFE_RULES: Record<string, (logs: Logs) => Logs> = {
  'on a majority': onMajority,
  'on all': (logs) => entriesOf(logs).filter((entry) => copies(logs, entry) === logs.length),
  'on all but one': (logs) =>
    entriesOf(logs).filter((entry) => copies(logs, entry) >= logs.length - 1),
  'from term 1': (logs) => entriesOf(logs).filter((entry) => last(entry) === 1),
  'on a majority, except the last': (logs) => onMajority(logs).slice(0, -1),
  'in the newest log': (logs) => entriesOf(highest(logs, last)),
  'on a majority and in the longest log': (logs) =>
    onMajority(logs).filter((entry) => copies(highest(logs, length), entry) > 0),
  'on a majority and in the newest log': (logs) =>
    onMajority(logs).filter((entry) => copies(highest(logs, last), entry) > 0),
};

const rulesAbove = <Rule>(
  limit: number,
  rules: Record<string, Rule>,
  score: (rule: Rule) => number,
) =>
  Object.entries(rules)
    .map(([name, rule]) => ({ name, score: score(rule) }))
    .filter((rule) => rule.score > limit);

describe.each(SERVER_COUNTS)(
  'with %i servers, no simple rule does much better than a guess',
  (servers) => {
    function classOf(kind: TaskKind) {
      const assignment = {
        kinds: [kind],
        servers,
        tasksPerKind: 3,
        id: 'si11',
        generator: LATEST_GENERATOR_VERSION,
      } as const;
      return Array.from({ length: 60 }, (_, i) => generateExercise(assignment, `Student ${i}`))
        .flat()
        .map((task) => ({
          logs: task.logs.map((log) => log.join('')),
          key: correctOptions(task)!.toSorted().join(),
        }));
    }
    type Tasks = ReturnType<typeof classOf>;
    const scoreOf = (tasks: Tasks, ticks: (logs: Logs) => readonly string[]) =>
      sum(tasks.map(({ logs, key }) => Number(ticks(logs).toSorted().join() === key))) /
      tasks.length;

    it('at whether logs can occur', () => {
      const tasks = classOf('occur');
      const bestScore = (measure: (logs: Logs) => number) =>
        Math.max(
          ...distinct(tasks.map(({ logs }) => measure(logs))).map((limit) => {
            const score = scoreOf(tasks, (logs) => [measure(logs) >= limit ? 'yes' : 'no']);
            return Math.max(score, 1 - score);
          }),
        );
      // The best of all limits gets a little more than half by luck alone.
      expect(rulesAbove(0.65, OCCUR_RULES, bestScore)).toEqual([]);
    });

    it('at who can be elected', () => {
      const tasks = classOf('elect');
      const score = (rule: (logs: Logs) => Logs) =>
        scoreOf(tasks, (logs) =>
          logs.flatMap((log, i) => (rule(logs).includes(log) ? `S${i + 1}` : [])),
        );
      // The newest log always wins, which leaves 2 or 6 ways to choose the rest of a majority.
      expect(rulesAbove((servers === 3 ? 1 / 2 : 1 / 6) + 0.1, ELECT_RULES, score)).toEqual([]);
    });

    it('at which entries are safe', () => {
      const tasks = classOf('safe');
      const score = (rule: (logs: Logs) => Logs) =>
        scoreOf(tasks, (logs) => rule(logs).map((entry) => `${entry.length}:${last(entry)}`));
      // The safe entries are always those with at least 2 or 3 of 3 copies, or with at least 3, 4 or 5 of 5.
      expect(rulesAbove((servers === 3 ? 1 / 2 : 1 / 3) + 0.1, SAFE_RULES, score)).toEqual([]);
    });
  },
);
