import { group } from 'd3';
import type { LessonResult } from '../../../../formats/lesson-result.js';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import type { CheckedSubmission } from './analyze-student-results.js';

const nameOf = ({ result }: CheckedSubmission): string => normalizeName(result.studentName);

/** Maps each line of a challenge to the name of another student who submitted the same run, if there is one. */
export function findStudentsWithSameRun(
  submissions: readonly CheckedSubmission[],
): ReadonlyMap<string, string> {
  const byRun = group(
    submissions.filter(({ result }) => result.run !== null),
    ({ result, solution }) => JSON.stringify([result.about, solution?.moves ?? result.run]),
  );
  return new Map(
    [...byRun.values()].flatMap((all) => {
      const students = [...group(all, nameOf)];
      return all.flatMap((one) => {
        const [other] = students.find(([name]) => name !== nameOf(one))?.[1] ?? [];
        return other === undefined ? [] : [[one.line, other.result.studentName] as const];
      });
    }),
  );
}

/** The challenge from a file that the teacher has open. */
export interface OriginalChallenge extends Pick<LessonResult, 'about' | 'version'> {
  readonly task: string;
}

/**
 * A warning that a submitted run has the wrong starting point or goals. `notYours` means that they differ from the
 * challenge that the teacher has open. Without that challenge, `otherTask` means that they differ from the other
 * students' runs.
 */
export type ChallengeMismatch = 'notYours' | 'otherTask';

const challengeKey = ({ about, version }: Pick<LessonResult, 'about' | 'version'>) =>
  JSON.stringify([about, version]);

/**
 * Finds the submitted results whose task (the starting point and goals) differs from the original challenge. Without
 * the original, the most common task counts as correct. If two tasks are equally common, all results for that challenge
 * are flagged.
 */
export function findChallengeMismatches(
  submissions: readonly CheckedSubmission[],
  original: OriginalChallenge | null,
): ReadonlyMap<string, ChallengeMismatch> {
  const withTask = submissions.filter(({ solution }) => solution?.task != null);
  return new Map(
    [...group(withTask, ({ result }) => challengeKey(result))].flatMap(([key, lines]) => {
      const tasks = group(lines, ({ solution }) => solution?.task ?? '');
      const [mostCommon, runnerUp] = [...tasks].toSorted(([, a], [, b]) => b.length - a.length);
      const hasOriginal = original !== null && challengeKey(original) === key;
      const isTie = mostCommon?.[1].length === runnerUp?.[1].length;
      const commonTask = isTie ? null : mostCommon?.[0];
      const expectedTask = hasOriginal ? original.task : commonTask;
      return lines
        .filter(({ solution }) => solution?.task !== expectedTask)
        .map(({ line }) => [line, hasOriginal ? 'notYours' : 'otherTask'] as const);
    }),
  );
}
