/** Decodes a part of a URL. Text that is not validly encoded, such as `100%`, stays as it is. */
export function decodeIfEncoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
