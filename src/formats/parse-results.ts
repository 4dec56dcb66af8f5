import { fromBase64Url } from './deflate.js';
import { fromLine, MARK, sumOf, type Result } from './lesson-result.js';

/** A line found in a text that a teacher has pasted. */
export interface Submitted {
  readonly line: string;
  /** The line of the text in which it begins, counted from 1. */
  readonly at: number;
  /** Null if it is damaged or incomplete. */
  readonly result: Result | null;
  /** The student's name, as far as it is legible. */
  readonly who: string | null;
}

/** Characters that e-mail inserts into a line: line breaks, `>` for quoting, and `=` for soft breaks. */
const GAPS = /[\s>=]/g;

const LINE = /R1\.([\w\s>=-]*)\.([\w\s>=-]*)/y;

/**
 * Finds all submitted lines in a text, without duplicates, even between other words or with line breaks from e-mail.
 * Damaged lines are included, and so are those whose beginning is missing.
 */
export function submittedIn(text: string): readonly Submitted[] {
  const found = new Map<string, Submitted>();
  const add = (line: string, position: number) => {
    const result = fromLine(line);
    const at = text.slice(0, position).split('\n').length;
    if (!found.has(line)) found.set(line, { line, at, result, who: result?.who ?? nameIn(line) });
  };
  let end = 0;
  const addDamaged = (until: number) => {
    for (const { 0: part, index } of text.slice(end, until).matchAll(DAMAGED)) {
      const line = part.replaceAll(GAPS, '');
      if (line.startsWith(MARK) || isPart(line)) add(line, end + index);
    }
  };
  for (let at = text.indexOf(MARK); at >= 0; at = text.indexOf(MARK, Math.max(at + 1, end))) {
    const whole = wholeLineAt(text, at);
    if (whole === null) continue;
    addDamaged(at);
    add(whole.line, at);
    ({ end } = whole);
  }
  addDamaged(text.length);
  return [...found.values()].toSorted((a, b) => a.at - b.at);
}

/** The undamaged line at a position, and the position after it; null if there is none. */
function wholeLineAt(text: string, at: number): { line: string; end: number } | null {
  LINE.lastIndex = at;
  const [all = '', content = '', rest = ''] = LINE.exec(text) ?? [];
  const packed = content.replaceAll(GAPS, '');
  const sum = sumOf(packed);
  let length = 0;
  for (let read = ''; read.length < sum.length && length < rest.length; length++) {
    read += (rest[length] ?? '').replace(GAPS, '');
    if (read === sum) {
      return { line: `${MARK}${packed}.${sum}`, end: at + all.length - rest.length + length + 1 };
    }
  }
  return null;
}

/** A line break that e-mail has made: it follows at most 80 characters, and no checksum. */
const WRAP = String.raw`(?<![\w.-]{81}|\.\w{1,7})=?[^\S\n]*\n(?:>|[^\S\n])*(?!R1\.)`;
const PIECE = String.raw`[\w-]{24,}(?:\.\w{1,7})?`;

/** A result's prefix or a word too long for prose, with its continuation on further lines. */
const DAMAGED = new RegExp(String.raw`(?:R1\.[\w.-]*|${PIECE})(?:${WRAP}${PIECE})*`, 'g');

/** If characters are missing at the beginning, base64 is misaligned, so all four offsets are tried. */
function contentsOf(line: string): readonly string[] {
  const [packed = ''] = line.replace(MARK, '').split('.');
  return [0, 1, 2, 3].map((shift) => {
    const letters = packed.slice(shift);
    try {
      // A single character at the end encodes nothing.
      const whole = letters.length % 4 === 1 ? letters.slice(0, -1) : letters;
      return new TextDecoder().decode(fromBase64Url(whole));
    } catch {
      return '';
    }
  });
}

/** Tells a part of a result from other long words, such as URLs. */
const isPart = (line: string): boolean =>
  contentsOf(line).some((text) => /","|",\[|\],\[/.test(text));

/** The name is the second string of the content, which is also the last but one before the first list. */
function nameIn(line: string): string | null {
  const name = /^\["[^"]*","([^"\uFFFD]+)"|"([^"\uFFFD]+)","[^"]*",\[/;
  const [, first, last] =
    contentsOf(line)
      .map((text) => name.exec(text))
      .find((one) => one !== null) ?? [];
  return first ?? last ?? null;
}
