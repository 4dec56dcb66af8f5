import { expect, it } from 'vitest';
import { encodeRunLink } from '../../../../../src/formats/run-link.js';
import {
  formatResultLine,
  scoreLessonResult,
  type LessonResult,
} from '../../../../../src/formats/lesson-result.js';
import { parseResultLine } from '../../../../../src/formats/parse-result-line.js';
import { replayChallengeSolution } from '../../../../../src/formats/challenge-solution.js';
import { toRunDocument, openRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import {
  numberSubmissions,
  findChallengeMismatches,
  describeAnswers,
  findStudentWithSameRun,
  type CheckedSubmission,
} from '../../../../../src/app/features/teacher-tools/marking/analyze-student-results.js';
import { answerColumns } from '../../../../../src/app/features/teacher-tools/marking/answer-columns.js';
import {
  countWrongAnswers,
  findUndamagedSubmission,
  groupByAssignment,
  withCorrectAnswerTexts,
} from '../../../../../src/app/features/teacher-tools/marking/class-summary.js';
import { findResultLines } from '../../../../../src/formats/find-result-lines.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { customChallenge } from '../../../../support/custom-challenge.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import samples from './homework-samples.json';

const result: LessonResult = {
  about: 'Who is next?',
  studentName: 'Ann Lee',
  word: 'cs101',
  firstAnswers: [1, null],
  correctAnswers: [1, 0],
  minutes: 3,
  run: null,
};
const submissionWith = (
  changes: Partial<LessonResult>,
  task: string | null = null,
): CheckedSubmission => ({
  line: JSON.stringify(changes),
  at: 1,
  studentName: null,
  result: { ...result, ...changes },
  solution: task === null ? null : { steps: 1, task },
});

it('Submissions under one name are numbered by time, ignoring case and spacing in names', () => {
  const all = [
    { at: 20 },
    { studentName: 'ann  lee ', at: 10 },
    {},
    { studentName: 'Bo' },
    { word: 'cs102' },
    { version: '2' },
  ];
  expect(
    numberSubmissions(all.map((one) => submissionWith(one))).map(
      ({ result: { studentName, at }, number, countWithName }) => [
        studentName,
        at,
        number,
        countWithName,
      ],
    ),
  ).toEqual([
    ['Ann Lee', undefined, 1, 3],
    ['ann  lee ', 10, 2, 3],
    ['Ann Lee', 20, 3, 3],
    ['Bo', undefined, 1, 1],
    ['Ann Lee', undefined, 1, 1],
    ['Ann Lee', undefined, 1, 1],
  ]);
});

it('Two students with one name each keep their mark, and a line that is pasted twice counts once', () => {
  const lines = [...samples.sameNameResults, ...samples.sameNameResults];
  const rows = numberSubmissions(
    lines.map((line) => ({ ...submissionWith({}), line, result: parseResultLine(line)! })),
  );
  expect(rows.map((row) => [row.result.studentName, scoreLessonResult(row.result).right])).toEqual([
    ['Li Wei', 1],
    ['Li Wei', 3],
    ['Student 1', 3],
  ]);
});

it('Answers use the texts in the result line, and fall back to numbers when it has none', () => {
  const words = { question: (n: number) => `Question ${n}`, answer: (n: number) => `Answer ${n}` };
  const answersOf = (changes: Partial<LessonResult>) =>
    describeAnswers({ ...result, ...changes }, undefined, String, words).map(
      ({ question, answer, isRight }) => [question, answer, isRight],
    );
  const answerTexts = [
    ['Who leads?', 'S1'],
    ['And now?', ''],
  ] as const;
  expect(answersOf({ answerTexts })).toEqual([
    ['Who leads?', 'S1', true],
    ['And now?', null, false],
  ]);
  expect(answersOf({})).toEqual([
    ['Question 1', 'Answer 2', true],
    ['Question 2', null, false],
  ]);
});

it('The spreadsheet has all answers, and then the correct answer and the score for each choice', () => {
  const { check } = enLessonUi;
  const changes: Partial<LessonResult>[] = [
    { firstAnswers: [1, 2], wrote: [['Why?', 'Because']] },
    { about: 'Other', firstAnswers: [0], correctAnswers: [0] },
  ];
  const rows = changes.map((one) => ({
    title: 'T',
    answers: describeAnswers({ ...result, ...one }, undefined, String, check),
  }));
  const columns = answerColumns(rows, check);
  const [a1, a2, a3] = [1, 2, 3].map(check.answer);
  expect(rows.map(({ answers }) => columns.map(({ cellOf }) => cellOf(answers)))).toEqual([
    [a2, a3, 'Because', null, a2, 1, a1, 0, null, null],
    [null, null, null, a1, null, null, null, null, a1, 1],
  ]);
  expect(columns[5]?.heading).toBe(check.scoreFor(columns[0]!.heading));
});

it('A run is flagged when its task differs from the original or from the most common one', () => {
  const all = [
    submissionWith({ at: 1 }, 'a'),
    submissionWith({ at: 2 }, 'b'),
    submissionWith({ at: 3 }, 'a'),
  ];
  const [a, b, c] = all.map(({ line }) => line);
  expect([...findChallengeMismatches(all, null)]).toEqual([[b, 'otherTask']]);
  // In a tie, the order of the lines decides nothing.
  expect([...findChallengeMismatches(all.slice(0, 2), null).keys()]).toEqual([a, b]);
  expect([...findChallengeMismatches(all, { about: result.about, task: 'b' })]).toEqual([
    [a, 'notYours'],
    [c, 'notYours'],
  ]);
});

/** A student who waits before acting, and then lets the run play on. Both times are in ms. */
async function solvedBy(
  studentName: string,
  waitMs: number,
  playMs: number,
): Promise<CheckedSubmission> {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openRunDocument(raftarium, customChallenge());
  raftarium.seekBy(waitMs);
  raftarium.dispatch({ do: 'time-out', node: 'S2' });
  raftarium.seekBy(playMs);
  const line = submissionWith({
    studentName,
    about: 'A new leader',
    run: await encodeRunLink(toRunDocument(raftarium)),
  });
  return { ...line, solution: await replayChallengeSolution(line.result) };
}

it('Students with the same actions are flagged wherever they paused, unless they acted at the opening moment', async () => {
  const all = await Promise.all([
    solvedBy('Ann', 7, 100),
    solvedBy('Bo', 7, 300),
    solvedBy('Cy', 8, 100),
    solvedBy('cy', 8, 100),
    solvedBy('Di', 0, 100),
    solvedBy('Ed', 0, 300),
    solvedBy('Flo', 0, 300),
  ]);
  expect(all.map((one) => findStudentWithSameRun(one, all))).toEqual([
    'Bo',
    'Ann',
    null,
    null,
    null,
    'Flo',
    'Ed',
  ]);
});

it('Results are grouped by assignment and version, and sorted by name', () => {
  const changes = [
    { studentName: 'Zoe' },
    { about: 'Other' },
    { studentName: 'Émile' },
    { studentName: 'Zu', version: '2' },
    { studentName: 'bo' },
  ];
  const rows = changes.map((one) => ({
    ...submissionWith(one),
    heading: one.about ?? result.about,
  }));
  const names = groupByAssignment(rows, 'en').map((one) =>
    one.rows.map((row) => row.result.studentName),
  );
  expect(names).toEqual([['Ann Lee'], ['bo', 'Émile', 'Zoe'], ['Zu']]);
});

it('A wrong answer is counted once if it fits several rules of thumb, and not at all if it fits none', () => {
  const wrong = { key: '', question: 'Who?', answer: 'S1', correctAnswer: 'S2', isRight: false };
  const answers = [['c'], ['a', 'b'], ['b'], []].map((topics) => ({ ...wrong, topics }));
  expect(countWrongAnswers(answers)).toEqual([
    ['b', 2],
    ['c', 1],
  ]);
});

it('A damaged line is matched with its intact copy, but never with another student or lesson', () => {
  const line = formatResultLine(result);
  const intact = [{ ...submissionWith({}), line }];
  const hasCopy = (text: string) =>
    findResultLines(text).some((one) => findUndamagedSubmission(one, intact) !== undefined);
  for (const text of [line.slice(0, -15), line.slice(10), line.slice(0, 50) + line.slice(53)])
    expect(hasCopy(text)).toBe(true);
  for (const change of [{ studentName: 'Ann Leeds' }, { about: 'Other' }]) {
    const other = formatResultLine({ ...result, ...change });
    for (let cut = 1; cut < other.length; cut++)
      expect([other.slice(0, cut), other.slice(cut)].filter(hasCopy)).toEqual([]);
  }
});

it('The correct answer to a custom question gets its text from a student who chose it', () => {
  const rows = ['S1', 'S2'].map((text, id) => {
    const one = submissionWith({
      firstAnswers: [id],
      correctAnswers: [1],
      answerTexts: [['Who?', text]],
    });
    return { ...one, answers: describeAnswers(one.result, undefined, String, enLessonUi.check) };
  });
  expect(withCorrectAnswerTexts(rows)[0]?.answers).toMatchObject([
    { answer: 'S1', correctAnswer: 'S2' },
  ]);
});
