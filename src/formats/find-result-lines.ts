import { fromBase64Url } from './deflate-base64url.js';
import {
  parseResultLine,
  RESULT_LINE_PREFIX,
  resultChecksum,
  type LessonResult,
} from './lesson-result.js';

/** A line found in a text that a teacher has pasted. */
export interface SubmittedResultLine {
  readonly line: string;
  /** The line of the text in which it begins, counted from 1. */
  readonly at: number;
  /** Null if it is damaged or incomplete. */
  readonly result: LessonResult | null;
  /** The student's name, as far as it is legible. */
  readonly who: string | null;
}

/** Characters that e-mail inserts into a line: line breaks, `>` for quoting, and `=` for soft breaks. */
const EMAIL_NOISE = /[\s>=]/g;

const RESULT_LINE = /R1\.([\w\s>=-]*)\.([\w\s>=-]*)/y;

/**
 * Finds all submitted lines in a text, without duplicates, even between other words or with line breaks from e-mail.
 * Damaged lines are included, and so are those whose beginning is missing.
 */
export function findResultLines(text: string): readonly SubmittedResultLine[] {
  const found = new Map<string, SubmittedResultLine>();
  const add = (line: string, position: number) => {
    const result = parseResultLine(line);
    const at = text.slice(0, position).split('\n').length;
    if (!found.has(line))
      found.set(line, { line, at, result, who: result?.who ?? findStudentName(line) });
  };
  let end = 0;
  const addDamaged = (until: number) => {
    for (const { 0: part, index } of text.slice(end, until).matchAll(DAMAGED_LINE)) {
      const line = part.replaceAll(EMAIL_NOISE, '');
      if (line.startsWith(RESULT_LINE_PREFIX) || isResultFragment(line)) add(line, end + index);
    }
  };
  for (
    let at = text.indexOf(RESULT_LINE_PREFIX);
    at >= 0;
    at = text.indexOf(RESULT_LINE_PREFIX, Math.max(at + 1, end))
  ) {
    const intact = intactLineAt(text, at);
    if (intact === null) continue;
    addDamaged(at);
    add(intact.line, at);
    ({ end } = intact);
  }
  addDamaged(text.length);
  return [...found.values()].toSorted((a, b) => a.at - b.at);
}

/** The undamaged line at a position, and the position after it; null if there is none. */
function intactLineAt(text: string, at: number): { line: string; end: number } | null {
  RESULT_LINE.lastIndex = at;
  const [match = '', content = '', rest = ''] = RESULT_LINE.exec(text) ?? [];
  const packed = content.replaceAll(EMAIL_NOISE, '');
  const checksum = resultChecksum(packed);
  let length = 0;
  for (
    let checksumSoFar = '';
    checksumSoFar.length < checksum.length && length < rest.length;
    length++
  ) {
    checksumSoFar += (rest[length] ?? '').replace(EMAIL_NOISE, '');
    if (checksumSoFar === checksum) {
      return {
        line: `${RESULT_LINE_PREFIX}${packed}.${checksum}`,
        end: at + match.length - rest.length + length + 1,
      };
    }
  }
  return null;
}

/** A line break that e-mail has made: it follows at most 80 characters, and no checksum. */
const EMAIL_LINE_BREAK = String.raw`(?<![\w.-]{81}|\.\w{1,7})=?[^\S\n]*\n(?:>|[^\S\n])*(?!R1\.)`;
const LINE_FRAGMENT = String.raw`[\w-]{24,}(?:\.\w{1,7})?`;

/** A result's prefix or a word too long for prose, with its continuation on further lines. */
const DAMAGED_LINE = new RegExp(
  String.raw`(?:R1\.[\w.-]*|${LINE_FRAGMENT})(?:${EMAIL_LINE_BREAK}${LINE_FRAGMENT})*`,
  'g',
);

/** If characters are missing at the beginning, base64 is misaligned, so all four offsets are tried. */
function decodeDamagedLine(line: string): readonly string[] {
  const [packed = ''] = line.replace(RESULT_LINE_PREFIX, '').split('.');
  return [0, 1, 2, 3].map((shift) => {
    const encoded = packed.slice(shift);
    try {
      // A single character at the end encodes nothing.
      const decodable = encoded.length % 4 === 1 ? encoded.slice(0, -1) : encoded;
      return new TextDecoder().decode(fromBase64Url(decodable));
    } catch {
      return '';
    }
  });
}

/** Tells a part of a result from other long words, such as URLs. */
const isResultFragment = (line: string): boolean =>
  decodeDamagedLine(line).some((text) => /","|",\[|\],\[/.test(text));

/** The name is the second string of the content, which is also the last but one before the first list. */
function findStudentName(line: string): string | null {
  const name = /^\["[^"]*","([^"\uFFFD]+)"|"([^"\uFFFD]+)","[^"]*",\[/;
  const [, first, last] =
    decodeDamagedLine(line)
      .map((text) => name.exec(text))
      .find((match) => match !== null) ?? [];
  return first ?? last ?? null;
}
