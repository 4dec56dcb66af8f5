import { describe, expect, it } from 'vitest';
import { findChallengeMismatches } from '../../../../../src/app/features/teacher-tools/marking/challenge-notes.js';
import { countWrongAnswers } from '../../../../../src/app/features/teacher-tools/marking/class-summary.js';
import { openRunDocument, toRunDocument } from '../../../../../src/app/store/runs/run-document.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import {
  formatResultLine,
  scoreLessonResult,
  type ChosenAnswer,
  type LessonResult,
} from '../../../../../src/formats/lesson-result.js';
import { encodeRunLink } from '../../../../../src/formats/run-link.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { customChallenge } from '../../../../support/custom-challenge.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';
import { oldLineOf } from '../../../../support/result-lines.js';
import samples from './homework-samples.json';
import { markClass, newReader } from './marked-class.js';

const { check } = enLessonUi;

const WHO: ChosenAnswer = {
  id: 0,
  chosen: 1,
  correct: [0],
  ask: 'Who?',
  answer: 'S2',
  correctAnswer: 'S1',
};
const WHEN: ChosenAnswer = { id: 1, chosen: 0, correct: [0], ask: 'When?', answer: 'Now' };

const RESULT: LessonResult = {
  about: 'week-4',
  title: 'Week 4',
  version: 'aaaa',
  studentName: 'Ann',
  choices: [WHO, WHEN],
  attempt: 1,
  run: null,
};

const lineWith = (changes: Partial<LessonResult>): string =>
  formatResultLine({ ...RESULT, ...changes });
const markAll = (...changes: readonly Partial<LessonResult>[]) => markClass(changes.map(lineWith));

/** The same result as an earlier release wrote it. */
const oldLineWith = (changes: object): string =>
  oldLineOf({
    about: 'week-4',
    title: 'Week 4',
    version: 'aaaa',
    studentName: 'Ann',
    firstAnswers: [1, 0],
    correctAnswers: [0, 0],
    answerTexts: [
      ['Who?', 'S2'],
      ['When?', 'Now'],
    ],
    ...changes,
  });

describe('Results', () => {
  it('share a table and its columns after a correction, in any order and language', async () => {
    const { tables, sheet, column } = await markAll(
      { hasLastingIds: true, written: [{ id: 2, ask: 'Wy?', text: 'So.' }] },
      {
        hasLastingIds: true,
        studentName: 'Bo',
        version: 'bbbb',
        choices: [WHEN, { ...WHO, ask: '谁？', answer: '二号' }],
        written: [{ id: 2, ask: 'Why?', text: 'Because.' }],
      },
      { studentName: 'Cy', written: [{ ask: 'Wy?', text: 'No idea.' }] },
    );
    expect(tables.map(({ heading, versions }) => [heading, versions])).toEqual([['Week 4', []]]);
    expect(sheet[0]).toHaveLength(check.saved.length + 3 + 2 * 2 + 1);
    expect(column('Week 4: Who? / 谁？')).toEqual(['S2', '二号', 'S2']);
    expect(column('Week 4: Wy? / Why?')).toEqual(['So.', 'Because.', 'No idea.']);
    expect(countWrongAnswers(tables[0]!.rows.flatMap(({ answers }) => answers))).toEqual([
      ['Who? S2', 3],
    ]);
  });

  it.each<[string, Partial<LessonResult>, string, string]>([
    [
      'another correct answer',
      { choices: [{ ...WHO, correct: [1] }, WHEN] },
      'correct answer to “Who?”: S1',
      'correct answer to “Who?”: S2',
    ],
    ['fewer scored questions', { choices: [WHO] }, '“When?”', '1 scored question'],
    [
      'other questions',
      { version: 'bbbb', choices: [{ ...WHO, ask: 'Which?' }, WHEN] },
      '“Who?”',
      '“Which?”',
    ],
    ['another version', { version: 'bbbb' }, 'version aaaa', 'version bbbb'],
    ['another ID', { about: 'week-5' }, 'table 1', 'table 2'],
  ])('with one title and %s get tables and columns of their own', async (_, change, ...details) => {
    const { tables, sheet, column } = await markAll({}, { ...change, studentName: 'Bo' });
    expect(new Set(tables.map(({ heading }) => heading))).toEqual(
      new Set(details.map((detail) => `Week 4 (${detail})`)),
    );
    expect(new Set(column('Lesson')).size).toBe(2);
    expect(new Set(sheet[0]).size).toBe(sheet[0]!.length);
  });

  it('with lasting ids share a table with two keys if another answer is right', async () => {
    const changed = { version: 'bbbb', choices: [{ ...WHO, correct: [1] }, WHEN] };
    const { tables } = await markAll({ hasLastingIds: true }, { hasLastingIds: true, ...changed });
    expect(tables.map(({ keys }) => keys.length)).toEqual([2]);
  });

  it('without lasting ids stay out of the table of another version', async () => {
    const { tables } = await markAll(
      { hasLastingIds: true },
      { studentName: 'Bo', version: 'bbbb' },
    );
    expect(tables).toHaveLength(2);
  });

  it('are sorted by name', async () => {
    const { column } = await markAll(
      ...['Zoe', 'Émile', 'bo'].map((studentName) => ({ studentName })),
    );
    expect(column('Name')).toEqual(['bo', 'Émile', 'Zoe']);
  });
});

describe('One attempt', () => {
  it('is one row with its latest written answer, in whichever order its copies are pasted', async () => {
    const copies = ['Frist', 'First'].map((text, copiedAt) =>
      lineWith({
        copiedAt,
        written: [{ ask: 'Why?', text }],
        studentName: copiedAt ? ' ann' : 'Ann',
      }),
    );
    for (const lines of [copies, copies.toReversed()])
      expect((await markClass(lines)).column('Week 4 (version aaaa): Why?')).toEqual(['First']);
  });

  it('is not merged with a second attempt or another student, and attempts are numbered by time', async () => {
    const { column } = await markAll(
      { attempt: 2, finishedAt: 20, restarts: 1 },
      { finishedAt: 10 },
      { studentName: 'Bo' },
    );
    expect(column('Note')).toEqual([
      check.sameName(1, 2),
      `${check.restarted(1)}, ${check.sameName(2, 2)}`,
      null,
    ]);
  });

  it('is one row with its shortest time, if old lines differ only in their times', async () => {
    const lines = [oldLineWith({ at: 90_000, minutes: 1441 }), oldLineWith({ at: 60, minutes: 1 })];
    expect((await markClass(lines)).column('Minutes')).toEqual([1]);
  });

  it('is one row if it was copied both as an old line and as a new one', async () => {
    const written = [{ ask: 'Why?', text: 'So.' }];
    const { column } = await markClass([oldLineWith({ at: 60 }), lineWith({ written })]);
    expect(column('Week 4 (version aaaa): Why?')).toEqual(['So.']);
  });

  it.each([{ word: 'cs102' }, { restarts: 1 }, { wrote: [['Why?', 'So.']] }])(
    'is not merged with an old line that has %j',
    async (change) => {
      expect((await markClass([oldLineWith({}), oldLineWith(change)])).column('Name')).toHaveLength(
        2,
      );
    },
  );

  it('keeps its mark beside that of another student with the same name', async () => {
    const { tables } = await markClass([...samples.sameNameResults, ...samples.sameNameResults]);
    expect(
      tables[0]!.rows.map(({ result }) => [result.studentName, scoreLessonResult(result).right]),
    ).toEqual([
      ['Li Wei', 1],
      ['Li Wei', 3],
      ['Student 1', 3],
    ]);
  });
});

const correctAnswersIn = async (...lines: readonly string[]) =>
  (await markClass(lines)).tables[0]!.rows.map(({ answers }) => answers[0]!.correctAnswer);

describe('An old result', () => {
  it('gets the text of a correct answer from any other result that has it', async () => {
    const right = oldLineWith({
      studentName: 'Bo',
      firstAnswers: [0, 0],
      answerTexts: [['Who?', 'S1']],
    });
    expect(await correctAnswersIn(oldLineWith({}))).toEqual([check.answer(1)]);
    expect(await correctAnswersIn(oldLineWith({}), right)).toEqual(['S1', 'S1']);
    expect(await correctAnswersIn(oldLineWith({}), lineWith({ studentName: 'Bo' }))).toEqual([
      'S1',
      'S1',
    ]);
  });

  it('has numbers instead of texts if neither its line nor the page has them', async () => {
    const { tables } = await markClass([
      oldLineOf({ firstAnswers: [1, null], correctAnswers: [1, 0] }),
    ]);
    expect(tables[0]!.rows[0]!.answers).toMatchObject([
      { question: 'Question 1:', answer: 'Answer 2', isRight: true },
      { question: 'Question 2:', answer: null, isRight: false },
    ]);
  });
});

describe('The spreadsheet', () => {
  it('has all answers, and then the correct answer and the score for each choice', async () => {
    const { sheet } = await markAll(
      { written: [{ ask: 'Why?', text: 'Because' }] },
      { about: 'week-5', title: 'Week 5', choices: [WHEN] },
    );
    const [headings, ...rows] = sheet.map((row) => row.slice(check.saved.length, -1));
    expect(rows).toEqual([
      ['S2', 'Now', 'Because', null, 'S1', 0, 'Now', 1, null, null],
      [null, null, null, 'Now', null, null, null, null, 'Now', 1],
    ]);
    expect(headings![5]).toBe(check.scoreFor(String(headings![0])));
  });

  it('numbers questions that have the same text', async () => {
    const { column } = await markAll({ choices: [WHO, { ...WHEN, ask: 'Who?' }] });
    expect(column('Week 4 (version aaaa): Question 2: Who?')).toEqual(['Now']);
  });

  it('has a row without a mark for a damaged line', async () => {
    const studentName = 'O\'Neil, Mary "Mo"';
    const damaged = lineWith({ studentName }).slice(0, -20);
    const { sheet, column } = await markClass([lineWith({}), damaged]);
    expect(['Name', 'Lesson', 'Right first time', 'Note'].map((one) => column(one)[1])).toEqual([
      studentName,
      'Week 4 (version aaaa)',
      null,
      check.damaged(2, studentName, damaged.slice(0, 12)),
    ]);
    expect(sheet[2]).toHaveLength(sheet[0]!.length);
  });
});

describe('The box for results', () => {
  it('gives the same submissions after an edit that changes none, and checks only a new line', async () => {
    const reader = newReader();
    const read = async (text: string) => (await reader.read(text, () => true))!.submissions;
    const first = await read(lineWith({}));
    expect(await read(`Hello\n${lineWith({})}\n`)).toBe(first);
    const more = await read(`${lineWith({})}\n${lineWith({ studentName: 'Bo' })}`);
    expect(more).toHaveLength(2);
    expect(more[0]).toBe(first[0]);
  });

  it('matches a damaged line with its intact copy, but never with another student or lesson', async () => {
    const reader = newReader();
    const short = { choices: [] };
    const line = lineWith(short);
    const hasCopy = async (text: string) =>
      (await reader.read(`${line}\n\n${text}`, () => true))!.damaged.some(
        ({ intactCopy }) => intactCopy?.at === 1,
      );
    for (const text of [line.slice(0, -15), line.slice(10), line.slice(0, 50) + line.slice(53)])
      expect(await hasCopy(text)).toBe(true);
    for (const change of [{ studentName: 'Anne' }, { about: 'Other' }]) {
      const other = lineWith({ ...short, ...change });
      for (let cut = 1; cut < other.length; cut++)
        expect([cut, await hasCopy(other.slice(0, cut)), await hasCopy(other.slice(cut))]).toEqual([
          cut,
          false,
          false,
        ]);
    }
  });
});

it('A run is flagged when its task differs from the original or from the most common one', () => {
  const all = ['a', 'b', 'a'].map((task, i) => ({
    line: `${i}`,
    result: RESULT,
    solution: { steps: 1, task },
  }));
  expect([...findChallengeMismatches(all, null)]).toEqual([['1', 'otherTask']]);
  // In a tie, the order of the lines decides nothing.
  expect([...findChallengeMismatches(all.slice(0, 2), null).keys()]).toEqual(['0', '1']);
  expect([...findChallengeMismatches(all, { ...RESULT, task: 'b' })]).toEqual([
    ['0', 'notYours'],
    ['2', 'notYours'],
  ]);
});

/** A student who waits before acting, and then lets the run play on. Both times are in ms. */
async function solvedBy(studentName: string, waitMs: number, playMs: number): Promise<string> {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openRunDocument(raftarium, customChallenge());
  raftarium.seekBy(waitMs);
  raftarium.dispatch({ do: 'time-out', node: 'S2' });
  raftarium.seekBy(playMs);
  const run = await encodeRunLink(toRunDocument(raftarium));
  return formatResultLine({
    about: 'A new leader',
    studentName,
    choices: [],
    run,
    finishedAt: playMs,
  });
}

it('Students with the same actions are flagged wherever they paused, unless they acted at the opening moment', async () => {
  const { column } = await markClass(
    await Promise.all([
      solvedBy('Ann', 7, 100),
      solvedBy('Bo', 7, 300),
      solvedBy('Cy', 8, 100),
      solvedBy('cy', 8, 100),
      solvedBy('Di', 0, 100),
      solvedBy('Ed', 0, 300),
      solvedBy('Flo', 0, 300),
    ]),
  );
  expect(column('Note')).toEqual(
    ['Bo', 'Ann', null, null, 'Flo', 'Ed'].map((who) => who && check.copied(who)),
  );
});

it('A solved challenge is one row with its first date, however long its run played on', async () => {
  const { column } = await markClass(
    await Promise.all([solvedBy('Ann', 7, 300), solvedBy('Ann', 7, 100), solvedBy('Ann', 8, 200)]),
  );
  expect(column('Date')).toEqual([new Date(100), new Date(200)]);
});

it('A wrong answer is counted once if it fits several rules of thumb, and not at all if it fits none', () => {
  const wrong = { key: '', question: 'Who?', answer: 'S1', correctAnswer: 'S2', isRight: false };
  const answers = [['c'], ['a', 'b'], ['b'], []].map((topics) => ({ ...wrong, topics }));
  expect(countWrongAnswers(answers)).toEqual([
    ['b', 2],
    ['c', 1],
  ]);
});
