/**
 * Summary of the unit and browser tests: the slowest tests, the total time, and on the last line the number of tests.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { env } from 'node:process';
import { findOthers } from './browser.mjs';

/** The duration of a test in ms. @typedef {{ readonly name: string, readonly ms: number }} Timed */
/** @typedef {{ name: string, endTime: number, assertionResults: { fullName: string, duration?: number }[] }} UnitFile */
/** @typedef {{ file: string, title: string, tests: { status: string, results: { duration: number }[] }[] }} Spec */
/** @typedef {{ title: string, specs: Spec[], suites?: Suite[] }} Suite */

const SLOWEST = 10;

const read = (/** @type {string} */ path) =>
  existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : {};

const unit = { startTime: 0, testResults: [], ...read('test-results/unit.json') };
const browser = {
  stats: {},
  suites: [],
  config: { projects: [] },
  ...read('test-results/browser.json'),
};

/** @returns {Timed[]} */
const inFile = (/** @type {UnitFile} */ { name, assertionResults }) =>
  assertionResults.map(({ fullName, duration = 0 }) => ({
    name: `${basename(name)} ${fullName}`,
    ms: duration,
  }));

const nameOf = (/** @type {Spec} */ { file, title }) => `${file} ${title}`;

/** Repeated tests count with their longest run. @returns {Timed[]} */
const inSuite = (/** @type {Suite} */ { title: group, specs, suites = [] }) => [
  ...specs.map(({ file, title, tests }) => ({
    name: [...new Set([file, group, title])].join(' '),
    ms: Math.max(...tests.flatMap(({ results }) => results.map(({ duration }) => duration))),
  })),
  ...suites.flatMap(inSuite),
];

const list = (/** @type {string[]} */ names) => new Intl.ListFormat('en').format(names);

const seconds = (/** @type {number} */ ms) => `${(ms / 1000).toFixed(1)} s`;

/** @type {Timed[]} */
const tests = [...unit.testResults.flatMap(inFile), ...browser.suites.flatMap(inSuite)];
console.log('\nThe slowest tests:');
for (const { name, ms } of tests.toSorted((a, b) => b.ms - a.ms).slice(0, SLOWEST)) {
  console.log(`${seconds(ms).padStart(8)}  ${name}`);
}

/** @returns {string[]} */
const unsure = (/** @type {Suite} */ { specs, suites = [] }) => [
  ...specs.filter(({ tests }) => tests.some(({ status }) => status === 'flaky')).map(nameOf),
  ...suites.flatMap(unsure),
];
for (const name of browser.suites.flatMap(unsure)) {
  console.log(`\nPassed only when it was run again, which is a fault of the test: ${name}`);
}

/** @type {string[]} */
const engines = browser.config.projects.map((/** @type {{ name: string }} */ { name }) => name);
if (engines.length > 0) {
  const others = findOthers().filter(({ name }) => !engines.includes(name));
  const missing = others.map(({ name, packages }) => ` For ${name}, install ${list(packages)}.`);
  console.log(`\nBrowser tests ran in ${list(engines)}.${missing.join('')}`);
}

const ends = unit.testResults.map((/** @type {UnitFile} */ { endTime }) => endTime);
console.log(`\nUnit tests: ${seconds(Math.max(unit.startTime, ...ends) - unit.startTime)}`);
console.log(`Browser tests: ${seconds(browser.stats.duration ?? 0)}`);
// Start of the whole test run, in s.
if (env['BEGAN'] !== undefined) {
  console.log(`All, with what came before: ${seconds(Date.now() - 1000 * Number(env['BEGAN']))}`);
}

const { expected = 0, flaky = 0, unexpected = 0 } = browser.stats;
const passed = (unit.numPassedTests ?? 0) + expected + flaky;
const failed = (unit.numFailedTests ?? 0) + unexpected;
console.log(`${passed} passed, ${failed} failed`);
