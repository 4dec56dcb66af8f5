/** Sums up the reports of Vitest and Playwright. */
import { relative } from 'node:path';
import { readReport } from './test-reports.mjs';

const MAX_MESSAGE_LINES = 6;

/** @typedef {{ fullName: string, status: string, failureMessages: string[] }} UnitTest */

/** Each failed unit test with the start of its error. Vitest's own list has scrolled away by the end of a run. */
export function formatFailedUnitTests() {
  /** @type {{ name: string, assertionResults: UnitTest[] }[]} */
  const files = [readReport('test'), readReport('test:unit')].flatMap(
    (report) => report.testResults ?? [],
  );
  return files.flatMap(({ name, assertionResults }) =>
    assertionResults
      .filter(({ status }) => status === 'failed')
      .map(({ fullName, failureMessages }) => {
        const lines = failureMessages.join('\n').split('\n').slice(0, MAX_MESSAGE_LINES);
        return [`Failed: ${relative('.', name)} › ${fullName}`, ...lines].join('\n  ');
      }),
  );
}

/**
 * Returns a line such as `12 passed, 0 failed, 3 skipped`. A script such as the linter can fail without a failing test.
 * That counts as one failure, so that a failed run never ends with `0 failed`.
 * `test:unit` repeats the tests of `npm test` at full size, so the latter counts only if it alone has failing tests.
 */
export function formatTotals(/** @type {readonly string[]} */ failedScripts) {
  const [sample, unit] = [readReport('test'), readReport('test:unit')];
  const browser = readReport('test:browser').stats ?? {};
  /** @type {Record<string, number | undefined>} */
  const failedTests = {
    test: sample.numFailedTests,
    'test:unit': unit.numFailedTests,
    'test:browser': browser.unexpected,
  };

  const passed = (unit.numPassedTests ?? 0) + (browser.expected ?? 0);
  const counted = failedScripts.filter((script) => script !== 'test' || !unit.numFailedTests);
  const failed = counted.reduce((sum, script) => sum + (failedTests[script] || 1), 0);
  const skipped = (unit.numPendingTests ?? 0) + (browser.skipped ?? 0);
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}
