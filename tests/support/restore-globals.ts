import { afterAll, beforeAll, vi } from 'vitest';
import { discardUnsavedProgress } from '../../src/app/features/course/progress/record-storage.js';

// After `vi.resetModules`, the previous file has cleared another instance of the module.
beforeAll(discardUnsavedProgress);

// The files of a worker share its globals, and their order varies.
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
  // The workers have no storage, so a lesson's progress stays in memory.
  discardUnsavedProgress();
});
