/**
 * Counts the words in a text. Two Chinese characters count as one word, because they take about as long to read or
 * hear.
 */
export function countWords(text: string): number {
  return text.match(/\p{Script=Han}{1,2}|[^\s\p{Script=Han}]+/gu)?.length ?? 0;
}
