import { describe, expect, it } from 'vitest';
import { parseResultLine } from '../../src/formats/parse-result-line.js';
import { lineOf, oldLineOf } from '../support/result-lines.js';

/** The fields of an old line, in the order in which it holds them. */
const FIELDS = {
  about: 'majority',
  studentName: 'Ann',
  word: '',
  firstAnswers: [1, null],
  correctAnswers: [1, 0],
  minutes: 7,
  run: null,
  at: 1_700_000_000,
  version: '2',
  answerTexts: [['Who wins?', 'S1'], null],
  title: 'More than half',
  wrote: [['Why?', 'Two of three']],
  restarts: 1,
};

const RESULT = {
  about: 'majority',
  studentName: 'Ann',
  choices: [
    { id: 0, chosen: 1, correct: [1], ask: 'Who wins?', answer: 'S1' },
    { id: 1, chosen: null, correct: [0] },
  ],
  minutes: 7,
  run: null,
  finishedAt: 1_700_000_000_000,
  version: '2',
  title: 'More than half',
  written: [{ ask: 'Why?', text: 'Two of three' }],
  restarts: 1,
};

const parseWith = (changes: object) => parseResultLine(oldLineOf({ ...FIELDS, ...changes }));

const parseDetails = (details: object) =>
  parseResultLine(lineOf(['Mine', 'Ann', { choices: [[0, 1, [1]]], ...details }]));

describe('A result line with a correct checksum', () => {
  it('is read even if it has a field that is not known', () => {
    expect(parseDetails({ more: 1 })).toEqual({
      about: 'Mine',
      studentName: 'Ann',
      choices: [{ id: 0, chosen: 1, correct: [1] }],
      run: null,
    });
  });

  it.each([
    { choices: undefined },
    { choices: [1] },
    { choices: [[0, '1', [1]]] },
    { choices: [[0, 1, 1]] },
    { choices: [[0, 1, [1], 7]] },
    { written: [{ ask: 'Why?' }] },
    { finishedAt: 1e16 },
  ])('is refused if it has %j', (details) => {
    expect(parseDetails(details)).toBeNull();
  });
});

describe('An old result line with a correct checksum', () => {
  it('gives all its fields', () => {
    expect(parseWith({})).toEqual(RESULT);
    expect(parseWith({ word: 'cs101' })).toEqual({ ...RESULT, codeWord: 'cs101' });
  });

  it('names a built-in lesson by its ID instead of its title', () => {
    expect(parseWith({ about: 'Figure 8', answerTexts: null, title: null })?.about).toBe(
      'own-term',
    );
    expect(parseWith({ about: 'Figure 8' })?.about).toBe('Figure 8');
  });

  it('shows where a text was cut', () => {
    const [cut, whole, long] = ['x'.repeat(100), 'x'.repeat(99), 'x'.repeat(500)];
    expect(parseWith({ answerTexts: [[cut, whole]], wrote: [['Why?', long]] })).toMatchObject({
      choices: [{ ask: `${cut}…`, answer: whole }, {}],
      written: [{ text: `${long}…` }],
    });
  });

  it.each([
    { about: 1 },
    { studentName: null },
    { firstAnswers: ['1'] },
    { firstAnswers: 1 },
    { correctAnswers: [0.5] },
    { correctAnswers: {} },
    { minutes: '7' },
    { run: 1 },
    { exercise: { generator: 1 } },
    { about: 'log-exercise' },
  ])('is refused if it has %j', (changes) => {
    expect(parseWith(changes)).toBeNull();
  });

  const withoutTexts = {
    choices: RESULT.choices.map(({ id, chosen, correct }) => ({ id, chosen, correct })),
  };

  it.each([
    ['at', 1.5, { finishedAt: undefined }],
    ['version', 2, { version: undefined }],
    ['title', null, { title: 'majority' }],
    ['answerTexts', 'S1', withoutTexts],
    ['answerTexts', ['ab'], withoutTexts],
    ['answerTexts', [['Who wins?']], withoutTexts],
    ['wrote', [['Why?', 2]], { written: undefined }],
    ['restarts', 0, { restarts: undefined }],
    ['restarts', '1', { restarts: undefined }],
  ])('loses only the optional field %s if that is %j', (field, value, lost) => {
    expect(parseWith({ [field]: value })).toEqual({ ...RESULT, ...lost });
  });

  it.each([
    [[3, 5], { answered: 3, questions: 5 }],
    [[0, 5], { answered: 0, questions: 5 }],
    [[5, 5], { answered: 5, questions: 5 }],
    [[1, 1], { answered: 1, questions: 1 }],
    [[6, 5], undefined],
    [[-1, 5], undefined],
    [[0, 0], undefined],
  ])('reads %j after the answers as the participation %j', (counts, participation) => {
    const firstAnswers = [...FIELDS.firstAnswers, ...counts];
    expect(parseWith({ firstAnswers })).toEqual({ ...RESULT, participation });
  });

  it('is refused if its content is not a list', () => {
    expect(parseResultLine(lineOf(FIELDS))).toBeNull();
  });

  it('is refused if it has another prefix', () => {
    expect(parseResultLine(lineOf(Object.values(FIELDS)).replace('R1', 'R2'))).toBeNull();
  });
});
