import { afterAll, beforeAll, vi } from 'vitest';
import { discardUnsavedProgress } from '../../src/app/features/course/progress/record-storage.js';
import { discardUnsavedAttempts } from '../../src/app/features/explore/log-questions/exercise-attempts.js';

// The files of a worker share its modules and globals, and their order varies.
beforeAll(() => {
  // The workers have no storage, so the previous file's records have stayed in memory.
  discardUnsavedProgress();
  discardUnsavedAttempts();
});

afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});
