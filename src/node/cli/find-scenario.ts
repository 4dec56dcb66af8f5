import { statSync } from 'node:fs';
import type { ValidationResult } from '../../core/history/validation.js';
import type { ValidationProblem } from '../../core/history/validation-problem.js';
import type { ClassDocument } from '../../formats/class-document.js';
import { parseClassFile } from '../../formats/class-file.js';
import { formatFileProblem, fileProblemWords } from '../../i18n/catalogs/file-problems.js';
import type { ScenarioDocument } from '../../teaching/scenarios/scenario-document.js';
import { loadScenario } from '../../teaching/scenarios/load-scenario.js';
import {
  LESSON_LOADERS,
  QUESTION_SET_LOADERS,
  COURSE_EXAM_LOADERS,
} from '../../teaching/scenarios/lesson-loaders.js';
import { SCENARIO_NAMES } from '../../teaching/scenarios/scenario-names.js';
import type { LoadWarnings } from '../../teaching/scenarios/load-warnings.js';
import {
  parseRunFile,
  looksLikeRunFile,
  looksLikeClassFile,
  MAX_RUN_FILE_BYTES,
  parseScenario,
} from '../../formats/run-file.js';
import { findRepeatedField, findUndecodableCharacter } from '../../formats/diagnose-json-errors.js';
import { readInputFile, STDIN_FILE_NAME } from './read-input-file.js';

/** A loaded scenario, or the errors that prevented loading it. */
type ScenarioLookup =
  | ({ readonly document: ScenarioDocument } & Partial<LoadWarnings>)
  | { readonly errors: readonly string[] };

type LoadedClass = ClassDocument & Partial<LoadWarnings>;

/** Finds what `raftarium scenario` plays: a file, or a lesson or scenario by its name. */
export async function findScenario(name: string): Promise<ScenarioLookup | LoadedClass> {
  const isFile = statSync(name, { throwIfNoEntry: false })?.isFile() === true;
  if (!isFile && name !== STDIN_FILE_NAME) {
    const builtIn = SCENARIO_NAMES.find((candidate) => candidate === name);
    if (builtIn !== undefined) return { document: loadScenario(builtIn) };
    const lesson = Object.entries({
      ...LESSON_LOADERS,
      ...COURSE_EXAM_LOADERS,
      ...QUESTION_SET_LOADERS,
    }).find(([candidate]) => candidate === name);
    return lesson === undefined
      ? { errors: [words.noFile] }
      : toLookup(parseScenario((await lesson[1]()).default));
  }
  const file = await readInputFile(name, {
    maxBytes: MAX_RUN_FILE_BYTES,
    refusal: formatProblem({ kind: 'too-large', most: MAX_RUN_FILE_BYTES }),
  });
  if ('error' in file) return { errors: [file.error] };
  const { text, size } = file;
  if (!looksLikeRunFile(text)) {
    const why = text.trim() === '' ? 'empty' : 'unknown';
    return { errors: [fileProblemWords.en.unreadable[why]] };
  }
  const found = looksLikeClassFile(text) ? parseClass(text) : toLookup(parseRunFile(text, size));
  if ('errors' in found) return found;
  const repeated = findRepeatedField(text);
  if (repeated !== null) return { errors: [words.repeatedField(repeated.line, repeated.name)] };
  return { ...found, garbled: findUndecodableCharacter(text) };
}

function parseClass(text: string): ScenarioLookup | LoadedClass {
  const parsed = parseClassFile(text);
  if (!parsed.ok) return toLookup(parsed);
  const { value, ignored = [], doubleTitles } = parsed;
  return { ...value, ignored, doubleTitles };
}

const toLookup = (parsed: ValidationResult<ScenarioDocument>): ScenarioLookup =>
  parsed.ok
    ? { document: parsed.value, ...(parsed.ignored && { ignored: parsed.ignored }) }
    : { errors: parsed.problems.map(formatProblem) };

export const formatProblem = (problem: ValidationProblem): string =>
  formatFileProblem(problem, fileProblemWords.en);

const words = {
  noFile: 'there is no file or scenario with this name. --list lists the scenarios.',
  repeatedField: (line: number, field: string) =>
    `Line ${line}: ${field} appears twice in one object, so its first value would be lost. Merge the two.`,
};
