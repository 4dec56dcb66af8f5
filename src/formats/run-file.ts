import { field, isObject, type Problem, type Read } from '../core/history/schema.js';
import { readScenario, toScenario, type ScenarioDocument } from '../teaching/scenarios/document.js';
import { parseJson } from './json-errors.js';

export const LARGEST_FILE = 5_000_000;

/** Formats a run as JSON that people can read and edit. */
export function toFile(document: ScenarioDocument): string {
  return `${JSON.stringify(toScenario(document), null, 2)}\n`;
}

/** Reads a file's text; `size` is in bytes. Never throws. */
export function fromFile(text: string, size: number): Read<ScenarioDocument> {
  if (Math.max(size, text.length) > LARGEST_FILE) {
    return { ok: false, problems: [{ kind: 'too-large', most: LARGEST_FILE }] };
  }
  const read = parseJson(text);
  if (!read.ok) return read;
  return isRun(read.value) && !hasVersion(read.value)
    ? { ok: false, problems: [{ kind: 'no-version' }] }
    : readScenario(read.value);
}

/** Fields of a run, by which one without a version can be recognized. */
const OWN_FIELDS = ['raftarium', 'seed', 'agenda', 'branches', 'steps'];

const isRun = (value: unknown): value is object =>
  isObject(value) && OWN_FIELDS.some((key) => Object.hasOwn(value, key));

function hasVersion(value: object): boolean {
  const version = field(value, 'raftarium');
  return Number.isSafeInteger(version) && (version as number) >= 1;
}

/** The reasons why a saved run could not be opened again; none if it can. */
export function outgrown(text: string): readonly Problem[] {
  const read = fromFile(text, text.length);
  return read.ok ? [] : [{ kind: 'outgrown' }, ...read.problems];
}

/** True even for a damaged run file. False for JSON without a run's fields, and for several JSON values in a row. */
export function isMeantAsRun(text: string): boolean {
  if (!/^\s*\{/.test(text)) return text.includes('"raftarium":');
  if (text.length > LARGEST_FILE) return true;
  const read = parseJson(text);
  if (read.ok) return isRun(read.value);
  const [first = '', second = ''] = text.split(/\s*[\r\n]+\s*/).filter((line) => line !== '');
  return !(parseJson(first).ok && second.startsWith('{'));
}
