/** Splits a text into words and symbols, without spaces and the punctuation of sentences. */
const tokensOf = (text: string): readonly string[] =>
  text.normalize('NFKC').match(/[\p{L}\p{M}]+|\d+(?:[.,]\d+)*|!=|[^\s.,;:?!。、]/gu) ?? [];

/** In a shorter word, one letter often changes the meaning, as in "now" and "not", or "last" and "lost". */
const MIN_LETTERS_FOR_TYPO = 5;

/**
 * True if two words differ only in case, by two swapped letters, or by one letter of a long word. The first letter must
 * be the same ("leads" and "reads"). Other scripts have no such rule: one Chinese character can reverse a sentence.
 */
function isMisspelling(first: string, second: string): boolean {
  const [a, b] = [first.toLowerCase(), second.toLowerCase()];
  if (![a, b].every((word) => /^\p{Script=Latin}{2,}$/u.test(word)) || a[0] !== b[0]) return false;
  if (a === b) return true;
  let at = 0;
  while (a[at] === b[at]) at++;
  const matchAfter = (inA: number, inB: number) => a.slice(at + inA) === b.slice(at + inB);
  if (a[at] === b[at + 1] && a[at + 1] === b[at] && matchAfter(2, 2)) return true;
  const isLong = Math.max(a.length, b.length) >= MIN_LETTERS_FOR_TYPO;
  return isLong && (matchAfter(1, 1) || matchAfter(1, 0) || matchAfter(0, 1));
}

/** True if two texts differ only in spacing, punctuation and misspelt words. */
export function isSameWording(a: string, b: string): boolean {
  const [first, second] = [tokensOf(a), tokensOf(b)];
  return (
    first.length === second.length &&
    first.every((word, i) => word === second[i] || isMisspelling(word, second[i] ?? ''))
  );
}

const wordSegmenter = new Intl.Segmenter('en', { granularity: 'word' });

/** Returns a text's words in lower case. */
export const wordsOf = (text: string): ReadonlySet<string> =>
  new Set(
    [...wordSegmenter.segment(text.toLowerCase())].flatMap(({ segment, isWordLike }) =>
      isWordLike ? segment : [],
    ),
  );
