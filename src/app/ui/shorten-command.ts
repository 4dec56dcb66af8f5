import { textWidth } from './text-width.js';

/**
 * Shortens a command to the width of `maxChars` digits. A value is never cut in the middle, since the remainder would
 * read as another value.
 */
export function shortenCommand(text: string, maxChars: number): string {
  const fits = (part: string) =>
    textWidth(part, 100, 'mono') <= maxChars * textWidth('0', 100, 'mono');
  if (fits(text)) return text;
  // A cut can come before a space, after an equals sign, or between two letters of a key.
  const cuts = Array.from(
    text.matchAll(/(?= )|(?<==)|(?<=^[a-z]+)(?=[a-z])/gi),
    ({ index }) => index,
  );
  const cut = cuts.findLast((index) => fits(`${text.slice(0, index)}…`));
  return `${text.slice(0, cut ?? 0)}…`;
}
