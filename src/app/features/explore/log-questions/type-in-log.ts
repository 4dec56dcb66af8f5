import type { TermLog } from '../../../../teaching/log-questions/log-question.js';

/**
 * How typed digits are grouped. Each digit is an entry, as in `112`, until the user types a separator. From then on,
 * consecutive digits form one term, as in `9 11 12`.
 */
export type DigitGroupingMode = 'digits' | 'after-space' | 'after-comma' | 'in-number';

export interface LogFieldState {
  readonly log: TermLog;
  /** The number of entries before the caret. */
  readonly caret: number;
  readonly mode: DigitGroupingMode;
}

/** The text in a log's field. Every term ends with a space, so a typed digit never touches the term before it. */
export const fieldTextOf = (log: TermLog): string => log.map((term) => `${term} `).join('');

export const parseTermNumbers = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);

/**
 * Parses a log's text field after the browser has edited it. `typed` is the inserted character, or empty after a
 * deletion. If the character is neither a digit nor a separator, the raw text is returned, so that the input is not
 * lost.
 */
export function parseEditedLogField(
  beforeCaret: string,
  afterCaret: string,
  typed: string,
  mode: DigitGroupingMode,
): LogFieldState | string {
  const terms = parseTermNumbers(beforeCaret.slice(0, beforeCaret.length - typed.length));
  const result = (next: DigitGroupingMode): LogFieldState => ({
    log: [...terms, ...parseTermNumbers(afterCaret)],
    caret: terms.length,
    mode: next,
  });
  // Convert the full-width characters of a Chinese keyboard to ASCII.
  const character = typed.normalize('NFKC').replace('、', ',');
  if (character === '') {
    // Backspace has deleted the space after a term, so delete the whole term.
    if (/\d$/.test(beforeCaret)) terms.pop();
    return result('digits');
  }
  if (character === ' ') return result(mode === 'after-comma' ? mode : 'after-space');
  // Two commas in a row denote a missing entry, so return the raw text.
  if (character === ',')
    return mode === 'after-comma' ? `${beforeCaret},${afterCaret}` : result('after-comma');
  if (!/^\d$/.test(character)) return beforeCaret + afterCaret;
  // Append a 0 to the previous term even in `digits` mode, because no term begins with 0.
  const continuesTerm = mode === 'in-number' || (mode === 'digits' && character === '0');
  terms.push(10 * (continuesTerm ? (terms.pop() ?? 0) : 0) + Number(character));
  return result(mode === 'digits' ? mode : 'in-number');
}
