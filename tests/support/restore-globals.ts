import { afterAll, vi } from 'vitest';

// The files of a worker share its globals, and their order varies.
afterAll(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});
