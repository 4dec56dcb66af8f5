import { beforeEach, describe, expect, it } from 'vitest';
import {
  saveCurrentStep,
  saveLessonAnswer,
} from '../../../../../src/app/features/course/progress/progress-storage.js';
import { buildLessonResult } from '../../../../../src/app/features/course/submit-result/build-result.js';
import { editableRunDescription } from '../../../../../src/app/features/teacher-tools/lesson-editor/lesson-editing-edition.js';
import { countWrongAnswers } from '../../../../../src/app/features/teacher-tools/marking/class-summary.js';
import { emptyProgress } from '../../../../../src/formats/lesson-progress.js';
import { formatResultLine } from '../../../../../src/formats/lesson-result.js';
import { parseResultLine } from '../../../../../src/formats/parse-result-line.js';
import { parseScenario } from '../../../../../src/formats/run-file.js';
import { enLessonUi } from '../../../../../src/i18n/en/lesson-ui.js';
import { localizeText } from '../../../../../src/i18n/localized-text.js';
import type { RunDescription } from '../../../../../src/teaching/scenarios/run-description.js';
import { documentOf, stubBrowserStorage } from '../../../../compat/stored-samples.js';
import { markClass } from './marked-class.js';

const { keys: words } = enLessonUi.check;

beforeEach(() => stubBrowserStorage('{"localStorage":{},"sessionStorage":{}}'));

/** The correct answer ends with a star. */
const question = (id: number, ask: string, ...texts: readonly string[]) => ({
  id,
  ask,
  answers: texts.map((text, i) => ({
    id: i,
    say: text.replace('*', ''),
    right: text.endsWith('*'),
  })),
});

const SAFE = question(0, 'Is it safe?', 'Yes*', 'No', 'Later');
const UNSAFE = question(0, 'Is it safe?', 'Yes', 'No*', 'Later');
const WHO = question(1, 'Who leads?', 'S1*', 'S2');

const lessonOf = (steps: readonly object[], fields: object = { lesson: 'week', version: '1' }) =>
  documentOf(parseScenario({ raftarium: 18, seed: 1, title: 'Quiz', steps, ...fields }))
    .runDescription!;

/** Returns the line of a student who chose these answer ids, in order of question id. */
function lineOf(lesson: RunDescription, studentName: string, ...ids: readonly number[]): string {
  const progress = { ...emptyProgress(), began: 1, answers: Object.fromEntries(ids.entries()) };
  return formatResultLine({ ...buildLessonResult(lesson, String, progress), studentName });
}

/** Returns a line as release 0.2.0 wrote it. */
function released(line: string): string {
  const { edition: _, corrects: __, hasStatedIds: ___, ...result } = parseResultLine(line)!;
  const choices = result.choices.map(({ options: _options, ...choice }) => choice);
  return formatResultLine({ ...result, choices });
}

/** Marks the lines, by the key with this number if there is one. */
async function mark(lines: readonly string[], number?: number, open?: RunDescription) {
  const { tables } = await markClass(lines, [], { open });
  const chosenIds = tables[0]!.keys.filter((key) => key.number === number).map(({ id }) => id);
  const marked = await markClass(lines, [], { open, chosenIds });
  const [right, questions] = ['Right first time', 'Questions'].map(marked.column);
  const marks = marked
    .column('Name')
    .map((name, i) => `${String(name)} ${String(right![i])}/${String(questions![i])}`);
  return { ...marked, marks, chosenIds };
}

const EDITOR_ID = { lesson: 'lesson-trdzk1ab3x', version: '1' };

describe.each([
  ['today', (line: string) => line],
  ['release 0.2.0', released],
])('Lines of %s', (_, format) => {
  const line = (steps: readonly object[], name: string, ...ids: readonly number[]): string =>
    format(lineOf(lessonOf(steps, EDITOR_ID), name, ...ids));

  it('keep their own marks in one table after a moved tick, until a key is chosen', async () => {
    const lines = [line([SAFE], 'Ann', 0), line([SAFE], 'Bo', 1), line([UNSAFE], 'Cy', 1)];
    const before = await mark(lines);
    expect(before.tables).toHaveLength(1);
    expect(before.marks).toEqual(['Ann 1/1', 'Bo 0/1', 'Cy 1/1']);
    expect(before.column('Note')).toEqual([1, 1, 2].map(words.markedBy));
    const after = await mark(lines, 2);
    expect(after.marks).toEqual(['Ann 0/1', 'Bo 1/1', 'Cy 1/1']);
    expect(after.column('Note')).toEqual([2, 2, 2].map(words.markedBy));
    expect(after.column('Correct answer to Quiz: Is it safe?')).toEqual(['No', 'No', 'No']);
  });

  it('have one key if two texts were exchanged and the tick went with its text', async () => {
    const exchanged = question(0, 'Is it safe?', 'No', 'Yes*', 'Later');
    const { tables, marks } = await mark([line([SAFE], 'Ann', 0), line([exchanged], 'Bo', 0)]);
    expect(tables.map(({ keys }) => keys)).toEqual([[]]);
    expect(marks).toEqual(['Ann 1/1', 'Bo 0/1']);
  });

  it('are marked by the text of an answer before its id', async () => {
    const moved = question(0, 'Is it safe?', 'Later', 'Yes', 'No*');
    const lines = [line([SAFE], 'Ann', 1), line([SAFE], 'Bo', 2), line([moved], 'Cy', 2)];
    expect((await mark(lines, 2)).marks).toEqual(['Ann 1/1', 'Bo 0/1', 'Cy 1/1']);
  });

  it('count an added question as unanswered, and leave out a removed one', async () => {
    const lines = [line([SAFE], 'Ann', 0), line([SAFE, WHO], 'Bo', 0, 0)];
    const { marks, column } = await mark(lines, 2);
    expect(marks).toEqual(['Ann 1/2', 'Bo 2/2']);
    expect(column('Note')[0]).toContain(words.unanswered(1));
    expect(column('Questions answered')).toEqual(['1 of 2', '2 of 2']);
    const shorter = await mark(lines, 1);
    expect(shorter.marks).toEqual(['Ann 1/1', 'Bo 1/1']);
    expect(shorter.column('Quiz: Who leads?')).toEqual([null, 'S1']);
  });

  it('earn no point for a question whose text and correct answer have both changed', async () => {
    const lines = [line([SAFE], 'Ann', 1), line([{ ...UNSAFE, ask: 'Is it lost?' }], 'Bo', 1)];
    const { marks, column } = await mark(lines, 2);
    expect(marks).toEqual(['Ann 0/1', 'Bo 1/1']);
    expect(column('Note')[0]).toContain(words.unanswered(1));
  });
});

it('An attempt that was handed in from two editions has one row, in either order', async () => {
  const lines = [[SAFE], [SAFE, WHO]].map((steps, step) => {
    const lesson = lessonOf(steps);
    saveCurrentStep(lesson, step);
    saveLessonAnswer(lesson, step, 0);
    const result = buildLessonResult(lesson, String);
    // The old link is copied last.
    return formatResultLine({
      ...result,
      studentName: 'Ann',
      finishedAt: step,
      copiedAt: 9 - step,
    });
  });
  for (const pasted of [lines, lines.toReversed()])
    expect((await mark(pasted)).marks).toEqual(['Ann 2/2']);
});

it('A pasted line changes no other mark, before or after a key is chosen', async () => {
  const lines = [lineOf(lessonOf([SAFE]), 'Ann', 0), lineOf(lessonOf([UNSAFE]), 'Bo', 1)];
  const forged = lineOf(
    lessonOf([question(0, 'Is it safe?', 'Yes', 'No', 'Later*'), WHO]),
    'Zed',
    2,
    0,
  );
  expect((await mark([forged, ...lines])).marks).toEqual(['Ann 1/1', 'Bo 1/1', 'Zed 2/2']);
  const { chosenIds } = await mark(lines, 1);
  const { column } = await markClass([forged, ...lines], [], { chosenIds });
  expect(column('Right first time')).toEqual([1, 0, 0]);
});

it('Exchanged texts under a tick that stays are another key, and wrong answers count by their text', async () => {
  const exchanged = question(0, 'Is it safe?', 'No*', 'Later', 'Yes');
  const lines = [lineOf(lessonOf([SAFE]), 'Ann', 2), lineOf(lessonOf([exchanged]), 'Bo', 1)];
  const { marks, tables } = await mark([lineOf(lessonOf([SAFE]), 'Al', 1), ...lines], 2);
  expect(marks).toEqual(['Al 1/1', 'Ann 0/1', 'Bo 0/1']);
  expect(countWrongAnswers(tables[0]!.rows.flatMap(({ answers }) => answers))).toEqual([
    ['Is it safe? Later', 2],
  ]);
});

const bilingual = (first: object, second: object) =>
  lessonOf([
    {
      id: 0,
      ask: { en: 'Safe?', zh: '安全吗？' },
      answers: [
        { id: 0, say: first, right: true },
        { id: 1, say: second },
      ],
    },
  ]);

it('An answer in another language is matched by its text too', async () => {
  const [yes, no] = [
    { en: 'Yes', zh: '是' },
    { en: 'No', zh: '否' },
  ];
  const lines = (
    [
      ['zh', bilingual(yes, no), 1],
      ['en', bilingual(no, yes), 0],
    ] as const
  ).map(([language, lesson, id]) => {
    const progress = { ...emptyProgress(), answers: { 0: id } };
    const result = buildLessonResult(lesson, (text) => localizeText(text, language), progress);
    return formatResultLine({ ...result, studentName: language });
  });
  expect((await mark(lines, 2)).marks).toEqual(['en 1/1', 'zh 1/1']);
});

it('The teacher’s open lesson offers its key even if nobody has sent a line from it', async () => {
  const lines = [lineOf(lessonOf([SAFE]), 'Ann', 1)];
  const { tables, marks } = await mark(lines, 2, lessonOf([UNSAFE]));
  expect(tables[0]!.keys.map(({ isOpen }) => isOpen)).toEqual([false, true]);
  expect(marks).toEqual(['Ann 1/1']);
  const other = await mark(lines, 2, lessonOf([UNSAFE], { lesson: 'other' }));
  expect(other.tables.map(({ keys }) => keys)).toEqual([[]]);
});

const withoutIds = (...steps: readonly (typeof SAFE)[]) =>
  lessonOf(
    steps.map(({ ask, answers }) => ({
      ask,
      answers: answers.map(({ say, right }) => ({ say, right })),
    })),
    { version: '1' },
  );

const namesByTable = async (lines: readonly string[]) =>
  (await markClass(lines)).tables
    .map(({ rows }) => rows.map(({ result }) => result.studentName).join())
    .toSorted();

describe('Editions', () => {
  it('stay apart if their versions differ', async () => {
    const second = lessonOf([UNSAFE], { lesson: 'week', version: '2' });
    expect(await namesByTable([lineOf(lessonOf([SAFE]), 'Ann'), lineOf(second, 'Bo')])).toEqual([
      'Ann',
      'Bo',
    ]);
  });

  it('stay apart if nothing but a title and a version links them', async () => {
    const lines = [lineOf(withoutIds(SAFE), 'Ann'), lineOf(withoutIds(UNSAFE), 'Bo')];
    expect(await namesByTable(lines)).toEqual(['Ann', 'Bo']);
  });

  it.each([(line: string) => line, released])(
    'join the one that they correct, but no other lesson with that title (%#)',
    async (format) => {
      const { corrects } = editableRunDescription(withoutIds(SAFE)).lesson!;
      const corrected = lessonOf([UNSAFE], { lesson: 'Quiz', version: '1', corrects });
      const lines = [
        format(lineOf(withoutIds(SAFE), 'Ann')),
        lineOf(corrected, 'Bo'),
        format(lineOf(withoutIds(WHO, SAFE), 'Cy')),
      ];
      expect(await namesByTable(lines)).toEqual(['Ann,Bo', 'Cy']);
    },
  );
});
