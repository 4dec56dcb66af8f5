import { checkLogsMatchStudent, withExerciseScores } from '../../../../formats/exercise-result.js';
import {
  findResultLines,
  type SubmittedResultLine,
} from '../../../../formats/find-result-lines.js';
import { replayChallengeSolution } from '../../../../formats/challenge-solution.js';
import { encodeRunLink } from '../../../../formats/run-link.js';
import { textInFirstLanguage } from '../../../../teaching/scenarios/localized-text.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import type { CheckedSubmission, OriginalChallenge } from './analyze-student-results.js';

/** The result lines found in the teacher's pasted text. */
export interface ParsedResults {
  readonly text: string;
  readonly submissions: readonly CheckedSubmission[];
  readonly damaged: readonly SubmittedResultLine[];
  readonly original: OriginalChallenge | null;
}

/**
 * Processes the challenge that the teacher has open like a student's submission, so that the real submissions can be
 * compared with it.
 */
async function readOpenChallenge(raftarium: Raftarium): Promise<OriginalChallenge | null> {
  const { challenge, title, version } = raftarium.store.getState().runDescription ?? {};
  if (challenge === undefined) return null;
  const about = textInFirstLanguage(title ?? '');
  const run = await encodeRunLink(toRunDocument(raftarium));
  const task = (await replayChallengeSolution({ about, run }))?.task;
  return task == null ? null : { about, task, ...(version !== undefined && { version }) };
}

/**
 * Parses and checks the results that a teacher has pasted. The work is slow, so it runs in time slices. Returns null if
 * `isCurrent` turns false meanwhile.
 */
export async function parseResults(
  text: string,
  raftarium: Raftarium,
  isCurrent: () => boolean,
): Promise<ParsedResults | null> {
  const lines = findResultLines(text);
  const readable = await runInTimeSlices(scoreExercises(lines), isCurrent, 1);
  if (readable === null) return null;
  const submissions = await Promise.all(
    readable.map(async (line) => ({
      ...line,
      solution: await replayChallengeSolution(line.result),
    })),
  );
  const damaged = lines.filter(({ result }) => result === null);
  return {
    text,
    submissions,
    damaged,
    original: submissions.length === 0 ? null : await readOpenChallenge(raftarium),
  };
}

/**
 * Returns the lines that could be parsed. Exercises are graded again from their logs, instead of trusting the submitted
 * scores.
 */
function* scoreExercises(lines: readonly SubmittedResultLine[]) {
  const readable: Omit<CheckedSubmission, 'solution'>[] = [];
  for (const { result, ...line } of lines) {
    if (result === null) continue;
    readable.push(
      result.exercise === undefined
        ? { ...line, result }
        : { ...line, result: withExerciseScores(result), ownership: checkLogsMatchStudent(result) },
    );
    yield;
  }
  return readable;
}
