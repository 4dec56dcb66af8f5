import { greatest, group } from 'd3';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import {
  findChallengeMismatches,
  findStudentsWithSameRun,
  type OriginalChallenge,
} from './challenge-notes.js';
import { distinctAttemptsOf, finishTimeOf, studentKeyOf } from './distinct-attempts.js';
import type { MarkedResult, MarkingContext } from './mark-result.js';
import { withDistinctNames } from './table-names.js';

/** One attempt, ready to be shown. */
export interface ResultRow extends MarkedResult {
  /** The number of attempts in the table under this student's name. */
  readonly countWithName: number;
  readonly note: string | null;
}

/** The results of one assignment in which the same questions count and the same answers are right. */
export interface ResultTable {
  readonly key: string;
  /** The table's name on the page. */
  readonly heading: string;
  /** The table's name in the CSV file. */
  readonly title: string;
  readonly versions: readonly string[];
  readonly rows: readonly ResultRow[];
}

/**
 * Groups results by assignment and version. The version does not count between results with lasting ids, nor for any
 * other result that has the version of one of them.
 */
function groupByAssignment(
  results: readonly MarkedResult[],
): ReadonlyMap<string, readonly MarkedResult[]> {
  const withLastingIds = new Set(
    results.filter(({ result }) => result.hasLastingIds).map(({ assignmentKey }) => assignmentKey),
  );
  return group(results, ({ answerKey, assignmentKey }) =>
    withLastingIds.has(assignmentKey) ? answerKey : assignmentKey,
  );
}

const lacksText = ({ lacksCorrectText }: QuestionAndAnswerText): boolean =>
  lacksCorrectText === true;

/** Takes the text of a correct answer from another result in the table, if a result lacks it. */
function withCorrectAnswerTexts(results: readonly MarkedResult[]): readonly MarkedResult[] {
  if (!results.some(({ answers }) => answers.some(lacksText))) return results;
  const known = results.flatMap(({ answers }) => answers.filter((one) => !lacksText(one)));
  const texts = new Map(known.map(({ key, correctAnswer }) => [key, correctAnswer]));
  const withText = (one: QuestionAndAnswerText): QuestionAndAnswerText =>
    lacksText(one) ? { ...one, correctAnswer: texts.get(one.key) ?? one.correctAnswer } : one;
  return results.map((one) =>
    one.answers.some(lacksText) ? { ...one, answers: one.answers.map(withText) } : one,
  );
}

/** Arranges a class's results in tables, sorted by heading. Each attempt has one row, and the rows are sorted by name. */
export function buildResultTables(
  results: readonly MarkedResult[],
  original: OriginalChallenge | null,
  { words, language }: Pick<MarkingContext, 'words' | 'language'>,
): readonly ResultTable[] {
  const collator = new Intl.Collator(language, { numeric: true });
  const sameRuns = findStudentsWithSameRun(results);

  function buildTable(key: string, members: readonly MarkedResult[]): ResultTable {
    const byStudent = group(withCorrectAnswerTexts(members), ({ result }) => studentKeyOf(result));
    const students = [...byStudent.values()].map(distinctAttemptsOf);
    const mismatches = findChallengeMismatches(students.flat(), original);
    const rows = students.flatMap((attempts) =>
      attempts.map((one, i): ResultRow => {
        const copiedFrom = sameRuns.get(one.line);
        const mismatch = mismatches.get(one.line);
        const notes = [
          ...one.notes,
          ...(attempts.length > 1 ? [words.sameName(i + 1, attempts.length)] : []),
          ...(copiedFrom === undefined ? [] : [words.copied(copiedFrom)]),
          ...(mismatch === undefined ? [] : [words[mismatch]]),
        ];
        return { ...one, countWithName: attempts.length, note: notes.join(', ') || null };
      }),
    );
    // A title can be corrected too, so the latest result names the table.
    const { heading = '', title = '', result } = greatest(members, finishTimeOf) ?? {};
    const hasLastingIds = members.some((one) => one.result.hasLastingIds);
    const versions = hasLastingIds ? [] : members.flatMap(({ versionLabel }) => versionLabel ?? []);
    // An exercise's heading has a short code, and its title in the file has the whole one.
    const hasVersion = versions.length > 0 || result?.exercise !== undefined;
    const version = hasVersion ? (result?.sameAsVersion ?? result?.version) : undefined;
    return {
      key,
      heading,
      title: version === undefined ? title : words.version(title, version),
      versions: [...new Set(versions)].toSorted(),
      rows: rows.toSorted((a, b) => collator.compare(a.result.studentName, b.result.studentName)),
    };
  }

  const tables = [...groupByAssignment(results)].map(([key, members]) => buildTable(key, members));
  return withDistinctNames(tables, words).toSorted((a, b) =>
    collator.compare(a.heading, b.heading),
  );
}
