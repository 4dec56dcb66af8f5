/**
 * Tries every StrykerJS mutant of the code in which a fault would hurt most: `node scripts/mutants.mjs [AREA...]`.
 * StrykerJS, the copy that it mutates and its reports are all in `.cache/mutants`. A second run repeats only the
 * mutants whose code or tests have changed. Pass `--force` after a change to any other file.
 */
import { execSync } from 'node:child_process';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { argv, exit } from 'node:process';
import { pathToFileURL } from 'node:url';

const STRYKER_VERSION = '10.3.0';
const FOLDER = '.cache/mutants';

/**
 * Each area is tested only by the quick files that are about it.
 *
 * @type {Record<string, { mutate: string[], testFiles: string[] }>}
 */
const AREAS = {
  safety: {
    mutate: ['src/core/safety/*.ts'],
    testFiles: ['tests/core/safety/!(*-random).test.ts'],
  },
  reports: {
    mutate: ['src/core/raft/reports/*.ts'],
    testFiles: ['tests/core/raft/*.test.ts'],
  },
  server: {
    mutate: ['src/core/server/*.ts'],
    testFiles: [
      'tests/core/server/!(many-keys).test.ts',
      'tests/core/raft/{leader-capabilities,snapshots}.test.ts',
    ],
  },
  quiet: {
    mutate: [
      'src/core/history/{activity,news,quiet-future}.ts',
      'src/teaching/spans/quiet-summary.ts',
    ],
    testFiles: [
      'tests/core/history/{activity,news,quiet-future}.test.ts',
      'tests/teaching/spans/quiet-summary.test.ts',
    ],
  },
  folds: {
    mutate: [
      'src/app/store/playback/folds.ts',
      'src/app/diagrams/{timeline/folding,space-time/space-time-folding}.ts',
    ],
    testFiles: ['tests/app/{store/playback/fold-list,diagrams/folding}.test.ts'],
  },
  majorities: {
    mutate: ['src/core/history/majority-outlook.ts'],
    testFiles: ['tests/core/history/majority-outlook.test.ts'],
  },
  outcomes: {
    mutate: ['src/core/history/record/*.ts', '!src/core/history/record/client-calls.ts'],
    testFiles: ['tests/core/history/record/*.test.ts'],
  },
  requests: {
    mutate: ['src/core/history/record/client-calls.ts'],
    testFiles: ['tests/core/history/record/client-calls.test.ts'],
  },
  replication: {
    mutate: [
      'src/teaching/{replication/*,explain/restraints}.ts',
      'src/app/diagrams/replication/{records,strip-content,strip-message}.ts',
    ],
    testFiles: ['tests/teaching/replication/*.test.ts', 'tests/app/diagrams/replication/*.test.ts'],
  },
  draft: {
    mutate: ['src/teaching/story/{choose-steps,faults,opening,subject-kinds}.ts'],
    testFiles: [
      'tests/teaching/story/{choose-steps,opening}.test.ts',
      'tests/app/features/presenting/class/drafted-stops.test.ts',
    ],
  },
  classes: {
    mutate: ['src/app/features/presenting/my-classes/*.ts'],
    testFiles: ['tests/app/features/presenting/my-classes/*.test.ts'],
  },
};

const chosen = argv.slice(2).filter((arg) => arg !== '--force');
const unknown = chosen.find((name) => !Object.hasOwn(AREAS, name));
if (unknown !== undefined) {
  console.error(`There is no area "${unknown}". Choose from ${Object.keys(AREAS).join(', ')}.`);
  exit(2);
}

const { Stryker } = await import(installStryker());
for (const name of chosen.length > 0 ? chosen : Object.keys(AREAS)) {
  const report = `${FOLDER}/${name}.html`;
  /** @type {{ status: string }[]} */
  const mutants = await new Stryker({
    ...AREAS[name],
    plugins: [resolve('scripts/mutants/runner.mjs')],
    testRunner: 'bundle',
    concurrency: 1,
    // A busy machine must not make a mutant count as caught. StrykerJS ends most endless loops by counting their turns.
    timeoutMS: 20_000,
    ignorePatterns: ['/*', '!/src', '!/tests', '!/package.json', '!/tsconfig*.json'],
    tempDirName: `${FOLDER}/copy`,
    // StrykerJS would rewrite this file with an API that TypeScript 7 does not have.
    tsconfigFile: '',
    disableTypeChecks: false,
    incremental: true,
    incrementalFile: `${FOLDER}/${name}.json`,
    force: argv.includes('--force'),
    reporters: ['progress', 'html'],
    htmlReporter: { fileName: report },
    logLevel: 'error',
  }).runMutationTest();
  const caught = mutants.filter(({ status }) => status === 'Killed' || status === 'Timeout').length;
  const percent = ((100 * caught) / mutants.length).toFixed(1);
  console.log(
    `${name}: caught ${caught} of ${mutants.length} mutants (${percent}%). See ${report}`,
  );
}

/** Installs StrykerJS on first use, and returns the URL of a module that exports it. */
function installStryker() {
  const cwd = resolve(FOLDER, `stryker-${STRYKER_VERSION}`);
  const entry = resolve(cwd, 'index.mjs');
  if (!existsSync(entry)) {
    mkdirSync(cwd, { recursive: true });
    const dependencies = { '@stryker-mutator/core': STRYKER_VERSION };
    writeFileSync(resolve(cwd, 'package.json'), JSON.stringify({ dependencies }));
    execSync('npm install --ignore-scripts --no-audit --no-fund', { cwd, stdio: 'inherit' });
    writeFileSync(entry, "export { Stryker } from '@stryker-mutator/core';");
  }
  return pathToFileURL(entry).href;
}
