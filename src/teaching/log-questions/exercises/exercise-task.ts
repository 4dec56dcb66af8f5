import {
  boundedStringValidator,
  enumValidator,
  integerRangeValidator,
  listValidator,
  objectValidator,
} from '../../../core/history/json-validators.js';
import { throwUnexpectedValue, type Validator } from '../../../core/history/validation.js';
import { answerLogQuestion } from '../solver/answer-log-question.js';
import { LOG_QUESTION_LIMITS, type EntryId, type LogQuestion } from '../log-question.js';
import { distinctEntries, serverName, serversOf, type TermLogs } from '../term-logs.js';

/** Can these logs occur? Who can be elected? Which entries are safe? */
export const TASK_KINDS = ['occur', 'elect', 'safe'] as const;

export type TaskKind = (typeof TASK_KINDS)[number];

/** One question of an exercise. Submitted results contain these fields, so they must not change. */
export interface ExerciseTask {
  readonly kind: TaskKind;
  readonly logs: TermLogs;
  /** The highest currentTerm of any server. */
  readonly term: number;
  /** The student's answer: `yes` or `no`, servers such as `S1`, or entries such as `3:2` (index 3, term 2). */
  readonly ticked: readonly string[];
}

export const questionOfTask = ({ logs, term }: ExerciseTask): LogQuestion => ({
  logs,
  currentTerms: term,
});

export const answerOptionForEntry = ({ index, term }: EntryId): string => `${index}:${term}`;

/** Everything that a student can tick. */
export function taskOptions({ kind, logs }: ExerciseTask): string[] {
  if (kind === 'occur') return ['yes', 'no'];
  return kind === 'elect'
    ? serversOf(logs).map(serverName)
    : distinctEntries(logs).map(answerOptionForEntry);
}

/**
 * Returns the options of the correct answer. Returns null for an election or safety task about impossible logs, which
 * only a forged result contains.
 */
export function correctOptions(task: ExerciseTask): string[] | null {
  const answer = answerLogQuestion(questionOfTask(task));
  if (task.kind === 'occur') return [answer.possible ? 'yes' : 'no'];
  if (!answer.possible) return null;
  return task.kind === 'elect'
    ? answer.elections.filter(({ wins }) => wins).map(({ candidate }) => serverName(candidate))
    : answer.entries.filter(({ safety }) => safety === 'safe').map(answerOptionForEntry);
}

/** True if both lists have the same options in any order. `expected` must have no duplicates. */
export const areSameOptions = (expected: readonly string[], ticked: readonly string[]): boolean =>
  expected.length === ticked.length && expected.every((one) => ticked.includes(one));

/** True if the answer is exactly right. There is no partial credit. */
export function isTaskSolved(task: ExerciseTask): boolean {
  const correct = correctOptions(task);
  return correct !== null && areSameOptions(correct, task.ticked);
}

const { minServers, maxServers, maxEntries, maxTerm } = LOG_QUESTION_LIMITS;
const MAX_TASKS = 30;
const validateTerm = integerRangeValidator(1, maxTerm);

const validateLogs: Validator<TermLogs> = (value, path, ctx) => {
  const logs = listValidator(maxServers, listValidator(maxEntries, validateTerm))(value, path, ctx);
  return logs.length < minServers ? throwUnexpectedValue(path, 'list') : logs;
};

/** Reads tasks from a submitted result or from the browser's storage. */
export const validateTasks: Validator<readonly ExerciseTask[]> = listValidator(
  MAX_TASKS,
  objectValidator<ExerciseTask>({
    kind: enumValidator(TASK_KINDS, 'text'),
    logs: validateLogs,
    term: validateTerm,
    ticked: listValidator(maxServers * maxEntries, boundedStringValidator(5)),
  }),
);
