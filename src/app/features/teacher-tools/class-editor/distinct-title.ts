import { MAX_TITLE_LENGTH } from '../../../../formats/class-document.js';

/** Shortens a title to the limit, and numbers it if it is taken. */
export function distinctTitle(title: string, taken: readonly string[], number = 1): string {
  const suffix = number === 1 ? '' : ` (${number})`;
  const numbered = title.slice(0, MAX_TITLE_LENGTH - suffix.length) + suffix;
  return taken.includes(numbered) ? distinctTitle(title, taken, number + 1) : numbered;
}
