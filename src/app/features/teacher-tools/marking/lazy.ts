import { lazyComponent } from '../../../ui/lazy-component.js';

export const StudentResultsChecker = lazyComponent(
  async () => (await import('./student-results-checker.js')).StudentResultsChecker,
);
