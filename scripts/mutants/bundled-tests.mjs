/** Loads test files from one bundle, with Vitest's assertions but without its workers. Hooks are not supported. */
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
    /** @type {Test[]} */
    const declared = [];
    const describe = withModifiers((_, declareTests) => declareTests());
    const it = withModifiers((name, run) => declared.push({ name, run }));
    /** @type {Record<string, () => Promise<unknown>>} */
    const importers = {};
    evaluate(importers, (/** @type {string} */ id) =>
      id === 'vitest' ? { describe, it, expect, vi } : require(id),
    );
    /** @type {Record<string, Test[]>} */
    const testsByFile = {};
    /** @type {TestLoader} */
    const load = async (file) => {
      await importers[file]?.();
      return (testsByFile[file] ??= declared.splice(0));
    };
    for (const file of SETUP_FILES) await load(file);
    return load;
  };
}

/** @param {(name: string, body: () => unknown) => unknown} declare */
function withModifiers(declare) {
  /** @type {(rows: unknown[]) => (name: string, body: (...row: unknown[]) => unknown) => void} */
  const each = (rows) => (name, body) =>
    rows.forEach((row) =>
      declare(name, () => body(...(rows.every(Array.isArray) ? [row].flat() : [row]))),
    );
  return Object.assign(declare, { each });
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
