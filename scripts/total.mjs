/** Sums up the reports of Vitest and Playwright. */
import { relative } from 'node:path';
import { readReport } from './test-reports.mjs';

const MAX_MESSAGE_LINES = 6;

/** @typedef {{ fullName: string, status: string, tags: string[], failureMessages: string[] }} UnitTest */

/** @returns {{ name: string, assertionResults: UnitTest[] }[]} The files in a script's report. */
function filesOf(/** @type {'test' | 'test:slow'} */ script) {
  return readReport(script).testResults ?? [];
}

/** Each failed unit test with the start of its error. Vitest's own list has scrolled away by the end of a run. */
export function formatFailedUnitTests() {
  return [...filesOf('test'), ...filesOf('test:slow')].flatMap(({ name, assertionResults }) =>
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
 */
export function formatTotals(/** @type {readonly string[]} */ failedScripts) {
  const [quick, slow] = [readReport('test'), readReport('test:slow')];
  const browser = readReport('test:browser').stats ?? {};
  /** @type {Record<string, number | undefined>} */
  const failedTests = {
    test: quick.numFailedTests,
    'test:slow': slow.numFailedTests,
    'test:browser': browser.unexpected,
  };

  const passed = (quick.numPassedTests ?? 0) + (slow.numPassedTests ?? 0) + (browser.expected ?? 0);
  const failed = failedScripts.reduce((sum, script) => sum + (failedTests[script] || 1), 0);
  const skipped = countSkipped('test') + countSkipped('test:slow') + (browser.skipped ?? 0);
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`;
}

/** Counts the script's own tests that were skipped. Vitest also reports the other script's tests as skipped. */
function countSkipped(/** @type {'test' | 'test:slow'} */ script) {
  return filesOf(script)
    .flatMap(({ assertionResults }) => assertionResults)
    .filter(({ tags }) => tags.includes('slow') === (script === 'test:slow'))
    .filter(({ status }) => status === 'skipped').length;
}
