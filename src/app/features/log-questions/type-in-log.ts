import type { TermLog } from '../../../teaching/log-questions/log-question.js';

/**
 * Each digit is an entry, as in `112`, until the user types a separator. From then on, digits that follow each other
 * form one term, as in `9 11 12`.
 */
export type TypingMode = 'digits' | 'after-separator' | 'in-number';

export interface TypedLog {
  readonly log: TermLog;
  /** The number of entries before the caret. */
  readonly caret: number;
  readonly mode: TypingMode;
}

/** The text in a log's field. Every term ends with a space, so a typed digit never touches the term before it. */
export const fieldTextOf = (log: TermLog): string => log.map((term) => `${term} `).join('');

export const termsIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);

/** Reads a field after the browser has edited it. `typed` is the inserted text, and is empty after a deletion. */
export function readTypedLog(
  beforeCaret: string,
  afterCaret: string,
  typed: string,
  mode: TypingMode,
): TypedLog {
  const terms = termsIn(beforeCaret.slice(0, beforeCaret.length - typed.length));
  // Backspace has deleted the space after a term, and means the whole term.
  if (typed === '' && /\d$/.test(beforeCaret)) terms.pop();
  let next: TypingMode = typed === '' ? 'digits' : mode;
  // A Chinese keyboard can send wide digits.
  for (const character of typed.normalize('NFKC')) {
    if (!/\d/.test(character)) {
      next = 'after-separator';
      continue;
    }
    // No term begins with 0.
    const continuesTerm = next === 'in-number' || character === '0';
    terms.push(10 * (continuesTerm ? (terms.pop() ?? 0) : 0) + Number(character));
    if (next === 'after-separator') next = 'in-number';
  }
  return { log: [...terms, ...termsIn(afterCaret)], caret: terms.length, mode: next };
}
