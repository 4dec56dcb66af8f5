import { decodeIfEncoded } from './decode-if-encoded.js';

/** Removes the white space and quoting marks that a mail program inserts where it wraps a link. */
const withoutLineWraps = (text: string): string =>
  decodeIfEncoded(text).replaceAll(/[\s>\p{Cf}]+/gu, '');

/** Returns a part of a link without line wraps, and without the punctuation of the sentence around the link. */
export function withoutMailDamage(text: string): string {
  const unwrapped = withoutLineWraps(text);
  // The lookbehind keeps the search linear in a long row of punctuation.
  return unwrapped.replace(/(?<=[\w-])[^\p{L}\p{N}_%-]+$/u, '');
}
