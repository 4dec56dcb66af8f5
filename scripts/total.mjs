/** Adds up the reports of Vitest and Playwright. */
import { existsSync, readFileSync } from 'node:fs';

/** A runner that could not start leaves no report. */
function readReport(/** @type {string} */ path) {
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
}

/**
 * `12 passed, 0 failed, 3 skipped`. A script that failed without a failing test, such as the linter, counts as one
 * failure, so that a failed run never ends with `0 failed`.
 */
export function formatTotals(/** @type {readonly string[]} */ failedScripts) {
  const unit = readReport('test-results/unit.json');
  const browser = readReport('test-results/browser.json').stats ?? {};
  /** @type {Record<string, number | undefined>} */
  const failedTests = { 'test:unit': unit.numFailedTests, 'test:browser': browser.unexpected };

  const passed = (unit.numPassedTests ?? 0) + (browser.expected ?? 0);
  const failed = failedScripts.reduce((sum, script) => sum + (failedTests[script] || 1), 0);
  const skipped = (unit.numPendingTests ?? 0) + (browser.skipped ?? 0);
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
