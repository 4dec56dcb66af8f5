/** A Chinese character counts as two. */
export function textWidthInChars(text: string): number {
  let width = 0;
  for (const character of text) width += character > '\u2e80' ? 2 : 1;
  return width;
}
