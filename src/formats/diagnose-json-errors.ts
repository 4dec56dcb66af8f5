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
  { at, expected }: { readonly at: number; readonly expected: string },
): { readonly at: number; readonly mistake: JsonSyntaxErrorKind | null } {
  const nextChars = text.slice(at, at + 2);
  const [wrongCharacter] = WRONG_CHARACTERS.find(([, pattern]) => pattern.test(nextChars)) ?? [];
  if (wrongCharacter !== undefined) return { at, mistake: wrongCharacter };
  const before = text.slice(0, at).trimEnd();
  if (before.endsWith(',') && /^[}\],]/.test(nextChars)) {
    return { at: before.length - 1, mistake: 'extra-comma' };
  }
  if (expected.startsWith(',') && /^["{[]/.test(nextChars)) return { at, mistake: 'missing-comma' };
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

const TOKEN =
  /(?<mark>[{}[\],:])|(?<text>"(?:[ !#-[\]-\uffff]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*")|(?<word>-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])|(?:true|false|null)\b)/y;
const WHITESPACE = /[ \t\n\r]*/y;

/** Token kinds that can start a value: `{`, `[`, `t` for a string, `w` for a number or keyword. */
const VALUE_TOKENS = '{[tw';

/**
 * Finds the position of the first syntax error, and the tokens that were expected there. Browsers report this
 * inconsistently, or not at all.
 */
function findSyntaxError(text: string): { readonly at: number; readonly expected: string } {
  const openBrackets: string[] = [];
  const afterValue = () =>
    openBrackets.length === 0 ? '' : `,${openBrackets.at(-1) === '{' ? '}' : ']'}`;
  let expected = VALUE_TOKENS;
  let at = 0;
  for (;;) {
    WHITESPACE.lastIndex = at;
    WHITESPACE.test(text);
    TOKEN.lastIndex = WHITESPACE.lastIndex;
    at = TOKEN.lastIndex;
    const groups = TOKEN.exec(text)?.groups;
    if (groups === undefined) return { at, expected };
    // A string before a colon is a key.
    const stringKind = expected[0] === 'k' ? 'k' : 't';
    const kind = groups['mark'] ?? (groups['word'] === undefined ? stringKind : 'w');
    if (!expected.includes(kind)) return { at, expected };
    at = TOKEN.lastIndex;
    if (kind === '{' || kind === '[') openBrackets.push(kind);
    if (kind === '}' || kind === ']') openBrackets.pop();
    if (kind === '{') expected = 'k}';
    else if (kind === '[') expected = `${VALUE_TOKENS}]`;
    else if (kind === ',') expected = openBrackets.at(-1) === '{' ? 'k' : VALUE_TOKENS;
    else if (kind === ':') expected = VALUE_TOKENS;
    else if (kind === 'k') expected = ':';
    else expected = afterValue();
  }
}
