import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, expect, vi } from 'vitest';
import { loadLessonProgress } from '../../src/app/features/course/progress/progress-storage.js';
import { buildLessonResult } from '../../src/app/features/course/submit-result/submit-result.js';
import { openRunDocument } from '../../src/app/store/runs/run-document.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { ValidationResult } from '../../src/core/history/json-validators.js';
import { scoreLessonResult } from '../../src/formats/lesson-result.js';
import type { ScenarioDocument } from '../../src/teaching/scenarios/scenario-document.js';
import { MemoryStorage } from '../support/memory-storage.js';
import { returningVisitorPreferences } from '../support/preferences.js';

export function documentOf(read: ValidationResult<ScenarioDocument>): ScenarioDocument {
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

/** Opens a run on a new page, which must report no problem and no difference from the saved run. */
export function openWithoutNotes(document: ScenarioDocument): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  expect(openRunDocument(page, document)).toEqual([]);
  expect(page.store.getState().loadNotes).toBeNull();
  return page;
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
