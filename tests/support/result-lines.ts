import { toBase64url } from '@exodus/bytes/base64.js';
import {
  locateResultLines,
  readResultLine,
  type LocatedLine,
  type ResultLineContent,
} from '../../src/formats/find-result-lines.js';
import { resultChecksum, type LessonResult } from '../../src/formats/lesson-result.js';
import { parseResultLine } from '../../src/formats/parse-result-line.js';

/** Finds and parses all result lines in a text. */
export const findResultLines = (text: string): readonly (LocatedLine & ResultLineContent)[] =>
  locateResultLines(text).map((one) => ({ ...one, ...readResultLine(one.line) }));

/** Encodes any value as a line with a correct checksum. */
export function lineOf(content: unknown): string {
  const text = toBase64url(new TextEncoder().encode(JSON.stringify(content)));
  return `R1.${text}.${resultChecksum(text)}`;
}

/** The fields of an old line, in its order. The lists are indexed by question id. */
const OLD_FIELDS = {
  about: 'Mine',
  studentName: 'Ada',
  word: '',
  firstAnswers: [],
  correctAnswers: [],
  minutes: 5,
  run: null,
  at: null,
  version: null,
  answerTexts: null,
  title: null,
  wrote: null,
  restarts: null,
};

type OldFields = Partial<Record<keyof typeof OLD_FIELDS | 'exercise', unknown>>;

/** Writes a line as earlier releases did. */
export const oldLineOf = (fields: OldFields): string =>
  lineOf(Object.values({ ...OLD_FIELDS, ...fields }));

export const oldResultOf = (fields: OldFields): LessonResult => parseResultLine(oldLineOf(fields))!;
