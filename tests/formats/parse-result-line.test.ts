import { describe, expect, it } from 'vitest';
import { toBase64Url } from '../../src/formats/deflate-base64url.js';
import { formatResultLine, resultChecksum } from '../../src/formats/lesson-result.js';
import { parseResultLine } from '../../src/formats/parse-result-line.js';

/** The fields of a line, in the order in which it holds them. */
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

/** Encodes any value as a line with a correct checksum. */
function lineOf(content: unknown): string {
  const text = toBase64Url(new TextEncoder().encode(JSON.stringify(content)));
  return `R1.${text}.${resultChecksum(text)}`;
}

const parseWith = (changes: object) =>
  parseResultLine(lineOf(Object.values({ ...FIELDS, ...changes })));

describe('A result line with a correct checksum', () => {
  it('gives all its fields', () => {
    expect(parseWith({})).toEqual(FIELDS);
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

  it.each([
    ['at', 1.5],
    ['version', 2],
    ['title', null],
    ['answerTexts', 'S1'],
    ['answerTexts', ['ab']],
    ['answerTexts', [['Who wins?']]],
    ['wrote', [['Why?', 2]]],
    ['restarts', 0],
    ['restarts', '1'],
  ])('loses only the optional field %s if that is %j', (field, value) => {
    expect(parseWith({ [field]: value })).toEqual({ ...FIELDS, [field]: undefined });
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
    expect(parseWith({ firstAnswers })).toEqual({ ...FIELDS, participation });
  });

  it('is written with no field that release c7e6b734 would refuse', () => {
    const result = { ...parseWith({})!, participation: { answered: 3, questions: 5 } };
    const fields = { ...FIELDS, firstAnswers: [1, null, 3, 5] };
    expect(formatResultLine(result)).toBe(lineOf(Object.values(fields)));
  });

  it('is refused if its content is not a list', () => {
    expect(parseResultLine(lineOf(FIELDS))).toBeNull();
  });

  it('is refused if it has another prefix', () => {
    expect(parseResultLine(lineOf(Object.values(FIELDS)).replace('R1', 'R2'))).toBeNull();
  });
});
