import { Check, X } from 'lucide-react';
import { memo, useMemo, useState, type ReactNode } from 'react';
import { scoreLessonResult } from '../../../../formats/lesson-result.js';
import { logExerciseWords } from '../../../../i18n/catalogs/log-exercise.js';
import { useAppState, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { formatLogSheetHash } from '../../../urls/log-sheet-hash.js';
import { pageBaseUrl } from '../../../urls/page-urls.js';
import type { QuestionAndAnswerText } from './analyze-student-results.js';
import { AnswerKeyChoice } from './answer-key-choice.js';
import { averageMarkOf, countWrongAnswers } from './class-summary.js';
import type { ResultRow, ResultTable } from './result-tables.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

const MAX_WRONG_ANSWERS = 5;

/** One assignment: how many results were handed in, the common wrong answers, and a row for each result. */
export function AssignmentResults({
  table,
  children,
}: {
  readonly table: ResultTable;
  /** The button that saves the table. */
  readonly children?: ReactNode;
}): Markup {
  const { heading, versions, keys, rows } = table;
  const words = useLessonWords().check;
  const mark = useMemo(() => averageMarkOf(rows.map(({ result }) => result)), [rows]);
  const facts = [
    words.handedIn(rows.length),
    ...(mark === null ? [] : [words.average(mark.average.toFixed(1), mark.questions)]),
    ...versions.map(words.versionName),
    ...keys.filter(({ isChosen }) => isChosen).map(({ number }) => words.keys.markedBy(number)),
  ];
  return (
    <section className="stack">
      <h2 className="section-title">{heading}</h2>
      <div className="row">
        <p>{facts.join(' · ')}</p>
        {children}
      </div>
      {keys.length > 0 && <AnswerKeyChoice keys={keys} />}
      <TableContent table={table} />
    </section>
  );
}

/** It is not rendered again while the teacher types in the box, unless that changes a result. */
const TableContent = memo(function TableContent({
  table: { heading, rows },
}: {
  readonly table: ResultTable;
}): Markup {
  const words = useLessonWords().check;
  const wrongAnswers = countWrongAnswers(rows.flatMap(({ answers }) => answers));
  const hasCodeWord = rows.some(({ result }) => result.codeWord !== undefined);
  return (
    <>
      {rows.some(({ countWithName }) => countWithName > 1) && (
        <p className="note">{words.sameNameAdvice}</p>
      )}
      {rows.some(({ isWordingUnknown }) => isWordingUnknown) && (
        <p className="note">{words.unknownWordingAdvice}</p>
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
              <StudentRow key={row.line} {...row} hasCodeWord={hasCodeWord} />
            ))}
          </tbody>
        </table>
      </div>
    </>
  );
});

const timeFormats = new Map<string, Intl.DateTimeFormat>();

/** Formats a time with the month's name, in the browser's regional form of the page's language. */
function formatSubmissionTime(ms: number, language: string): string {
  let format = timeFormats.get(language);
  if (format === undefined) {
    const browserLocale = new Intl.DateTimeFormat().resolvedOptions().locale;
    const locale = browserLocale.startsWith(language) ? browserLocale : language;
    format = new Intl.DateTimeFormat(locale, { dateStyle: 'medium', timeStyle: 'short' });
    timeFormats.set(language, format);
  }
  return format.format(ms);
}

/** One result. It is not rendered again when other results are added or removed. */
const StudentRow = memo(function StudentRow({
  result,
  solution,
  answers,
  note,
  isWordingUnknown,
  hasCodeWord,
}: ResultRow & { readonly hasCodeWord: boolean }): Markup {
  const words = useLessonWords().check;
  const language = useAppState((state) => state.preferences.language);
  const { studentName, codeWord, finishedAt, run, minutes, participation } = result;
  const { right, questions } = scoreLessonResult(result);
  const steps = solution?.steps ?? null;
  const stepCount = steps === null ? null : words.steps(steps);
  const scoreParts = [run === null ? `${right}/${questions}` : stepCount, note];
  return (
    <tr>
      <td>
        {answers.length > 0 ? (
          <AnswerList
            studentName={studentName}
            answers={answers}
            isWordingUnknown={isWordingUnknown}
          />
        ) : (
          <span translate="no">{studentName}</span>
        )}
      </td>
      {hasCodeWord && <td translate="no">{codeWord}</td>}
      <td>{scoreParts.filter((one) => one !== null).join(', ')}</td>
      <td>{finishedAt !== undefined && formatSubmissionTime(finishedAt, language)}</td>
      <td>{minutes}</td>
      <td>{participation && words.answered(participation.answered, participation.questions)}</td>
    </tr>
  );
});

/**
 * Shows a student's name, which expands to list each question with the chosen answer, its score and the correct answer.
 */
function AnswerList({
  studentName,
  answers,
  isWordingUnknown,
}: {
  readonly studentName: string;
  readonly isWordingUnknown: boolean;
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
      {isOpen && isWordingUnknown && <p className="note">({words.check.unknownWording})</p>}
      <ol>
        {(isOpen ? answers : []).map(
          ({ key, question, answer, correctAnswer, isRight, isAdded, logs }) => (
            <li key={key}>
              {question} <b>{answer ?? (isAdded ? words.check.keys.notAsked : words.unknown)}</b>{' '}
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
          ),
        )}
      </ol>
    </details>
  );
}
