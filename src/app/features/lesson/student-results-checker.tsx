import { group } from 'd3';
import { Check, Download, X } from 'lucide-react';
import { use, useEffect, useState } from 'react';
import { scoreLessonResult } from '../../../formats/lesson-result.js';
import { logExerciseWords } from '../../../i18n/catalogs/log-exercise.js';
import type { LessonWords } from '../../../i18n/en/lesson-ui.js';
import { formatLogSheetHash } from '../../urls/log-sheet-hash.js';
import { pageBaseUrl } from '../../urls/page-urls.js';
import { useApp, useAppState, useCatalogWords } from '../../ui/app-context.js';
import { textDraftKey } from '../../store/drafts.js';
import { useDraft } from '../../ui/use-draft.js';
import {
  latestSubmissions,
  findTaskMismatches,
  findLessonOfResult,
  describeAnswers,
  findStudentWithSameRun,
  type LatestSubmission,
  type DescribedAnswer,
} from './analyze-student-results.js';
import { answerColumns } from './answer-columns.js';
import { formatCsv, type CsvCell } from './csv.js';
import { describeExerciseAnswers } from './describe-exercise-answers.js';
import { parseResults, type ParsedResults } from './parse-results.js';
import { loadCourseLessons, loadCourseTests } from './syllabus.js';
import { useLessonWords, useLocalizer } from './words.js';
import { downloadFile } from '../share/download-file.js';
import './student-results-checker.css';

/** For teachers: the most frequent wrong answers of a class, and all results as a table. No data leaves the page. */
export function StudentResultsChecker() {
  const words = useLessonWords().check;
  const { raftarium } = useApp();
  const [text = '', setText] = useDraft(textDraftKey('results'));
  const [parsed, setParsed] = useState<ParsedResults>({
    submissions: [],
    damaged: [],
    original: null,
  });
  const { submissions, damaged } = parsed;
  useEffect(() => {
    let isCurrent = true;
    async function update(): Promise<void> {
      const latest = await parseResults(text, raftarium, () => isCurrent);
      if (isCurrent && latest !== null) setParsed(latest);
    }
    void update();
    return () => {
      isCurrent = false;
    };
  }, [text, raftarium]);

  return (
    <div className="check-results stack reading-column">
      <p>{words.intro}</p>
      <textarea
        rows={4}
        value={text}
        aria-label={words.lines}
        placeholder={words.lines}
        onChange={(event) => setText(event.target.value)}
      />
      <div role="status">
        {damaged.map(({ line, at, who }) => (
          <p key={line}>{words.damaged(at, who, line.slice(0, 12))}</p>
        ))}
      </div>
      {text.trim() !== '' && submissions.length + damaged.length === 0 && <p>{words.none}</p>}
      {submissions.length > 0 && <ResultsTable parsed={parsed} />}
    </div>
  );
}

/** A student's latest result, ready to be shown. */
interface ResultRow extends LatestSubmission {
  readonly title: string;
  readonly answers: readonly DescribedAnswer[];
  readonly note: string | null;
}

function useResultRows({ submissions, original }: ParsedResults): readonly ResultRow[] {
  const words = useLessonWords().check;
  const exerciseWords = useCatalogWords(logExerciseWords);
  const localize = useLocalizer();
  // Results in the first format contain no texts, so a custom lesson that is open on the page supplies them.
  const openSubject = useAppState(({ subject }) => subject);
  const subjects = [
    ...use(loadCourseLessons()),
    ...use(loadCourseTests()),
    ...(openSubject === null ? [] : [openSubject]),
  ];
  const mismatches = findTaskMismatches(submissions, original);
  return latestSubmissions(submissions).map((latest) => {
    const { result, solution, line, attempts, earliest, ownership = 'own' } = latest;
    const { about, run, version, restarts, exercise } = result;
    const subject = findLessonOfResult(result, subjects);
    const title =
      exercise === undefined
        ? localize(subject?.title ?? result.title ?? about)
        : exerciseWords.title;
    const copiedFrom = findStudentWithSameRun(latest, submissions);
    const mismatch = mismatches.get(line);
    const firstScore = scoreLessonResult(earliest);
    const notes = [
      restarts !== undefined && words.restarted(restarts),
      run === null && attempts > 1 && words.earliest(firstScore.right, firstScore.questions),
      run !== null && solution?.steps == null && words.notDone,
      copiedFrom !== null && words.copied(copiedFrom),
      mismatch !== undefined && words[mismatch],
      ownership !== 'own' && exerciseWords.check[ownership],
    ].filter((note) => note !== false);
    return {
      ...latest,
      title: version === undefined ? title : words.version(title, version),
      answers:
        exercise === undefined
          ? describeAnswers(result, subject, localize, words)
          : describeExerciseAnswers(result, exerciseWords),
      note: notes.length === 0 ? null : notes.join(', '),
    };
  });
}

function ResultsTable({ parsed }: { readonly parsed: ParsedResults }) {
  const words = useLessonWords().check;
  const rows = useResultRows(parsed);
  // Most classes have no code word.
  const hasCodeWord = rows.some(({ result }) => result.word !== '');
  function save(): void {
    const csv = formatCsv(toSpreadsheetRows(rows, words));
    downloadFile(new Blob([csv], { type: 'text/csv' }), 'raftarium.csv');
  }
  return (
    <>
      <FrequentWrongAnswers rows={rows} />
      <div className="wide">
        <table className="data-table">
          <thead>
            <tr>
              {words.columns.map(
                (column, i) =>
                  (hasCodeWord || i !== 1) && (
                    <th key={column} scope="col">
                      {column}
                    </th>
                  ),
              )}
            </tr>
          </thead>
          <tbody>
            {rows.map((row) => (
              <StudentRow key={row.line} row={row} hasCodeWord={hasCodeWord} />
            ))}
          </tbody>
        </table>
      </div>
      <button type="button" onClick={save}>
        <Download size={16} /> {words.save}
      </button>
    </>
  );
}

/** A student's result, with the answers below it. */
function StudentRow({
  row,
  hasCodeWord,
}: {
  readonly row: ResultRow;
  readonly hasCodeWord: boolean;
}) {
  const words = useLessonWords();
  const language = useAppState((state) => state.preferences.language);
  const { result, solution, title, answers, note, attempts } = row;
  const { who, word, at, run, minutes } = result;
  const { right, questions } = scoreLessonResult(result);
  const steps = solution?.steps ?? null;
  const stepCount = steps === null ? null : words.check.steps(steps);
  const scoreParts = [run === null ? `${right}/${questions}` : stepCount, note];
  const date =
    at !== undefined &&
    new Date(at * 1000).toLocaleString(language, { dateStyle: 'short', timeStyle: 'short' });
  return (
    <>
      <tr>
        <td translate="no">{who}</td>
        {hasCodeWord && <td translate="no">{word}</td>}
        <td>{title}</td>
        <td>
          {date} {attempts > 1 && <small>{words.check.attempts(attempts)}</small>}
        </td>
        <td>{scoreParts.filter((one) => one !== null).join(', ')}</td>
        <td>{run === null && minutes}</td>
      </tr>
      {answers.length > 0 && (
        <tr>
          <td colSpan={words.check.columns.length}>
            <AnswerList who={who} answers={answers} />
          </td>
        </tr>
      )}
    </>
  );
}

/** Each question with the chosen answer, its mark and the correct answer. */
function AnswerList({
  who,
  answers,
}: {
  readonly who: string;
  readonly answers: readonly DescribedAnswer[];
}) {
  const words = useLessonWords();
  const { openLogs } = useCatalogWords(logExerciseWords).check;
  return (
    <details>
      <summary>{words.check.answers(who)}</summary>
      <ol>
        {answers.map(({ key, question, answer, correctAnswer, isRight, logs }) => (
          <li key={key}>
            {question} <b>{answer ?? words.unknown}</b>{' '}
            {isRight === true && <Check size={14} role="img" aria-label={words.isRight} />}
            {isRight === false && <X size={14} role="img" aria-label={words.check.wrong} />}
            {correctAnswer !== null && (
              <p className="note">
                {words.check.correctAnswer(correctAnswer)}{' '}
                {logs && (
                  <a
                    href={`${pageBaseUrl()}${formatLogSheetHash({ question: logs, hidden: [] })}`}
                    target="_blank"
                    rel="noreferrer"
                  >
                    {openLogs}
                  </a>
                )}
              </p>
            )}
          </li>
        ))}
      </ol>
    </details>
  );
}

/** The table for a spreadsheet: a row for each student and lesson, and columns for each question. */
function toSpreadsheetRows(
  rows: readonly ResultRow[],
  words: LessonWords['check'],
): readonly (readonly CsvCell[])[] {
  const columns = answerColumns(rows, words);
  const lines = rows.map(
    ({ result, solution, title, answers, note, attempts }): readonly CsvCell[] => {
      const { who, word, minutes, run, at, restarts = 0 } = result;
      const { right, questions: count } = scoreLessonResult(result);
      const scoreCells =
        run === null ? [right, count, null] : [null, null, solution?.steps ?? null];
      const date = at === undefined ? null : new Date(at * 1000);
      const cells = columns.map(({ cellOf }) => cellOf(answers));
      const tries = [attempts, run === null ? restarts : null];
      return [who, word, title, ...scoreCells, minutes, note, date, ...tries, ...cells];
    },
  );
  return [[...words.saved, ...columns.map(({ heading }) => heading)], ...lines];
}

/** The wrong first answers, the most frequent first. */
function FrequentWrongAnswers({ rows }: { readonly rows: readonly ResultRow[] }) {
  const words = useLessonWords().check;
  const wrong = rows.flatMap(({ answers }) =>
    answers.flatMap(({ question, answer, isRight, topics }) =>
      isRight !== false || answer === null ? [] : (topics ?? [`${question} ${answer}`]),
    ),
  );
  const frequent = [...group(wrong, (text) => text)]
    .toSorted(([, a], [, b]) => b.length - a.length)
    .slice(0, 10);
  if (frequent.length === 0) return null;
  return (
    <>
      <h2 className="section-title">{words.wrongAnswers}</h2>
      <ul>
        {frequent.map(([text, { length }]) => (
          <li key={text}>
            <b>{length} ×</b> {text}
          </li>
        ))}
      </ul>
    </>
  );
}
