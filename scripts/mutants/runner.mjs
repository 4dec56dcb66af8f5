/**
 * A test runner for StrykerJS. Its own Vitest runner starts a worker and imports every module again for each mutant,
 * which takes many times longer than our tests.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import { bundleTests } from './bundled-tests.mjs';

/** The tests, fastest first. They are kept in a file, because StrykerJS restarts a runner that hangs. */
const TEST_LIST = 'test-list.json';

/** @typedef {{ id: string, fileName: string, position: number, timeSpentMs: number }} ListedTest */

/**
 * The instrumented code reads the active mutant from this object, and records in it which mutants each test reaches.
 *
 * @type {Record<string, unknown>}
 */
const instrumentation = {};
Object.assign(globalThis, { __stryker__: instrumentation });

/** The value of `TestStatus.Success` in StrykerJS. */
const PASSED = 0;

class BundleRunner {
  /** @type {Awaited<ReturnType<typeof bundleTests>> | undefined} */
  #createLoader;

  capabilities() {
    return { reloadEnvironment: true };
  }

  /** @param {{ testFiles: string[] }} options */
  async dryRun({ testFiles }) {
    const files = testFiles.map((file) => relative('.', file).replaceAll('\\', '/'));
    const load = await this.#reload(files);
    const tests = [];
    for (const fileName of files) {
      for (const [position, { name }] of (await load(fileName)).entries()) {
        const id = `${fileName}, test ${position + 1}: ${name}`;
        // A test that needs an earlier test must fail here. Otherwise it would seem to catch every mutant.
        const loadAlone = await this.#reload(files);
        const test = (await loadAlone(fileName))[position];
        const start = performance.now();
        instrumentation['currentTestId'] = id;
        try {
          await test?.run();
        } catch (error) {
          return {
            status: 'error',
            errorMessage: `${id}\nThis test fails when it runs alone: ${String(error)}`,
          };
        }
        delete instrumentation['currentTestId'];
        const timeSpentMs = performance.now() - start;
        tests.push({ id, name: id, fileName, position, timeSpentMs, status: PASSED });
      }
    }
    writeFileSync(
      TEST_LIST,
      JSON.stringify(tests.toSorted((a, b) => a.timeSpentMs - b.timeSpentMs)),
    );
    return { status: 'complete', tests, mutantCoverage: instrumentation['mutantCoverage'] };
  }

  /** @param {{ activeMutant: { id: string }, testFilter?: string[], hitLimit?: number }} options */
  async mutantRun({ activeMutant, testFilter, hitLimit }) {
    Object.assign(instrumentation, { activeMutant: activeMutant.id, hitCount: 0, hitLimit });
    /** @type {ListedTest[]} */
    const all = JSON.parse(readFileSync(TEST_LIST, 'utf8'));
    const covering = all.filter(({ id }) => testFilter?.includes(id));
    // No single test covers a mutant that runs while its module loads.
    const tests = covering.length > 0 ? covering : all;
    const load = await this.#reload(all.map(({ fileName }) => fileName));
    for (const [i, { id, fileName, position }] of tests.entries()) {
      try {
        await (await load(fileName))[position]?.run();
      } catch (error) {
        return {
          status: 'killed',
          killedBy: [id],
          failureMessage: String(error),
          nrOfTests: i + 1,
        };
      }
    }
    return { status: 'survived', nrOfTests: tests.length };
  }

  async #reload(/** @type {string[]} */ files) {
    this.#createLoader ??= await bundleTests([...new Set(files)]);
    return this.#createLoader();
  }
}

export const strykerPlugins = [
  { kind: 'TestRunner', name: 'bundle', injectableClass: BundleRunner },
];
