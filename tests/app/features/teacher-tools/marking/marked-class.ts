import {
  createResultMarker,
  markOpenLesson,
} from '../../../../../src/app/features/teacher-tools/marking/mark-result.js';
import { ResultReader } from '../../../../../src/app/features/teacher-tools/marking/parse-results.js';
import {
  buildResultTables,
  type ResultTable,
} from '../../../../../src/app/features/teacher-tools/marking/result-tables.js';
import { toSpreadsheetRows } from '../../../../../src/app/features/teacher-tools/marking/save-csv-button.js';
import type { CsvCell } from '../../../../../src/app/features/teacher-tools/marking/csv.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { enLogExercise } from '../../../../../src/i18n/en/log-exercise.js';
import { enScenarios } from '../../../../../src/i18n/en/scenarios.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

export const newReader = (): ResultReader =>
  new ResultReader(createRaftarium({ seed: 1 }, returningVisitorPreferences));

interface MarkedClass {
  readonly tables: readonly ResultTable[];
  readonly sheet: readonly (readonly CsvCell[])[];
  /** Returns the cells below a heading of the spreadsheet. */
  readonly column: (heading: string) => readonly (CsvCell | undefined)[];
}

/** Pastes lines into the page of a teacher who reads English, and has the given lessons. */
export async function markClass(
  lines: readonly string[],
  lessons: readonly RunDescription[] = [],
  { open, chosenIds }: { open?: RunDescription | undefined; chosenIds?: readonly string[] } = {},
): Promise<MarkedClass> {
  const { submissions, damaged } = (await newReader().read(lines.join('\n'), () => true))!;
  const words = enLessonUi.check;
  const context = {
    language: 'en',
    words,
    exerciseWords: enLogExercise,
    scenarios: enScenarios,
    lessons,
  } as const;
  const mark = createResultMarker(context);
  const selection = { open: markOpenLesson(open, 'en', mark), chosenIds };
  const tables = buildResultTables(submissions.map(mark), null, context, selection);
  const sheet = toSpreadsheetRows(tables, damaged, words);
  const column = (heading: string) => sheet.slice(1).map((row) => row[sheet[0]!.indexOf(heading)]);
  return { tables, sheet, column };
}
