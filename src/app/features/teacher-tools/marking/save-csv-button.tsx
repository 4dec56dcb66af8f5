import { Download } from 'lucide-react';
import { scoreLessonResult } from '../../../../formats/lesson-result.js';
import type { LessonWords } from '../../../../i18n/en/lesson-ui.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { downloadFile } from '../../../ui/download-file.js';
import { answerColumns } from './answer-columns.js';
import { formatCsv, type CsvCell } from './csv.js';
import type { DamagedLine } from './parse-results.js';
import type { ResultRow, ResultTable } from './result-tables.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

/** Downloads the given results as a spreadsheet. */
export function SaveCsvButton({
  tables,
  damaged,
  label,
  name = 'raftarium',
}: {
  readonly tables: readonly ResultTable[];
  readonly damaged: readonly DamagedLine[];
  readonly label: string;
  /** The file's name, without its extension. The browser replaces any characters that a name cannot have. */
  readonly name?: string;
}): Markup {
  const words = useLessonWords().check;
  function save(): void {
    const csv = formatCsv(toSpreadsheetRows(tables, damaged, words));
    downloadFile(new Blob([csv], { type: 'text/csv' }), `${name}.csv`);
  }
  return (
    <button type="button" onClick={save}>
      <Download size={16} /> {label}
    </button>
  );
}

/** The table for a spreadsheet: a row for each attempt and each damaged line, and columns for each question. */
export function toSpreadsheetRows(
  tables: readonly ResultTable[],
  damaged: readonly DamagedLine[],
  words: LessonWords['check'],
): readonly (readonly CsvCell[])[] {
  const columns = answerColumns(tables, words);
  const headings = [...words.saved, ...columns.map(({ heading }) => heading), words.savedLast];
  function cellsOf(row: ResultRow, title: string): readonly CsvCell[] {
    const { result, solution, countWithName } = row;
    const { studentName, codeWord = '', minutes = null, run, finishedAt, participation } = result;
    const { right, questions: count } = scoreLessonResult(result);
    const scoreCells = run === null ? [right, count, null] : [null, null, solution?.steps ?? null];
    const note = [row.note, row.isWordingUnknown && words.unknownWording]
      .filter(Boolean)
      .join(', ');
    const date = finishedAt === undefined ? null : new Date(finishedAt);
    const tries = [countWithName, run === null ? (result.restarts ?? 0) : null];
    const first = [
      studentName,
      codeWord,
      title,
      ...scoreCells,
      minutes,
      note || null,
      date,
      ...tries,
    ];
    const last = participation && words.answered(participation.answered, participation.questions);
    return [...first, ...columns.map(({ cellOf }) => cellOf(row)), last ?? null];
  }
  function cellsOfDamaged({ at, studentName, about, line }: DamagedLine): readonly CsvCell[] {
    const title = tables.find(({ rows }) => rows[0]?.result.about === about)?.title ?? about;
    const note = words.damaged(at, studentName, line.slice(0, 12));
    const cells = [studentName, null, title, null, null, null, null, note];
    return headings.map((_, i) => cells[i] ?? null);
  }
  return [
    headings,
    ...tables.flatMap(({ title, rows }) => rows.map((row) => cellsOf(row, title))),
    ...damaged.map(cellsOfDamaged),
  ];
}
