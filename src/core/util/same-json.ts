/**
 * True if two values serialize alike. The order of fields matters, and undefined fields do not. Use it only in code
 * that the page needs to start, where fast-equals would enlarge the download.
 */
export const isSameJson = (a: unknown, b: unknown): boolean =>
  a === b || JSON.stringify(a) === JSON.stringify(b);
