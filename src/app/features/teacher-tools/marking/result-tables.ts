import { greatest, group } from 'd3';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import { listAnswerKeys, type KeyOption } from './answer-keys.js';
import {
  findChallengeMismatches,
  findStudentsWithSameRun,
  type OriginalChallenge,
} from './challenge-notes.js';
import { distinctAttemptsOf, finishTimeOf, studentKeyOf } from './distinct-attempts.js';
import { groupLinkedEditions } from './linked-editions.js';
import { markByKey, withAnswerIdsOf } from './mark-by-key.js';
import type { MarkedResult, MarkingContext } from './mark-result.js';
import { withDistinctNames } from './table-names.js';

/** One attempt, ready to be shown. */
export interface ResultRow extends MarkedResult {
  /** The number of attempts in the table under this student's name. */
  readonly countWithName: number;
  readonly note: string | null;
}

/** The results of one version of an assignment, in all its editions. */
export interface ResultTable {
  readonly key: string;
  /** The table's name on the page. */
  readonly heading: string;
  /** The table's name in the CSV file. */
  readonly title: string;
  readonly versions: readonly string[];
  /** The keys between which the teacher can choose. The list is empty if all editions have the same key. */
  readonly keys: readonly KeyOption[];
  readonly rows: readonly ResultRow[];
}

/** What the teacher has said about answer keys. */
export interface KeySelection {
  /** A blank result of the teacher's open lesson. It gets no row, but its key can be chosen. */
  readonly open?: MarkedResult | undefined;
  readonly chosenIds?: readonly string[] | undefined;
}

const lacksText = ({ lacksCorrectText }: QuestionAndAnswerText): boolean =>
  lacksCorrectText === true;

/** Takes the text of a correct answer from another result with the same key, if an attempt lacks it. */
function withCorrectAnswerTexts(attempt: MarkedResult, all: readonly MarkedResult[]): MarkedResult {
  if (!attempt.answers.some(lacksText)) return attempt;
  const known = all
    .filter(({ answerKey }) => answerKey === attempt.answerKey)
    .flatMap(({ answers }) => answers.filter((one) => !lacksText(one)));
  const withText = (one: QuestionAndAnswerText): QuestionAndAnswerText => {
    const source = lacksText(one) ? known.find(({ key }) => key === one.key) : undefined;
    return source === undefined ? one : { ...one, correctAnswer: source.correctAnswer };
  };
  return { ...attempt, answers: attempt.answers.map(withText) };
}

/** Marks an attempt by the chosen key, or else by its own. If a table has several keys, a note says which it was. */
function markInTable(
  attempt: MarkedResult,
  keys: readonly KeyOption[],
  words: MarkingContext['words'],
): MarkedResult {
  const own = keys.find(({ results }) => results.has(attempt));
  if (own === undefined) return attempt;
  const key = keys.find(({ isChosen }) => isChosen) ?? own;
  const marked = key === own ? withAnswerIdsOf(key, attempt) : markByKey(key, attempt);
  if (keys.length === 1) return marked;
  const added = marked.answers.filter(({ isAdded }) => isAdded).length;
  const notes = [
    words.keys.markedBy(key.number),
    ...(added > 0 ? [words.keys.unanswered(added)] : []),
  ];
  return { ...marked, notes: [...marked.notes, ...notes] };
}

/** Arranges a class's results in tables, sorted by heading. Each attempt has one row, and the rows are sorted by name. */
export function buildResultTables(
  results: readonly MarkedResult[],
  original: OriginalChallenge | null,
  { words, language }: Pick<MarkingContext, 'words' | 'language'>,
  { open, chosenIds = [] }: KeySelection = {},
): readonly ResultTable[] {
  const collator = new Intl.Collator(language, { numeric: true });
  const sameRuns = findStudentsWithSameRun(results);

  function buildTable(linked: readonly MarkedResult[]): ResultTable {
    const members = linked.filter((one) => one !== open);
    const isByTeacher = members.some(({ result }) => result.title !== undefined);
    const keys = isByTeacher
      ? listAnswerKeys(
          members,
          linked.find((one) => one === open),
          chosenIds,
        )
      : [];
    const students = [...group(members, ({ result }) => studentKeyOf(result)).values()].map(
      (copies) =>
        distinctAttemptsOf(copies).map((one) =>
          withCorrectAnswerTexts(markInTable(one, keys, words), members),
        ),
    );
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
      key: linked[0]!.assignmentKey,
      heading,
      title: version === undefined ? title : words.version(title, version),
      versions: [...new Set(versions)].toSorted(),
      keys: keys.length > 1 ? keys : [],
      rows: rows.toSorted((a, b) => collator.compare(a.result.studentName, b.result.studentName)),
    };
  }

  const tables = groupLinkedEditions(open === undefined ? results : [...results, open])
    .filter(([first]) => first !== open)
    .map(buildTable);
  return withDistinctNames(tables, words).toSorted((a, b) =>
    collator.compare(a.heading, b.heading),
  );
}
