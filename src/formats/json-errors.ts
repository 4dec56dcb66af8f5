import type { JsonMistake, Place, Read } from '../core/history/schema.js';

/** On failure, reports the position of the first error and, if possible, its likely cause. */
export function parseJson(text: string): Read<unknown> {
  try {
    return { ok: true, value: JSON.parse(text) as unknown };
  } catch {
    const { at, mistake } = mistakeIn(text, errorIn(text));
    const named = mistake === null ? {} : { mistake };
    return { ok: false, problems: [{ kind: 'no-json', ...placeIn(text, at), ...named }] };
  }
}

/** Both are counted from 1. */
function placeIn(text: string, position: number): Place {
  const lines = text.slice(0, position).split('\n');
  return { line: lines.length, column: (lines.at(-1)?.length ?? 0) + 1 };
}

/** The position of the first replacement character (U+FFFD); null if there is none. */
export function garbledIn(text: string): Place | null {
  const at = text.indexOf('\uFFFD');
  return at < 0 ? null : placeIn(text, at);
}

/** Characters that word processors and Chinese keyboards produce in place of JSON's. */
const MISTAKES: readonly (readonly [JsonMistake, RegExp])[] = [
  ['quotes', /^[“”„‟‘’'«»「」『』＂`]/],
  ['full-width', /^[，、：；。｛｝［］【】（）０-９－]/],
  ['space', /^(?![ \t\n\r])[\s\u200b-\u200f\u2060\ufeff]/],
  ['comment', /^(?:\/\/|\/\*|#)/],
];

/** Finds the likely cause of an error, which can be earlier in the line. */
function mistakeIn(
  text: string,
  { at, wants }: { readonly at: number; readonly wants: string },
): { readonly at: number; readonly mistake: JsonMistake | null } {
  const here = text.slice(at, at + 2);
  const [mark] = MISTAKES.find(([, one]) => one.test(here)) ?? [];
  if (mark !== undefined) return { at, mistake: mark };
  const before = text.slice(0, at).trimEnd();
  if (before.endsWith(',') && /^[}\],]/.test(here)) {
    return { at: before.length - 1, mistake: 'extra-comma' };
  }
  if (wants.startsWith(',') && /^["{[]/.test(here)) return { at, mistake: 'missing-comma' };
  // A string that is closed with a curly quote continues up to the next straight one.
  const line = text.lastIndexOf('\n', at - 1) + 1;
  const curly = (text.slice(line).split('\n', 1)[0] ?? '').search(
    /[“”„＂](?=\s*(?:[,:}\]，：]|$))/,
  );
  if (curly >= 0 && (here.startsWith('"') || before.endsWith('"'))) {
    return { at: line + curly, mistake: 'quotes' };
  }
  return { at, mistake: at === text.length ? 'unfinished' : null };
}

const TOKEN =
  /(?<mark>[{}[\],:])|(?<text>"(?:[ !#-[\]-\uffff]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*")|(?<word>-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?(?![\w.])|(?:true|false|null)\b)/y;
const BLANKS = /[ \t\n\r]*/y;

/** Token kinds that can start a value: `{`, `[`, `t` for a string, `w` for a number or keyword. */
const VALUE = '{[tw';

/**
 * The position of the first invalid character, or the end of the text if something is missing, and what would be
 * possible there. Browsers report it differently, or not at all.
 */
function errorIn(text: string): { readonly at: number; readonly wants: string } {
  const open: string[] = [];
  const afterValue = () => (open.length === 0 ? '' : `,${open.at(-1) === '{' ? '}' : ']'}`);
  let next = VALUE;
  let at = 0;
  for (;;) {
    BLANKS.lastIndex = at;
    BLANKS.test(text);
    TOKEN.lastIndex = BLANKS.lastIndex;
    at = TOKEN.lastIndex;
    const groups = TOKEN.exec(text)?.groups;
    if (groups === undefined) return { at, wants: next };
    // A string before a colon is a key.
    const kind =
      groups['mark'] ?? (groups['word'] === undefined ? (next[0] === 'k' ? 'k' : 't') : 'w');
    if (!next.includes(kind)) return { at, wants: next };
    at = TOKEN.lastIndex;
    if (kind === '{' || kind === '[') open.push(kind);
    if (kind === '}' || kind === ']') open.pop();
    if (kind === '{') next = 'k}';
    else if (kind === '[') next = `${VALUE}]`;
    else if (kind === ',') next = open.at(-1) === '{' ? 'k' : VALUE;
    else if (kind === ':') next = VALUE;
    else if (kind === 'k') next = ':';
    else next = afterValue();
  }
}
