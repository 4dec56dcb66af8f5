import { Check, X } from 'lucide-react';
import { useState } from 'react';
import { scoreLessonResult, type LessonResult } from '../../../../formats/lesson-result.js';
import { logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import { versionLabelOf } from '../../../../teaching/scenarios/earlier-versions.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { formatLogSheetHash } from '../../../urls/log-sheet-hash.js';
import { pageBaseUrl } from '../../../urls/page-urls.js';
import { stableLessonName } from '../../../../formats/migrations/records/old-lesson-titles.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import { averageByTotal, countWrongAnswers } from './class-summary.js';
import { SaveCsvButton } from './save-csv-button.js';
import type { ResultRow } from './use-result-rows.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

const MAX_WRONG_ANSWERS = 5;

function shownVersionOf({ about, version, exercise, run }: LessonResult): string | undefined {
  // The heading of an exercise already identifies its version.
  if (exercise !== undefined) return undefined;
  return run === null ? versionLabelOf(stableLessonName(about), version) : version;
}

/** One assignment: how many results were handed in, the common wrong answers, and a row for each result. */
export function AssignmentResults({
  heading,
  rows,
}: {
  readonly heading: string;
  readonly rows: readonly ResultRow[];
}): Markup {
  const words = useLessonWords().check;
  const averages = averageByTotal(rows.map(({ result }) => result));
  const hasSeveralTotals = averages.length > 1;
  const wrongAnswers = countWrongAnswers(rows.flatMap(({ answers }) => answers));
  const versions = [
    ...new Set(rows.flatMap(({ result }) => shownVersionOf(result) ?? [])),
  ].toSorted();
  const facts = [
    words.handedIn(rows.length),
    ...averages.map(({ average, questions, count }) =>
      words.average(average.toFixed(1), questions, hasSeveralTotals ? count : null),
    ),
    ...versions.map(words.versionName),
  ];
  // Show the column for code words only if a result has one. Only earlier releases asked students for a code word.
  const hasCodeWord = rows.some(({ result }) => result.word !== '');
  return (
    <section className="stack">
      <h2 className="section-title">{heading}</h2>
      <div className="row">
        <p>{facts.join(' · ')}</p>
        <SaveCsvButton rows={rows} label={words.save} name={heading} />
      </div>
      {hasSeveralTotals && <p className="note">{words.differentTotals}</p>}
      {rows.some(({ countWithName }) => countWithName > 1) && (
        <p className="note">{words.sameNameAdvice}</p>
      )}
      {wrongAnswers.length > 0 && (
        <div>
          <h3>{words.wrongAnswers}</h3>
          <ul>
            {wrongAnswers.slice(0, MAX_WRONG_ANSWERS).map(([text, count]) => (
              <li key={text}>
                <b>{count} ×</b> {text}
              </li>
            ))}
          </ul>
        </div>
      )}
      <div className="wide">
        <table className="data-table" aria-label={heading}>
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
    </section>
  );
}

/** Formats a time with the month's name, in the browser's regional form of the page's language. */
function formatSubmissionTime(seconds: number, language: string): string {
  const browserLocale = new Intl.DateTimeFormat().resolvedOptions().locale;
  const locale = browserLocale.startsWith(language) ? browserLocale : language;
  return new Date(seconds * 1000).toLocaleString(locale, {
    dateStyle: 'medium',
    timeStyle: 'short',
  });
}

function StudentRow({
  row,
  hasCodeWord,
}: {
  readonly row: ResultRow;
  readonly hasCodeWord: boolean;
}): Markup {
  const words = useLessonWords().check;
  const language = useAppState((state) => state.preferences.language);
  const { result, solution, answers, note } = row;
  const { studentName, word, at, run, minutes, participation } = result;
  const { right, questions } = scoreLessonResult(result);
  const steps = solution?.steps ?? null;
  const stepCount = steps === null ? null : words.steps(steps);
  const scoreParts = [run === null ? `${right}/${questions}` : stepCount, note];
  return (
    <tr>
      <td>
        {answers.length > 0 ? (
          <AnswerList studentName={studentName} answers={answers} />
        ) : (
          <span translate="no">{studentName}</span>
        )}
      </td>
      {hasCodeWord && <td translate="no">{word}</td>}
      <td>{scoreParts.filter((one) => one !== null).join(', ')}</td>
      <td>{at !== undefined && formatSubmissionTime(at, language)}</td>
      <td>{run === null && minutes}</td>
      <td>{participation && words.answered(participation.answered, participation.questions)}</td>
    </tr>
  );
}

/**
 * Shows a student's name, which expands to list each question with the chosen answer, its score and the correct answer.
 */
function AnswerList({
  studentName,
  answers,
}: {
  readonly studentName: string;
  readonly answers: readonly QuestionAndAnswerText[];
}) {
  const words = useLessonWords();
  const { openLogs } = useLocalizedCatalog(logExerciseWords).check;
  // Render the answers only on request. For a large class, they would be hundreds of thousands of elements.
  const [isOpen, setIsOpen] = useState(false);
  return (
    <details onToggle={(event) => setIsOpen(event.currentTarget.open)}>
      <summary translate="no" aria-label={words.check.answers(studentName)}>
        {studentName}
      </summary>
      <ol>
        {(isOpen ? answers : []).map(({ key, question, answer, correctAnswer, isRight, logs }) => (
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
