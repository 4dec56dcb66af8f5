/** Shows where the time of a test run went. */
import { relative } from 'node:path';

const LISTED_FILES = 20;

/** @typedef {{ name: string, ms: number }} Timing */
/** @typedef {{ testResults?: { name: string, startTime: number, endTime: number }[] }} VitestReport */
/** @typedef {{ tests: { results: { duration: number }[] }[] }} Spec */
/** @typedef {{ file: string, specs: Spec[], suites?: Suite[] }} Suite */

/** @returns {number} The total time of a Playwright suite's tests in all browsers, in ms. */
function durationOf(/** @type {Suite} */ { specs, suites = [] }) {
  const results = specs.flatMap(({ tests }) => tests).flatMap((test) => test.results);
  const durations = [...results.map(({ duration }) => duration), ...suites.map(durationOf)];
  return durations.reduce((sum, ms) => sum + ms, 0);
}

/** @returns {Timing[]} The slowest files of the unit and browser tests, starting with the slowest. */
export function findSlowestFiles(
  /** @type {VitestReport} */ { testResults = [] },
  /** @type {{ suites?: Suite[] }} */ { suites = [] },
) {
  const files = [
    ...testResults.map(({ name, startTime, endTime }) => ({
      name: relative('.', name),
      ms: endTime - startTime,
    })),
    ...suites.map((suite) => ({ name: `tests/browser/${suite.file}`, ms: durationOf(suite) })),
  ];
  return files.toSorted((a, b) => b.ms - a.ms).slice(0, LISTED_FILES);
}

/** @returns {string} A heading, and a line for each timing. */
export function formatTimings(
  /** @type {string} */ heading,
  /** @type {readonly Timing[]} */ timings,
) {
  const lines = timings.map(({ name, ms }) => `${(ms / 1000).toFixed(0).padStart(6)} s  ${name}`);
  return [heading, ...lines, ''].join('\n');
}
