/** Reads the JSON reports of Vitest and Playwright. */
import { existsSync, readFileSync } from 'node:fs';

/** The report that each npm script writes. */
const REPORT_PATHS = {
  test: 'test-results/quick.json',
  'test:slow': 'test-results/slow.json',
  'test:browser': 'test-results/browser.json',
};

/** Parses a script's report. Returns an empty object if there is none, as when the test runner could not start. */
export function readReport(/** @type {keyof typeof REPORT_PATHS} */ script) {
  const path = REPORT_PATHS[script];
  return existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};
}
