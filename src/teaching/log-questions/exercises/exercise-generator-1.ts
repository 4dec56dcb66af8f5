/* Generator version 1. Existing links that use it must keep giving each student the same logs. */
import { answerLogQuestion } from '../solver/answer-log-question.js';
import { formatAssignment, type Assignment } from './exercise-assignment.js';
import {
  createSeededIntegerGenerator,
  generateLogsUntilAccepted,
  type RandomIntegerGenerator,
} from './exercise-draws.js';
import {
  laterLogLacksMajorityEntry,
  countCopies,
  electableLogs,
  entriesInEveryElectableLog,
  entriesOnMajority,
} from './exercise-rules-of-thumb.js';
import type { TaskKind } from './exercise-task.js';
import { hasEntry, highestTermOf, lastTermOf, type TermLogs } from '../term-logs.js';

/** For each kind of task, predicates that match logs on which a rule of thumb gives the wrong answer. */
const TRAPS: Record<TaskKind, readonly ((logs: TermLogs) => boolean)[]> = {
  occur: [laterLogLacksMajorityEntry],
  elect: [
    (logs) => electableLogs(logs).every((own) => logs.some((other) => other.length > own.length)),
    (logs) => electableLogs(logs).some((log) => lastTermOf(log) < highestTermOf(logs)),
  ],
  safe: [
    (logs) =>
      entriesOnMajority(logs).some((entry) =>
        electableLogs(logs).some((log) => !hasEntry(log, entry)),
      ),
    (logs) =>
      entriesInEveryElectableLog(logs).some((entry) => countCopies(logs, entry) < logs.length),
  ],
};

/** Generates the logs for one task. `position` is the task's index among those of its kind. */
export function generateTaskLogsV1(
  roll: RandomIntegerGenerator,
  assignment: Assignment,
  kind: TaskKind,
  position: number,
): TermLogs {
  // Seed from the assignment alone, so that all students get the same kinds of misleading logs.
  const firstTrap = createSeededIntegerGenerator(formatAssignment(assignment))(2);
  return kind === 'occur' && roll(2) === 0
    ? drawImpossibleLogs(roll, assignment.servers)
    : drawMisleadingLogs(roll, assignment.servers, kind, firstTrap + position);
}

function drawMisleadingLogs(
  roll: RandomIntegerGenerator,
  servers: number,
  kind: TaskKind,
  turn: number,
): TermLogs {
  const isTrap = TRAPS[kind][turn % TRAPS[kind].length];
  return generateLogsUntilAccepted(roll, servers, null, (logs) => {
    if (isTrap?.(logs) !== true) return false;
    const answer = answerLogQuestion({ logs, currentTerms: highestTermOf(logs) });
    if (!answer.possible) return false;
    // Some entries must be safe and others not, and partial sends must make no difference.
    const safe = answer.entries.filter(({ safety }) => safety === 'safe').length;
    return (
      safe > 0 && safe < answer.entries.length && safe === entriesInEveryElectableLog(logs).length
    );
  });
}

function drawImpossibleLogs(roll: RandomIntegerGenerator, servers: number): TermLogs {
  const flaw = roll(2) === 0 ? 'no-majority' : 'two-starts';
  return generateLogsUntilAccepted(roll, servers, flaw, (logs) => {
    const answer = answerLogQuestion({ logs, currentTerms: highestTermOf(logs) });
    return !answer.possible && answer.isCertain && answer.reason.kind === flaw;
  });
}
