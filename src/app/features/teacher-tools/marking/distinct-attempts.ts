import { group, least } from 'd3';
import type { LessonResult } from '../../../../formats/lesson-result.js';
import { normalizeName } from '../../../../teaching/log-questions/exercises/exercise-assignment.js';
import type { CheckedSubmission } from './analyze-student-results.js';

/** Identifies a student as far as a result can. */
export const studentKeyOf = ({ studentName, codeWord = '' }: LessonResult): string =>
  JSON.stringify([normalizeName(studentName), normalizeName(codeWord)]);

/** Describes what a student did, without any time. */
function workOf({ result, solution }: CheckedSubmission, written = result.written ?? []): string {
  const { choices, restarts, exercise, run } = result;
  return JSON.stringify([
    choices.toSorted((a, b) => a.id - b.id).map(({ chosen }) => chosen),
    written.map(({ text }) => text),
    restarts,
    exercise?.tasks,
    solution?.attempt ?? run,
  ]);
}

export const finishTimeOf = ({ result }: CheckedSubmission): number => result.finishedAt ?? 0;

/** A copy from an older edition's link can be made later, but then has less of the attempt's work. */
const byTimeOfWork = (a: CheckedSubmission, b: CheckedSubmission): number =>
  finishTimeOf(a) - finishTimeOf(b) || (a.result.copiedAt ?? 0) - (b.result.copiedAt ?? 0);

/**
 * Keeps one submission for each attempt under one name, ordered by time.
 *
 * Of the copies that name their attempt, the latest counts, because it has the student's corrections. The others, such
 * as a challenge's, are the same attempt if they contain the same work. Their earliest is closest to the attempt's end.
 */
export function distinctAttemptsOf<Submission extends CheckedSubmission>(
  submissions: readonly Submission[],
): readonly Submission[] {
  if (submissions.length === 1) return submissions;
  const named = submissions.filter(({ result }) => result.attempt !== undefined);
  const unnamed = submissions.filter(({ result }) => result.attempt === undefined);
  // A copy that does not name its attempt may also lack the written answers.
  const namedWork = new Set(named.flatMap((one) => [workOf(one), workOf(one, [])]));
  const latest = [...group(named, ({ result }) => `${result.attempt} ${result.restarts}`)].flatMap(
    ([, copies]) => copies.toSorted(byTimeOfWork).at(-1) ?? [],
  );
  const earliest = [...group(unnamed, (one) => workOf(one))].flatMap(([work, copies]) =>
    namedWork.has(work)
      ? []
      : (least(copies, (one: Submission) => one.result.finishedAt ?? one.result.minutes ?? 0) ??
        []),
  );
  return [...earliest, ...latest].toSorted((a, b) => finishTimeOf(a) - finishTimeOf(b));
}
