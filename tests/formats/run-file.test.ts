import { describe, expect, it } from 'vitest';
import {
  findUndecodableCharacter,
  parseJsonWithDiagnosis,
} from '../../src/formats/diagnose-json-errors.js';
import { looksLikeRunFile, MAX_RUN_FILE_BYTES, parseRunFile } from '../../src/formats/run-file.js';

const firstProblemIn = (text: string, size = text.length) => {
  const parsed = parseRunFile(text, size);
  return parsed.ok ? null : parsed.problems[0]?.kind;
};

describe('A run file', () => {
  it('may have exactly the largest size', () => {
    const text = '{"raftarium":1,"seed":1}';
    expect(firstProblemIn(text, MAX_RUN_FILE_BYTES)).toBeNull();
    expect(firstProblemIn(text, MAX_RUN_FILE_BYTES + 1)).toBe('too-large');
  });

  it.each([
    ['{"seed":1}', 'no-version'],
    ['{"raftarium":0,"seed":1}', 'no-version'],
    ['{"raftarium":1.5,"seed":1}', 'no-version'],
    ['{"raftarium":[1],"seed":1}', 'no-version'],
    ['{"raftarium":"one","seed":1}', 'no-version'],
    ['{"raftarium":"1","seed":1}', 'quoted-version'],
  ])('%s has the problem %s', (text, kind) => {
    expect(firstProblemIn(text)).toBe(kind);
  });

  it.each(['{"name":"Ann"}', 'null'])(
    'is not said to lack only its version if it is %s',
    (text) => {
      expect(firstProblemIn(text)).not.toBe('no-version');
    },
  );

  it.each([
    ['{"seed":1}', true],
    ['{"seed":', true],
    ['{\n{"seed":1}', true],
    ['{"seed":1}\nThe end', true],
    ['Here it is: {"raftarium":1}', true],
    ['{"name":"Ann"}', false],
    ['{"seed":1}\n{"seed":2}', false],
    ['S1: 1 1 2', false],
  ])('is recognized in %j: %s', (text, isRecognized) => {
    expect(looksLikeRunFile(text)).toBe(isRecognized);
  });
});

describe('A syntax error in JSON', () => {
  it.each([
    ['{"a": "b”, "c": 1}', 9, 'quotes'],
    ['{"a": "b”}', 9, 'quotes'],
    ['{"a": 1,}', 8, 'extra-comma'],
    ['[1,,2]', 3, 'extra-comma'],
    ['{"a": 1 "b": 2}', 9, 'missing-comma'],
    ['{"a": 1', 8, 'unfinished'],
    ['{"a" "b"}', 6, undefined],
    ['{"a": 1 b}', 9, undefined],
    ['[1, b]', 5, undefined],
    ['{"a": }', 7, undefined],
    ['{"a": 1, b: "“c”}', 10, undefined],
  ])('in %s is in column %i, with the cause %s', (text, column, mistake) => {
    expect(parseJsonWithDiagnosis(text)).toEqual({
      ok: false,
      problems: [{ kind: 'no-json', line: 1, column, mistake }],
    });
  });

  it('is reported even after very many open brackets', () => {
    expect(parseJsonWithDiagnosis('['.repeat(100_000))).toMatchObject({
      problems: [{ mistake: 'unfinished' }],
    });
  });
});

it('An undecodable character is found even if it is the first', () => {
  expect(findUndecodableCharacter('\uFFFD{}')).toEqual({ line: 1, column: 1 });
  expect(findUndecodableCharacter('{}')).toBeNull();
});
