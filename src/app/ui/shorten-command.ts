/* The functions in this file take a command in the form that `shortCommand` returns, such as `x=5` or `get x`. */
import { range } from 'd3';
import { textWidth } from './text-width.js';

/** The parts of a command's text, in order. A write has no verb, and `get x` has no operator or value. */
interface CommandParts {
  readonly verb: string;
  readonly key: string;
  readonly operator: string;
  readonly value: string;
}

/** Returns null for a text that is not a command of the key-value store, such as `no-op`. */
function partsOf(text: string): CommandParts | null {
  const [, verb = '', key = '', operator = '', value = ''] =
    /^(get |del )?([^\s=]+?)(?:(\+?=)(\S+))?$/.exec(text) ?? [];
  return verb === '' && operator === '' ? null : { verb, key, operator, value };
}

export const isKeyValueText = (text: string): boolean => partsOf(text) !== null;

/** Returns whether a command is wider than `x=100`, which is what the diagrams have room for by default. */
export const isLongCommand = (text: string): boolean =>
  textWidth(text, 1, 'mono') > textWidth('x=100', 1, 'mono') && isKeyValueText(text);

/** Splits a command into two lines: the key above the value, or the verb above the key. */
export function commandLines(text: string): readonly string[] {
  const parts = partsOf(text);
  if (parts === null) return [text];
  const { verb, key, operator, value } = parts;
  return operator === '' ? [verb.trim(), key] : [verb + key + operator, value];
}

/** Returns the shortest form of a command that is still useful: its value, or its verb if it has no value. */
export function shortestCommand(text: string): string {
  const parts = partsOf(text);
  if (parts === null) return text;
  const { verb, operator, value } = parts;
  if (operator === '') return `${verb}…`;
  return operator === '=' ? value : operator + value;
}

/**
 * Returns the longest form of a command that `fits`. The key is shortened and then left out, before the value is cut.
 * If there is room, the result keeps the characters in which the command differs from its `rivals`.
 */
export function shortenCommand(
  text: string,
  fits: (text: string) => boolean,
  rivals: readonly string[] = [],
): string {
  if (fits(text)) return text;
  const parts = partsOf(text);
  if (parts === null) return shortenPhrase(text, fits);
  const join = (key: string, value: string) => parts.verb + key + parts.operator + value;
  const formsOf = (part: 'key' | 'value') =>
    wordForms(
      parts[part],
      rivals.map((rival) => partsOf(rival)?.[part] ?? ''),
    );
  const shortest = shortestCommand(text);
  if (!fits(join('…', parts.value)) && fits(shortest)) return shortest;
  const value = formsOf('value').find((form) => fits(join('…', form)));
  if (value === undefined) return shortenPhrase(text, fits);
  return join(formsOf('key').find((form) => fits(join(form, value))) ?? '…', value);
}

/** Lists the ways to write a key or a value, the best first. A form that could also mean a rival comes late. */
function wordForms(word: string, rivals: readonly string[]): readonly string[] {
  const ambiguous = new Set(rivals.filter((rival) => rival !== word).flatMap(cutsOf));
  const cuts = cutsOf(word);
  return [word, ...cuts.filter((cut) => !ambiguous.has(cut)), ...cuts, '…'];
}

/** A number, or a character with its accents. A number is never cut, because the rest would read as another number. */
const UNBREAKABLE = /[+-]?\d+(?:[.,:]\d+)*|\P{M}\p{M}*/gu;

/** Lists a word's beginnings and then its endings, from long to short. `seat12` keeps its number if possible. */
export function cutsOf(word: string): readonly string[] {
  const pieces = word.match(UNBREAKABLE) ?? [];
  const lengths = range(pieces.length - 1, 0, -1);
  const beginnings = lengths.map((length) => `${pieces.slice(0, length).join('')}…`);
  const endings = lengths.map((length) => `…${pieces.slice(-length).join('')}`);
  const last = pieces.at(-1) ?? '';
  const numbered = /\d/.test(last) ? beginnings.slice(1).map((start) => start + last) : [];
  return [...numbered, ...beginnings, ...endings];
}

/** Cuts any text before a space, after an equals sign, or between two letters of its first word. */
function shortenPhrase(text: string, fits: (text: string) => boolean): string {
  const cuts = text.matchAll(/(?= )|(?<==)|(?<=^\p{L}+)(?=\p{L})/gu);
  return Array.from(cuts, ({ index }) => `${text.slice(0, index)}…`).findLast(fits) ?? '…';
}
