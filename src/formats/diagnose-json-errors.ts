import { parse, printParseErrorCode, type ParseError } from 'jsonc-parser';
import type { ValidationResult } from '../core/history/validation.js';
import type { JsonSyntaxErrorKind, LineAndColumn } from '../core/history/validation-problem.js';

/** Parses JSON. On failure, reports the position of the first error and, if possible, its likely cause. */
export function parseJsonWithDiagnosis(text: string): ValidationResult<unknown> {
  try {
    return { ok: true, value: JSON.parse(text) as unknown };
  } catch {
    const { at, mistake } = diagnoseError(text, findSyntaxError(text));
    const diagnosis = mistake === null ? {} : { mistake };
    return {
      ok: false,
      problems: [{ kind: 'no-json', ...lineAndColumnAt(text, at), ...diagnosis }],
    };
  }
}

/** Converts an offset in a text to a line and column, both counted from 1. */
function lineAndColumnAt(text: string, position: number): LineAndColumn {
  const lines = text.slice(0, position).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/** The position of the first replacement character (U+FFFD); null if there is none. */
export function findUndecodableCharacter(text: string): LineAndColumn | null {
  const at = text.indexOf('\uFFFD');
  return at < 0 ? null : lineAndColumnAt(text, at);
}

/** Finds a field that one object of a valid JSON text has twice. `JSON.parse` silently drops the first value. */
export function findRepeatedField(
  text: string,
): (LineAndColumn & { readonly name: string }) | null {
  const openObjects: Set<string>[] = [];
  for (const match of text.matchAll(/("[^"\\]*(?:\\.[^"\\]*)*")(\s*:)?|[{}]/g)) {
    const [token, name = '', colon] = match;
    if (token === '{') openObjects.push(new Set());
    if (token === '}') openObjects.pop();
    if (colon === undefined) continue;
    const names = openObjects.at(-1)!;
    if (names.has(name)) return { name, ...lineAndColumnAt(text, match.index) };
    names.add(name);
  }
  return null;
}

/** Characters that word processors and Chinese keyboards produce in place of JSON's. */
const WRONG_CHARACTERS: readonly (readonly [JsonSyntaxErrorKind, RegExp])[] = [
  ['fence', /^``/],
  ['quotes', /^[“”„‟‘’'«»「」『』＂`]/],
  ['full-width', /^[，、：；。｛｝［］【】（）０-９－]/],
  ['space', /^(?![ \t\n\r])[\s\u200b-\u200f\u2060\ufeff]/],
  ['comment', /^(?:\/\/|\/\*|#)/],
];

/** Finds the likely cause of an error, which can be earlier in the line. */
function diagnoseError(
  text: string,
  { at, expectsComma }: SyntaxErrorPlace,
): { readonly at: number; readonly mistake: JsonSyntaxErrorKind | null } {
  const nextChars = text.slice(at, at + 2);
  const [wrongCharacter] = WRONG_CHARACTERS.find(([, pattern]) => pattern.test(nextChars)) ?? [];
  if (wrongCharacter !== undefined) return { at, mistake: wrongCharacter };
  const before = text.slice(0, at).trimEnd();
  if (before.endsWith(',') && /^[}\],]/.test(nextChars)) {
    return { at: before.length - 1, mistake: 'extra-comma' };
  }
  if (expectsComma && /^["{[]/.test(nextChars)) return { at, mistake: 'missing-comma' };
  // Look for a curly closing quote in the line. It does not end a JSON string, so the parser fails only at the next
  // straight quote.
  const lineStart = text.lastIndexOf('\n', at - 1) + 1;
  const curlyQuoteAt = (text.slice(lineStart).split('\n', 1)[0] ?? '').search(
    /[“”„＂](?=\s*(?:[,:}\]，：]|$))/,
  );
  if (curlyQuoteAt >= 0 && (nextChars.startsWith('"') || before.endsWith('"'))) {
    return { at: lineStart + curlyQuoteAt, mistake: 'quotes' };
  }
  return { at, mistake: at === text.length ? 'unfinished' : null };
}

interface SyntaxErrorPlace {
  readonly at: number;
  readonly expectsComma: boolean;
}

/** Finds the first syntax error. Browsers report its position inconsistently, or not at all. */
function findSyntaxError(text: string): SyntaxErrorPlace {
  const errors: ParseError[] = [];
  try {
    parse(text, errors, { disallowComments: true });
  } catch {
    // The parser is recursive, so thousands of open brackets overflow the stack.
  }
  const [first] = errors;
  return {
    at: first?.offset ?? text.length,
    expectsComma: first !== undefined && printParseErrorCode(first.error) === 'CommaExpected',
  };
}
