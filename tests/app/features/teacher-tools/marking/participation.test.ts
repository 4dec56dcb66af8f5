import { createElement } from 'react';
import { afterEach, beforeAll, beforeEach, expect, it, vi } from 'vitest';
import {
  saveCurrentStep,
  saveFreeTextAnswer,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { AssignmentResults } from '../../../../../src/app/features/teacher-tools/marking/assignment-results.js';
import { formatCsv } from '../../../../../src/app/features/teacher-tools/marking/csv.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { formatResultLine } from '../../../../../src/formats/lesson-result.js';
import { parseResultLine } from '../../../../../src/formats/parse-result-line.js';
import { loadAllLanguages } from '../../../../../src/i18n/languages.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { documentOf } from '../../../../compat/stored-samples.js';
import { MemoryStorage } from '../../../../support/memory-storage.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { renderInPage } from '../../../../support/render-in-page.js';
import { oldLineOf } from '../../../../support/result-lines.js';
import { markClass } from './marked-class.js';

const answers = [{ say: 'Yes', right: true }, { say: 'No' }];
const steps = [
  { ask: 'Practice?', answers },
  { ask: 'Why?', points: ['So.'] },
  { ask: 'Scored?', answers, scored: true },
];
const lesson = documentOf(
  parseScenario({ raftarium: 14, title: 'Mine', seed: 1, steps }),
).runDescription!;

const handIn = (): string =>
  formatResultLine({ ...buildLessonResult(lesson, String), studentName: 'Ada' });

beforeAll(loadAllLanguages);
beforeEach(() => void vi.stubGlobal('localStorage', new MemoryStorage([])));
afterEach(() => void vi.unstubAllGlobals());

it('A result counts wrong, unscored and written answers', () => {
  saveLessonAnswer(lesson, 0, 1);
  saveFreeTextAnswer(lesson, 1, 'Because.');
  saveLessonAnswer(lesson, 2, 1);
  expect(parseResultLine(handIn())!.participation).toEqual({ answered: 3, questions: 3 });
});

it('A result counts no skipped question and no empty text', () => {
  saveLessonAnswer(lesson, 0, null);
  saveFreeTextAnswer(lesson, 1, ' ');
  expect(parseResultLine(handIn())!.participation).toEqual({ answered: 0, questions: 3 });
});

it('The last column of the table and the CSV file shows a jump, and is empty for an earlier result', async () => {
  saveCurrentStep(lesson, 2);
  saveLessonAnswer(lesson, 2, 0);
  const { version } = buildLessonResult(lesson, String);
  const given = { firstAnswers: [null, 0], correctAnswers: [null, 0] };
  const { tables, sheet } = await markClass([
    handIn(),
    oldLineOf({ studentName: 'Bob', version, ...given }),
  ]);
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const html = renderInPage(page, createElement(AssignmentResults, { table: tables[0]! }));
  const lastCells = Array.from(html.matchAll(/>([^<>]*)<\/t[hd]><\/tr>/g), ([, text]) => text);
  expect(lastCells).toEqual(['Questions answered', '1 of 3', '']);
  expect(html.match(/<td>1\/1<\/td>/g)).toHaveLength(2);
  const csv = formatCsv(sheet).trimEnd().split('\r\n');
  expect(csv.map((row) => row.split(',').at(-1))).toEqual(['"Questions answered"', '"1 of 3"', '']);
  expect(new Set(csv.map((row) => row.split(',').length)).size).toBe(1);
});
