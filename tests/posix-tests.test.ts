import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { posix, sep } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import createConfig from '../vite.config.js';
import { POSIX_TESTS } from './posix-tests.js';

/** The files that start processes in a way that works on Windows. Any other such file is assumed to need POSIX. */
const PORTABLE_FILES: readonly string[] = [
  'bench/http.ts',
  'scripts/browser.mjs',
  'src/node/etcd/find-etcd.ts',
  'src/node/http/local-cluster.ts',
  'tests/external/judge/cli.test.ts',
  'tests/external/judge/go-recorder.test.ts',
  'tests/external/judge/recorders.test.ts',
  'tests/teaching/scenarios/scenario-command.test.ts',
];

const STARTS_PROCESSES = /['"](?:node:)?child_process['"]/;
const POSIX_FEATURE = /\b(?:ba)?sh'|\bshell:|\bexecSync\b|SIG(?:INT|STOP|HUP)|kill\(-/;

/** Static and dynamic imports of the project's own files, except for `import type`. */
const IMPORT = /(?:^(?:import|export) (?!type )(?:[^']*? from )?|\bimport\(\s*)'(\.[^']*)'/gm;

function importsOf(file: string): readonly string[] {
  return [...readFileSync(file, 'utf8').matchAll(IMPORT)]
    .map(([, path = '']) => posix.join(posix.dirname(file), path))
    .flatMap((path) => [path, path.replace(/\.js$/, '.ts'), path.replace(/\.js$/, '.tsx')])
    .filter((path) => /\.(?:tsx?|mjs)$/.test(path) && existsSync(path));
}

/** Returns the test files that start processes in a way that is not portable, themselves or through their imports. */
function findPosixTests(): readonly string[] {
  const tests = readdirSync('tests', { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.test.ts'))
    .map((file) => `tests/${file.replaceAll(sep, '/')}`);
  // A loop over a set also visits the files that it adds.
  const files = new Set(tests);
  const importers = new Map<string, readonly string[]>();
  for (const file of files) {
    for (const target of importsOf(file)) {
      files.add(target);
      importers.set(target, [...(importers.get(target) ?? []), file]);
    }
  }
  const posixFiles = new Set(
    [...files].filter(
      (file) => !PORTABLE_FILES.includes(file) && STARTS_PROCESSES.test(readFileSync(file, 'utf8')),
    ),
  );
  for (const file of posixFiles)
    for (const other of importers.get(file) ?? []) posixFiles.add(other);
  return tests.filter((test) => posixFiles.has(test));
}

it('POSIX_TESTS lists exactly the test files that can reach a shell through their imports', () => {
  expect(POSIX_TESTS.toSorted()).toEqual(findPosixTests().toSorted());
});

it.each(PORTABLE_FILES)('%s uses no shell, process group or POSIX signal', (file) => {
  expect(readFileSync(file, 'utf8')).not.toMatch(POSIX_FEATURE);
});

it.each([
  ['win32', POSIX_TESTS],
  ['linux', []],
  ['darwin', []],
] as const)('The POSIX tests are left out only on Windows (%s)', (platform, expected) => {
  const spy = vi.spyOn(process, 'platform', 'get').mockReturnValue(platform);
  onTestFinished(() => spy.mockRestore());
  const { test } = createConfig({ command: 'serve', mode: 'test' });
  expect(test?.exclude ?? []).toEqual(expected);
  // A project that extends the configuration adds its own exclusions to these.
  for (const project of test?.projects ?? []) expect(project).toMatchObject({ extends: true });
});
