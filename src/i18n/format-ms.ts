/** Formats a time in ms, for example `1,486`. */
export function formatMs(ms: number): string {
  return `${Math.floor(ms)}`.replace(/\B(?=(?:\d{3})+$)/g, ',');
}

/** Formats a range of ms as `900–1,800`, or as a single value if both ends are equal. */
export const formatMsRange = ([from, to]: readonly [number, number]): string =>
  from === to ? formatMs(from) : `${formatMs(from)}–${formatMs(to)}`;
