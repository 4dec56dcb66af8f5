import { group } from 'd3';
import { checkLogsMatchStudent, withExerciseScores } from '../../../../formats/exercise-result.js';
import {
  locateResultLines,
  readResultLine,
  type LocatedLine,
  type ResultLineContent,
} from '../../../../formats/find-result-lines.js';
import { replayChallengeSolution } from '../../../../formats/challenge-solution.js';
import { encodeRunLink } from '../../../../formats/run-link.js';
import { textInFirstLanguage } from '../../../../teaching/scenarios/localized-text.js';
import { toRunDocument } from '../../../store/runs/run-document.js';
import type { Raftarium } from '../../../store/store.js';
import { startTimeSlice, yieldToBrowser } from '../../../store/util/time-slicing.js';
import type { CheckedSubmission } from './analyze-student-results.js';
import type { OriginalChallenge } from './challenge-notes.js';

/** A line that could not be parsed. */
export interface DamagedLine extends LocatedLine, Omit<ResultLineContent, 'result'> {
  /** The same submission elsewhere in the text, if it is intact there. */
  readonly intactCopy?: { readonly at: number; readonly studentName: string };
}

/** The result lines found in the teacher's pasted text. */
export interface ParsedResults {
  readonly hasText: boolean;
  /** The same list as before an edit, if the edit changed no result. */
  readonly submissions: readonly CheckedSubmission[];
  readonly damaged: readonly DamagedLine[];
  readonly original: OriginalChallenge | null;
}

export const NO_RESULTS: ParsedResults = {
  hasText: false,
  submissions: [],
  damaged: [],
  original: null,
};

type CheckedLine = CheckedSubmission | (ResultLineContent & { readonly result: null });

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

/** Parses a line. An exercise is graded again from its logs and a challenge is replayed, so no claimed score is trusted. */
async function checkLine(line: string): Promise<CheckedLine> {
  const { result, ...sender } = readResultLine(line);
  if (result === null) return { result, ...sender };
  if (result.exercise === undefined)
    return { line, result, solution: await replayChallengeSolution(result) };
  const ownership = checkLogsMatchStudent(result);
  return { line, result: withExerciseScores(result), solution: null, ownership };
}

const checksumOf = (line: string): string => line.slice(line.lastIndexOf('.'));

/**
 * Looks for an intact copy of each damaged line. The two match if they end with the same checksum, or if the damaged line
 * is a prefix of the intact line. A prefix must include the student's name, because all results for a lesson begin alike.
 */
function withIntactCopies(
  damaged: readonly DamagedLine[],
  intact: readonly (LocatedLine & { readonly studentName: string })[],
): readonly DamagedLine[] {
  if (damaged.length === 0) return damaged;
  const byChecksum = new Map(intact.map((one) => [checksumOf(one.line), one]));
  const byName = group(intact, ({ studentName }): string | null => studentName);
  return damaged.map((one) => {
    const intactCopy =
      byChecksum.get(checksumOf(one.line)) ??
      byName.get(one.studentName)?.find(({ line }) => line.startsWith(one.line));
    return intactCopy === undefined ? one : { ...one, intactCopy };
  });
}

/** Reads the text in the teacher's box as it is edited. Each line is parsed and checked only once. */
export class ResultReader {
  readonly #raftarium: Raftarium;
  readonly #checked = new Map<string, CheckedLine>();
  #latest: ParsedResults = NO_RESULTS;

  constructor(raftarium: Raftarium) {
    this.#raftarium = raftarium;
  }

  /**
   * Checks the lines that are new in the text. This can be slow, so it runs in time slices, and calls `shouldContinue`
   * after each. Returns null if that returns false.
   */
  async read(text: string, shouldContinue: () => boolean): Promise<ParsedResults | null> {
    const submissions: CheckedSubmission[] = [];
    const intact: (LocatedLine & { readonly studentName: string })[] = [];
    const damaged: DamagedLine[] = [];
    const lines = locateResultLines(text);
    let isOutOfTime = startTimeSlice(1);
    for (const located of lines) {
      let checked = this.#checked.get(located.line);
      if (checked === undefined) {
        if (isOutOfTime()) {
          if (!shouldContinue()) return null;
          await yieldToBrowser();
          isOutOfTime = startTimeSlice(1);
        }
        checked = await checkLine(located.line);
        this.#checked.set(located.line, checked);
      }
      if (checked.result === null) damaged.push({ ...located, ...checked });
      else {
        submissions.push(checked);
        intact.push({ ...located, studentName: checked.result.studentName });
      }
    }
    const before = this.#latest;
    const isSame =
      submissions.length === before.submissions.length &&
      submissions.every((one, i) => one === before.submissions[i]);
    const results = isSame
      ? before
      : { submissions, original: await readOpenChallenge(this.#raftarium) };
    this.#latest = {
      ...results,
      hasText: text.trim() !== '',
      damaged: withIntactCopies(damaged, intact),
    };
    return this.#latest;
  }
}
