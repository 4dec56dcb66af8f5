/* Tells the damaged lines of a format from the other output that a program prints between its records. */
import { parseJsonLine } from './parse-json-fields.js';

/** A `torn` line is a last record that was cut off, as it is when its writer is killed. */
export type LineDamage = 'torn' | 'damaged';

/**
 * Returns a function that classifies the line at a position, if the format's parser cannot read it. It returns null for
 * other output. A line is damaged if it resembles the first JSON record in `lines`, but is not valid JSON.
 */
export function createDamageDetector(
  lines: readonly string[],
  isRecord: (line: string) => boolean,
): (position: number) => LineDamage | null {
  const sample = lines.find((line) => parseJsonLine(line) !== null && isRecord(line));
  if (sample === undefined) return () => null;
  const opening = sample.slice(0, sample.indexOf(':') + 1);
  const keys = Object.keys(parseJsonLine(sample) ?? {}).map((key) => `"${key}"`);
  const opensRecord = (line: string) =>
    line !== '' && (line.startsWith(opening) || opening.startsWith(line));
  const lastRecord = lines.findLastIndex((line) => opensRecord(line) || isRecord(line));
  return (position) => {
    const line = lines[position]!;
    if (parseJsonLine(line) !== null) return null;
    const object = objectAmidText(line);
    if (object !== null) return isRecord(object) ? 'damaged' : null;
    const isDamaged =
      opensRecord(line) ||
      keys.filter((key) => line.includes(key)).length > 1 ||
      isEndOfObject(line) ||
      // A file system fills the blocks that it lost in a crash with zeros.
      line.includes('\0');
    if (!isDamaged) return null;
    return position >= lastRecord && isCutOffJson(line) ? 'torn' : 'damaged';
  };
}

/** The JSON object in a line such as `...{"a":1}PASS`. Returns null if there is none, or if more JSON surrounds it. */
export function objectAmidText(line: string): string | null {
  const [from, to] = [line.indexOf('{'), line.lastIndexOf('}') + 1];
  if (from < 0 || /["{}]/.test(line.slice(0, from) + line.slice(to))) return null;
  const object = line.slice(from, to);
  return parseJsonLine(object) === null ? null : object;
}

/** True for a line such as `":1}}`. */
const isEndOfObject = (line: string): boolean =>
  line.endsWith('}') && line.includes('":') && line.split('}').length > line.split('{').length;

/** True if a text is the beginning of a JSON object, or has only zeros after that beginning. */
export function isCutOffJson(text: string): boolean {
  const closers: string[] = [];
  let completeUpTo = 0;
  for (const { 0: mark, index } of text.matchAll(/"[^"\\]*(?:\\.[^"\\]*)*"?|[{}[\],]/g)) {
    if (mark.startsWith('"')) continue;
    if (mark === '{' || mark === '[') closers.push(mark === '{' ? '}' : ']');
    else if (mark !== ',') closers.pop();
    completeUpTo = mark === ',' ? index : index + 1;
  }
  if (closers.length === 0) return /^\0*$/.test(text);
  return parseJsonLine(text.slice(0, completeUpTo) + closers.toReversed().join('')) !== null;
}
