import { readFileSync } from 'node:fs';
import { openLessonStep } from '../../src/app/features/course/lesson/lesson-runner.js';
import { createRaftarium, type Raftarium } from '../../src/app/store/store.js';
import type { RunDescription } from '../../src/teaching/scenarios/run-description.js';
import { parseScenario } from '../../src/formats/run-file.js';
import { returningVisitorPreferences } from './preferences.js';

/**
 * Reads one of lessons 6 to 10 as release 352f42d0 had it. Old links and teachers' copies still
 * contain these lessons, which use more of Replication and its highlights than today's.
 */
export function readReleasedLesson(name: string): RunDescription {
  const files = readFileSync('tests/compat/stored-352f42d0/lessons-6-to-10.json', 'utf8');
  const read = parseScenario((JSON.parse(files) as Record<string, unknown>)[name]);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value.runDescription!;
}

/** Opens a step of such a lesson, counted from 1. */
export function openReleasedLesson(name: string, step = 1): Raftarium {
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openLessonStep(page, readReleasedLesson(name), step - 1);
  return page;
}
