import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, vi } from 'vitest';
import { loadLessonProgress } from '../../src/app/features/lesson/progress-storage.js';
import { buildLessonResult } from '../../src/app/features/lesson/submit-result.js';
import type { ValidationResult } from '../../src/core/history/json-validators.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { MemoryStorage } from '../support/memory-storage.js';

export function documentOf(read: ValidationResult<ScenarioDocument>): ScenarioDocument {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

export function progressIn(read: ValidationResult<ScenarioDocument>): object {
  const lesson = documentOf(read).runDescription!;
  return { ...loadLessonProgress(lesson), ...scoreLessonResult(buildLessonResult(lesson, String)) };
}

/** Gives each test the browser storage that a release saved. Returns a function that reads that release's files. */
export function installSamplesOf(release: string): (name: string) => string {
  const readSample = (name: string): string =>
    readFileSync(`tests/compat/stored-${release}/${name}`, 'utf8');
  beforeEach(() => {
    const stored = JSON.parse(readSample('browser-storage.json')) as Record<
      string,
      Record<string, string>
    >;
    for (const [name, items] of Object.entries(stored))
      vi.stubGlobal(name, new MemoryStorage(Object.entries(items)));
  });

  afterEach(() => void vi.unstubAllGlobals());

  return readSample;
}
