import {
  answerOptionForEntry,
  areSameOptions,
  isTaskSolved,
  type ExerciseTask,
  type TaskKind,
} from './exercise-task.js';
import type { EntryId, TermLog } from '../log-question.js';
import {
  distinctEntries,
  electableServers,
  hasEntry,
  isPrefixOfAnotherLog,
  isPrefixOf,
  lastTermOf,
  logOf,
  majorityOf,
  serverName,
  type TermLogs,
} from '../term-logs.js';

export const electableLogs = (logs: TermLogs): TermLogs =>
  electableServers(logs).map((server) => logOf(logs, server));

export const countCopies = (logs: TermLogs, entry: EntryId): number =>
  logs.filter((log) => hasEntry(log, entry)).length;

export const entriesOnMajority = (logs: TermLogs): EntryId[] =>
  distinctEntries(logs).filter((entry) => countCopies(logs, entry) >= majorityOf(logs));

/** The safe entries if leaders always send their whole log. Partial sends can endanger some of them. */
export function entriesInEveryElectableLog(logs: TermLogs): EntryId[] {
  const electable = electableLogs(logs);
  return distinctEntries(logs).filter((entry) => electable.every((log) => hasEntry(log, entry)));
}

/** True if an entry on a majority is missing from a log that ends in a later term. */
export const laterLogLacksMajorityEntry = (logs: TermLogs): boolean =>
  entriesOnMajority(logs).some((entry) =>
    logs.some((log) => lastTermOf(log) > entry.term && !hasEntry(log, entry)),
  );

const obeysLogMatching = (logs: TermLogs): boolean =>
  logs.every((a) =>
    logs.every((b) => a.every((term, i) => term !== b[i] || isPrefixOf(a.slice(0, i), b))),
  );

const serversWith = (logs: TermLogs, isChosen: (log: TermLog) => boolean): string[] =>
  logs.flatMap((log, server) => (isChosen(log) ? [serverName(server)] : []));

const serversWithHighest = (logs: TermLogs, measure: (log: TermLog) => number): string[] =>
  serversWith(logs, (log) => logs.every((other) => measure(other) <= measure(log)));

const winnersIf = (logs: TermLogs, grants: (voter: TermLog, candidate: TermLog) => boolean) =>
  serversWith(logs, (log) => logs.filter((voter) => grants(voter, log)).length >= majorityOf(logs));

/** A belief that is tempting but wrong. */
interface RuleOfThumb {
  readonly kind: TaskKind;
  /** Returns the options that a student with this belief would tick; empty if it does not apply to these logs. */
  readonly ticks: (logs: TermLogs) => readonly string[];
}

const RULES_OF_THUMB = {
  'log-matching-suffices': {
    kind: 'occur',
    ticks: (logs) => (obeysLogMatching(logs) ? ['yes'] : []),
  },
  'majority-binds-leaders': {
    kind: 'occur',
    ticks: (logs) => (laterLogLacksMajorityEntry(logs) ? ['no'] : []),
  },
  'longest-wins': { kind: 'elect', ticks: (logs) => serversWithHighest(logs, (log) => log.length) },
  'only-latest-term-wins': { kind: 'elect', ticks: (logs) => serversWithHighest(logs, lastTermOf) },
  'longest-or-latest-wins': {
    kind: 'elect',
    ticks: (logs) => [
      ...new Set([
        ...serversWithHighest(logs, (log) => log.length),
        ...serversWithHighest(logs, lastTermOf),
      ]),
    ],
  },
  'votes-by-length': {
    kind: 'elect',
    ticks: (logs) => winnersIf(logs, (voter, candidate) => candidate.length >= voter.length),
  },
  'votes-by-term': {
    kind: 'elect',
    ticks: (logs) =>
      winnersIf(logs, (voter, candidate) => lastTermOf(candidate) >= lastTermOf(voter)),
  },
  'votes-by-entries': { kind: 'elect', ticks: (logs) => winnersIf(logs, isPrefixOf) },
  'majority-entries-win': {
    kind: 'elect',
    ticks: (logs) =>
      serversWith(logs, (log) => entriesOnMajority(logs).every((entry) => hasEntry(log, entry))),
  },
  'only-prefix-loses': {
    kind: 'elect',
    ticks: (logs) => serversWith(logs, (log) => !isPrefixOfAnotherLog(logs, log)),
  },
  'majority-is-safe': {
    kind: 'safe',
    ticks: (logs) => entriesOnMajority(logs).map(answerOptionForEntry),
  },
  'safe-needs-all': {
    kind: 'safe',
    ticks: (logs) =>
      distinctEntries(logs)
        .filter((entry) => countCopies(logs, entry) === logs.length)
        .map(answerOptionForEntry),
  },
} satisfies Record<string, RuleOfThumb>;

export type RuleOfThumbName = keyof typeof RULES_OF_THUMB;

/**
 * Returns the answer that each rule of thumb gives. Generator 2 filters logs by the election rules, so adding such a
 * rule requires a new generator version.
 */
export const answersByRulesOfThumb = (
  kind: TaskKind,
  logs: TermLogs,
): { readonly name: RuleOfThumbName; readonly ticks: readonly string[] }[] =>
  (Object.keys(RULES_OF_THUMB) as RuleOfThumbName[])
    .filter((name) => RULES_OF_THUMB[name].kind === kind)
    .map((name) => ({ name, ticks: RULES_OF_THUMB[name].ticks(logs) }));

/**
 * Returns the rules of thumb that would give exactly the student's wrong answer. The list is empty for a correct or
 * blank answer.
 */
export function rulesBehindWrongAnswer(task: ExerciseTask): RuleOfThumbName[] {
  if (task.ticked.length === 0 || isTaskSolved(task)) return [];
  return answersByRulesOfThumb(task.kind, task.logs)
    .filter(({ ticks }) => areSameOptions(ticks, task.ticked))
    .map(({ name }) => name);
}
