export type TextDirection = 'ltr' | 'rtl';

/** Matches a letter of Hebrew, Arabic or another script that is written from right to left. */
export const RIGHT_TO_LEFT_LETTER =
  /(?=\p{L})[\u0590-\u08FF\uFB1D-\uFDFF\uFE70-\uFEFC\u{1E800}-\u{1EFFF}]/u;

const RIGHT_TO_LEFT_START = new RegExp(
  `^\\s*(?:[\\u200F\\u061C]|${RIGHT_TO_LEFT_LETTER.source})`,
  'u',
);

/** Text that is the same in every language: web addresses, commands, and names such as S1, x or RequestVote. */
const NOTATION = /(?:https?:\/\/|www\.)\S+|\S+ \+?= \S+|\b(?:\w+[A-Z\d]\w*|\w)\b/g;
const QUOTATION = /“.*?”|".*?"/g;
const WORD = /\p{sc=Han}|\p{L}[\p{L}\p{M}]*/gu;

/**
 * Text that starts with a right-to-left letter or mark is right-to-left. Other text has the direction of most of its
 * words, or `fallback` if it has none, because its first letter often belongs to a server's name.
 */
export function textDirectionOf(text: string, fallback: TextDirection = 'ltr'): TextDirection {
  if (RIGHT_TO_LEFT_START.test(text)) return 'rtl';
  const words = wordsOf(text.replaceAll(QUOTATION, ' ')) ?? wordsOf(text);
  if (words === null) return fallback;
  // Right-to-left text borrows English terms far more often than the reverse, so two words in five are enough.
  const share = words.filter((word) => RIGHT_TO_LEFT_LETTER.test(word)).length / words.length;
  return share >= 0.4 ? 'rtl' : 'ltr';
}

function wordsOf(text: string): readonly string[] | null {
  return text.replaceAll(NOTATION, ' ').match(WORD);
}
