/** A Chinese character counts as two. */
export function textWidth(text: string): number {
  let width = 0;
  for (const letter of text) width += letter > '\u2e80' ? 2 : 1;
  return width;
}
