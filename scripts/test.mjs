/**
 * Runs all checks and tests, and then prints the times and the totals. The slow tests and the browser tests run only if
 * the types, the lint rules and the quick tests have passed.
 */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { readReport } from './test-reports.mjs';
import { runStages } from './test-stages.mjs';
import { findSlowestFiles, formatTimings } from './test-times.mjs';
import { formatFailedUnitTests, formatTotals } from './total.mjs';

// Delete the reports of earlier runs, which would otherwise be counted for a stage that does not run.
rmSync('test-results', { recursive: true, force: true });

const { stages, scriptsNotRun } = runStages(
  (script) => spawnSync(`npm run ${script}`, { shell: true, stdio: 'inherit' }).status,
);
const failedScripts = stages.filter(({ hasPassed }) => !hasPassed).map(({ name }) => name);
const slowestFiles = findSlowestFiles(readReport('test:slow'), readReport('test:browser'));

console.log();
if (slowestFiles.length > 0) console.log(formatTimings('The slowest test files:', slowestFiles));
console.log(formatTimings('The time of each stage:', stages));
for (const failure of formatFailedUnitTests()) console.log(failure);
for (const script of failedScripts) console.log(`Failed: npm run ${script}`);
for (const script of scriptsNotRun) console.log(`Not run: npm run ${script}`);
console.log(formatTotals(failedScripts));
process.exitCode = failedScripts.length === 0 ? 0 : 1;
