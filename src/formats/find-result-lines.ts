import { fromBase64url } from '@exodus/bytes/base64.js';
import { parseResultLine } from './parse-result-line.js';
import { RESULT_LINE_PREFIX, resultChecksum, type LessonResult } from './lesson-result.js';

/** What a student's result line says. */
export interface ResultLineContent {
  /** The parsed result, or null if the line is damaged or incomplete. */
  readonly result: LessonResult | null;
  /** The student's name and the lesson's ID, or null if they are not legible. */
  readonly studentName: string | null;
  readonly about: string | null;
}

/** A line without e-mail noise, found in text that a teacher has pasted. */
export interface LocatedLine {
  readonly line: string;
  /** The line number at which the result begins in the pasted text, counted from 1. */
  readonly at: number;
}

/** Characters that e-mail inserts into a line: line breaks, `>` for quoting, and `=` for soft breaks. */
const EMAIL_NOISE = /[\s>=]/g;

const RESULT_LINE = /R1\.([\w\s>=-]*)\.([\w\s>=-]*)/y;

/**
 * Finds all submitted lines in a text, without duplicates, even between other words or with line breaks from e-mail.
 * Damaged lines are included, and so are those whose beginning is missing.
 */
export function locateResultLines(text: string): readonly LocatedLine[] {
  const found = new Map<string, LocatedLine>();
  let [at, countedUpTo] = [1, 0];
  for (const { line, start } of allLinesIn(text)) {
    if (found.has(line)) continue;
    at += text.slice(countedUpTo, start).split('\n').length - 1;
    countedUpTo = start;
    found.set(line, { line, at });
  }
  return [...found.values()];
}

/** Parses a line, or recovers whose result it is if the line is damaged. */
export function readResultLine(line: string): ResultLineContent {
  const result = parseResultLine(line);
  if (result !== null) return { result, studentName: result.studentName, about: result.about };
  const texts = decodeDamagedLine(line);
  const studentName = findString(texts, NAME_AFTER_START) ?? findString(texts, NAME_BEFORE_ANSWERS);
  return { result, studentName, about: findString(texts, ABOUT) };
}

/** A line without e-mail noise, and its position in the text. */
interface LineInText {
  readonly line: string;
  readonly start: number;
}

/** The intact lines, and the damaged ones between them, in the order of the text. */
function* allLinesIn(text: string): Generator<LineInText> {
  let end = 0;
  for (const { index: start } of text.matchAll(/R1\./g)) {
    const intact = start < end ? null : intactLineAt(text, start);
    if (intact === null) continue;
    yield* damagedLinesIn(text, end, start);
    yield { line: intact.line, start };
    end = intact.end;
  }
  yield* damagedLinesIn(text, end, text.length);
}

function damagedLinesIn(text: string, from: number, to: number): readonly LineInText[] {
  return [...text.slice(from, to).matchAll(DAMAGED_LINE)]
    .flatMap(({ 0: part, index }) => splitAtNames(part, from + index))
    .filter(({ line }) => line.startsWith(RESULT_LINE_PREFIX) || isResultFragment(line));
}

/** A name and the start of its answers fit in this many wrapped rows. */
const ROWS_PER_NAME = 4;

const nameBeforeAnswersIn = (rows: readonly LineInText[]): string | null =>
  findString(decodeDamagedLine(rows.map(({ line }) => line).join('')), NAME_BEFORE_ANSWERS);

/** Splits wrapped rows into damaged lines. A result has one name, so the row with another name begins the next. */
function splitAtNames(part: string, start: number): readonly LineInText[] {
  const rows = [...part.matchAll(/.+/g)]
    .map(({ 0: row, index }) => ({ line: row.replaceAll(EMAIL_NOISE, ''), start: start + index }))
    .filter(({ line }) => line !== '');
  const nameFrom = (row: number): string | null =>
    nameBeforeAnswersIn(rows.slice(row, row + ROWS_PER_NAME));
  const starts = rows
    .map((_, row) => row)
    .filter(
      (row) => rows.length > 1 && nameFrom(row) !== null && nameFrom(row + 1) !== nameFrom(row),
    );
  // The rows before the first name belong to it, unless they begin with a name whose answers were cut off.
  const before = rows.slice(0, starts[0]).map(({ line }) => line);
  const earlierName = findString(decodeDamagedLine(before.join('')), NAME_AFTER_START);
  const hasOwnName = earlierName !== null && earlierName !== nameFrom(starts[0] ?? 0);
  return [0, ...starts.slice(hasOwnName ? 0 : 1)].map((first, i, all) => ({
    line: rows
      .slice(first, all[i + 1])
      .map(({ line }) => line)
      .join(''),
    start: rows[first]!.start,
  }));
}

/** The undamaged line at a position, and the position after it; null if there is none. */
function intactLineAt(text: string, at: number): { line: string; end: number } | null {
  RESULT_LINE.lastIndex = at;
  const [match = '', content = '', rest = ''] = RESULT_LINE.exec(text) ?? [];
  const packed = content.replaceAll(EMAIL_NOISE, '');
  const checksum = resultChecksum(packed);
  let checksumSoFar = '';
  for (let i = 0; i < rest.length && checksumSoFar.length < checksum.length; i++) {
    checksumSoFar += rest.charAt(i).replace(EMAIL_NOISE, '');
    if (checksumSoFar !== checksum) continue;
    const end = at + match.length - rest.length + i + 1;
    return { line: `${RESULT_LINE_PREFIX}${packed}.${checksum}`, end };
  }
  return null;
}

/**
 * Matches a line break that e-mail wrapping inserted into a result line. A break does not count as wrapping if it
 * follows the checksum, or is next to more than 80 unbroken characters.
 */
const EMAIL_LINE_BREAK = String.raw`(?<![\w.-]{81}|\.\w{1,7})=?[^\S\n]*\n(?:>|[^\S\n])*(?!R1\.|[\w.-]{81})`;
/** Fails where the next result begins. Content can end with `R1` too, but only a short checksum follows it. */
const BEFORE_NEXT_LINE = String.raw`(?!R1\.[\w-]{8})`;
const LINE_FRAGMENT = String.raw`(?:${BEFORE_NEXT_LINE}[\w-]){24,}(?:\.(?:${BEFORE_NEXT_LINE}\w){1,7})?`;

/**
 * Matches a possibly damaged result line, which may be wrapped over several lines. It starts with `R1.`, or with a word
 * that is too long for prose.
 */
const DAMAGED_LINE = new RegExp(
  String.raw`(?:R1\.(?:${BEFORE_NEXT_LINE}[\w.-])*|${LINE_FRAGMENT})(?:${EMAIL_LINE_BREAK}${LINE_FRAGMENT})*`,
  'g',
);

/** Decodes a damaged line at all four base64 offsets, because missing leading characters misalign it. */
function decodeDamagedLine(line: string): readonly string[] {
  const [packed = ''] = line.replace(RESULT_LINE_PREFIX, '').split('.');
  return [0, 1, 2, 3].map((shift) => {
    const encoded = packed.slice(shift);
    try {
      // Fill the last group of four with zeros, because a cut group is not valid base64.
      const decodable = encoded.padEnd(Math.ceil(encoded.length / 4) * 4, 'A');
      return new TextDecoder().decode(fromBase64url(decodable));
    } catch {
      return '';
    }
  });
}

/** True if a long word decodes to part of a result, unlike a URL, for example. */
const isResultFragment = (line: string): boolean =>
  decodeDamagedLine(line).some((text) => /","|",\[|\],\[/.test(text));

const JSON_STRING = String.raw`"(?:[^"\\\uFFFD]|\\.)*"`;

const ABOUT = new RegExp(String.raw`^\[(${JSON_STRING}),`);
const NAME_AFTER_START = new RegExp(String.raw`^\["(?:[^"\\]|\\.)*",(${JSON_STRING})(?:,|$)`);

/** Finds the name if the line's beginning is missing. A code word may stand between the name and the answers. */
const NAME_BEFORE_ANSWERS = new RegExp(
  String.raw`(?:^|,)(${JSON_STRING}),(?:\{"choices"|${JSON_STRING},\[)`,
);

/** Returns the first string that a pattern captures in any of the texts, without its quotes and escapes. */
function findString(texts: readonly string[], pattern: RegExp): string | null {
  const [found = '""'] = texts.flatMap((text) => pattern.exec(text)?.[1] ?? []);
  try {
    return (JSON.parse(found) as string) || null;
  } catch {
    return null;
  }
}
