/** Loads test files from one bundle, with Vitest's assertions but without its workers. Slow tests are left out. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { expect, vi } from 'vitest';

/** @typedef {{ name: string, run: () => unknown }} Test */
/** @typedef {(file: string) => Promise<Test[]>} TestLoader */

const SETUP_FILES = ['tests/support/configure-fast-check.ts', 'tests/support/equality.ts'];
const [ENTRY, BUNDLE] = ['all-tests.js', 'bundle/all-tests.cjs'];

/**
 * Bundles test files in the working folder. Each call of the result gives a loader with new instances of all our
 * modules, so that a mutant cannot leave anything in a cache for the next mutant.
 *
 * @param {string[]} files
 * @returns {Promise<() => Promise<TestLoader>>}
 */
export async function bundleTests(files) {
  if (!existsSync(BUNDLE)) await writeBundle([...SETUP_FILES, ...files]);
  const evaluate = compileFunction(readFileSync(BUNDLE, 'utf8'), ['exports', 'require']);
  const require = createRequire(resolve(BUNDLE));

  // Vitest cannot remove an equality tester, so it gets one that asks those of the newest modules.
  /** @type {Parameters<typeof expect.addEqualityTesters>[0]} */
  let testers = [];
  expect.addEqualityTesters([
    function (...args) {
      return testers.map((one) => one.apply(this, args)).find((result) => result !== undefined);
    },
  ]);
  expect.addEqualityTesters = (newest) => void (testers = newest);

  return async () => {
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
    /** @type {Test[]} */
    const declared = [];
    /**
     * The hooks of the file that is loading. They apply to all its tests, even if they are declared in a `describe`.
     *
     * @type {Record<'before' | 'after', (() => unknown)[]>}
     */
    let hooks = { before: [], after: [] };
    const beforeEach = (/** @type {() => unknown} */ hook) => hooks.before.push(hook);
    const afterEach = (/** @type {() => unknown} */ hook) => hooks.after.push(hook);
    const describe = withModifiers((_, declareTests) => declareTests());
    const it = withModifiers((name, body) => {
      const { before, after } = hooks;
      async function run() {
        for (const step of [...before, body, ...after]) await step();
      }
      declared.push({ name, run });
    });
    const api = { describe, it, expect, vi, beforeAll: beforeEach, beforeEach, afterEach };
    /** @type {Record<string, () => Promise<unknown>>} */
    const importers = {};
    evaluate(importers, (/** @type {string} */ id) => (id === 'vitest' ? api : require(id)));
    /** @type {Record<string, Test[]>} */
    const testsByFile = {};
    /** @type {TestLoader} */
    const load = async (file) => {
      hooks = { before: [], after: [] };
      await importers[file]?.();
      return (testsByFile[file] ??= declared.splice(0));
    };
    for (const file of SETUP_FILES) await load(file);
    return load;
  };
}

/** @typedef {(...row: unknown[]) => unknown} Body */
/** @typedef {[body: Body] | [options: { tags?: string }, body: Body]} Declaration */

/** @param {(name: string, body: () => unknown) => unknown} declare */
function withModifiers(declare) {
  /** @type {(rows: unknown[]) => (name: string, ...rest: Declaration) => void} */
  const each =
    (rows) =>
    (name, ...rest) => {
      const [{ tags }, body] = rest.length === 1 ? [{ tags: undefined }, ...rest] : rest;
      if (tags === 'slow') return;
      for (const row of rows)
        declare(name, () => body(...(rows.every(Array.isArray) ? [row].flat() : [row])));
    };
  return Object.assign(each([[]]), { each });
}

async function writeBundle(/** @type {string[]} */ files) {
  const lines = files.map(
    (file, i) => `const load${i} = () => import('./${file}'); export { load${i} as '${file}' };`,
  );
  writeFileSync(ENTRY, lines.join('\n'));
  const { build } = await import('vite');
  await build({
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: ENTRY,
      outDir: 'bundle',
      rolldownOptions: { output: { format: 'cjs', codeSplitting: false } },
    },
  });
}
