/*
 * Reads a run, scenario or lesson file of any version (docs/reference/run-file.md). Every older file has today's
 * fields, so today's validator reads it, and the migrations then restore its meaning.
 */
import { childJsonPath, isJsonObject, ownField } from '../../../core/history/json-validators.js';
import { RUN_FILE_VERSION } from '../../../core/history/run-file-json.js';
import { originValidator } from '../../../core/history/run-validators.js';
import { tryValidate, type ValidationContext } from '../../../core/history/validation.js';
import {
  documentForLesson,
  scenarioValidator,
  type ScenarioDocument,
} from '../../../teaching/scenarios/scenario-document.js';
import { fileVersionOf } from './file-version.js';
import { migrateLessonSteps } from './migrate-lesson.js';
import { migrateRun } from './migrate-run.js';

/** Validates a file of any version, and returns it in today's format. */
export function migrateScenario(file: unknown, ctx: ValidationContext): ScenarioDocument {
  const version = fileVersionOf(file);
  const next = ownField(file as object, 'next');
  const laterRuns: readonly unknown[] = Array.isArray(next) ? next : [];
  // A lesson's later runs can state versions of their own.
  const versions = [file, ...laterRuns].map((run) =>
    fileVersionOf({ raftarium: version, ...(run as object) }),
  );
  const [first, ...others] = [file, ...laterRuns].map((run, i) =>
    toCurrentRunJson(run, versions[i]!, i === 0 ? '' : childJsonPath('next', i - 1), ctx),
  );
  const current = others.length === 0 ? first : { ...(first as object), next: others };
  const document = scenarioValidator(current, '', ctx);
  const { runDescription } = document;
  if (runDescription?.lesson === undefined)
    return { ...document, run: migrateRun(document, version) };
  const parts = migrateLessonSteps(runDescription.lesson.parts, version).map((part, i) => ({
    ...part,
    run: migrateRun(part, versions[i]!),
  }));
  return documentForLesson(runDescription, { ...runDescription.lesson, parts });
}

/** Returns one run of a file as JSON that today's validator accepts. */
function toCurrentRunJson(
  run: unknown,
  version: number,
  path: string,
  { ignored }: ValidationContext,
): unknown {
  if (!isJsonObject(run)) return run;
  const current = { ...run, raftarium: RUN_FILE_VERSION };
  // Before version 5, `leader` was an unknown field, so no value of it is an error.
  if (version >= 5 || !hasImpossibleLeader(run)) return current;
  ignored.push({ path: childJsonPath(path, 'cluster.leader'), nearest: null });
  const { leader: _, ...cluster } = ownField(run, 'cluster') as Record<string, unknown>;
  return { ...current, cluster };
}

function hasImpossibleLeader(run: object): boolean {
  const cluster = ownField(run, 'cluster');
  const origin = tryValidate((ctx) => originValidator({ seed: 0, cluster }, '', ctx));
  return !origin.ok && origin.problems.some(({ kind }) => kind === 'initial-leader');
}
