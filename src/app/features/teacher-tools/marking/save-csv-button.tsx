import { Download } from 'lucide-react';
import { scoreLessonResult } from '../../../../formats/lesson-result.js';
import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { downloadFile } from '../../../ui/download-file.js';
import { answerColumns } from './answer-columns.js';
import { formatCsv, type CsvCell } from './csv.js';
import type { ResultRow } from './use-result-rows.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

/** Downloads the given results as a spreadsheet. */
export function SaveCsvButton({
  rows,
  label,
  name = 'raftarium',
}: {
  readonly rows: readonly ResultRow[];
  readonly label: string;
  /** The file's name, without its extension. The browser replaces any characters that a name cannot have. */
  readonly name?: string;
}): Markup {
  const words = useLessonWords().check;
  function save(): void {
    const csv = formatCsv(toSpreadsheetRows(rows, words));
    downloadFile(new Blob([csv], { type: 'text/csv' }), `${name}.csv`);
  }
  return (
    <button type="button" onClick={save}>
      <Download size={16} /> {label}
    </button>
  );
}

/** The table for a spreadsheet: a row for each submission, and columns for each question. */
export function toSpreadsheetRows(
  rows: readonly ResultRow[],
  words: LessonWords['check'],
): readonly (readonly CsvCell[])[] {
  const columns = answerColumns(rows, words);
  const lines = rows.map(
    ({ result, solution, title, answers, note, countWithName }): readonly CsvCell[] => {
      const { studentName, word, minutes, run, at, restarts = 0, participation } = result;
      const { right, questions: count } = scoreLessonResult(result);
      const scoreCells =
        run === null ? [right, count, null] : [null, null, solution?.steps ?? null];
      const date = at === undefined ? null : new Date(at * 1000);
      const cells = columns.map(({ cellOf }) => cellOf(answers));
      const tries = [countWithName, run === null ? restarts : null];
      const first = [studentName, word, title, ...scoreCells, minutes, note, date, ...tries];
      const last = participation && words.answered(participation.answered, participation.questions);
      return [...first, ...cells, last ?? null];
    },
  );
  return [[...words.saved, ...columns.map(({ heading }) => heading), words.savedLast], ...lines];
}
