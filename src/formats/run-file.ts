import { ownField, isJsonObject } from '../core/history/json-validators.js';
import { RUN_FILE_VERSION } from '../core/history/run-file-json.js';
import { tryValidate, type ValidationResult } from '../core/history/validation.js';
import type { ValidationProblem } from '../core/history/validation-problem.js';
import { scenarioToJson, type ScenarioDocument } from '../teaching/scenarios/scenario-document.js';
import { parseJsonWithDiagnosis } from './diagnose-json-errors.js';
import { migrateScenario } from './migrations/runs/migrate-scenario.js';

export const MAX_RUN_FILE_BYTES = 5_000_000;

/** Formats a run as JSON that people can read and edit. */
export function formatRunFile(document: ScenarioDocument): string {
  return `${JSON.stringify(scenarioToJson(document), null, 2)}\n`;
}

/** Reads the JSON of a run, scenario or lesson file of any version. Never throws. */
export const parseScenario = (file: unknown): ValidationResult<ScenarioDocument> =>
  tryValidate((ctx) => migrateScenario(file, ctx));

/** Reads a file's text; `size` is in bytes. Never throws. */
export function parseRunFile(text: string, size: number): ValidationResult<ScenarioDocument> {
  const parsed = parseVersionedJson(text, size);
  return parsed.ok ? parseScenario(parsed.value) : parsed;
}

/** Reads the JSON of a run's or a class's file, and checks its size and that it has a version. */
export function parseVersionedJson(text: string, size: number): ValidationResult<unknown> {
  if (Math.max(size, text.length) > MAX_RUN_FILE_BYTES) {
    return { ok: false, problems: [{ kind: 'too-large', most: MAX_RUN_FILE_BYTES }] };
  }
  const parsed = parseJsonWithDiagnosis(text);
  if (!parsed.ok) return parsed;
  if (!hasRunFields(parsed.value) || hasVersion(parsed.value)) return parsed;
  const version = ownField(parsed.value, 'raftarium');
  const isQuoted = typeof version === 'string' && /^[1-9]\d*$/.test(version);
  const problem: ValidationProblem = isQuoted
    ? { kind: 'quoted-version' }
    : { kind: 'no-version', current: RUN_FILE_VERSION };
  return { ok: false, problems: [problem] };
}

/** The fields that identify a JSON object as a run file, even if its version number is missing. */
const RUN_FILE_FIELDS = ['raftarium', 'seed', 'agenda', 'branches', 'steps'];

const hasRunFields = (value: unknown): value is object =>
  isJsonObject(value) && RUN_FILE_FIELDS.some((key) => Object.hasOwn(value, key));

function hasVersion(value: object): boolean {
  const version = ownField(value, 'raftarium');
  return Number.isSafeInteger(version) && (version as number) >= 1;
}

/** The reasons why a saved run could not be opened again; none if it can. */
export function findReopenProblems(text: string): readonly ValidationProblem[] {
  const parsed = parseRunFile(text, text.length);
  return parsed.ok ? [] : [{ kind: 'outgrown' }, ...parsed.problems];
}

/**
 * True if a text appears to be a run file, even a damaged one. False for JSON without a run's fields, and for several
 * JSON values in a row.
 */
export function looksLikeRunFile(text: string): boolean {
  if (!/^\s*\{/.test(text)) return text.includes('"raftarium":');
  if (text.length > MAX_RUN_FILE_BYTES) return true;
  const parsed = parseJsonWithDiagnosis(text);
  if (parsed.ok) return hasRunFields(parsed.value);
  const [first = '', second = ''] = text.split(/\s*[\r\n]+\s*/).filter((line) => line !== '');
  return !(parseJsonWithDiagnosis(first).ok && second.startsWith('{'));
}

/** A run needs a seed, so a run's file with an unknown field `items` is not taken for a class. */
export const hasClassFields = (value: unknown): boolean =>
  isJsonObject(value) && 'raftarium' in value && 'items' in value && !('seed' in value);

export function looksLikeClassFile(text: string): boolean {
  if (!text.includes('"items"')) return false;
  const parsed = parseVersionedJson(text, text.length);
  return parsed.ok && hasClassFields(parsed.value);
}
