/** Runs all checks and tests, even after one of them has failed, and then prints the times and the totals. */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { readReport } from './test-reports.mjs';
import { findSlowestFiles, formatTimings } from './test-times.mjs';
import { formatFailedUnitTests, formatTotals } from './total.mjs';

const SCRIPTS = ['typecheck', 'lint', 'test', 'test:slow', 'test:browser'];

rmSync('test-results', { recursive: true, force: true });

const stages = SCRIPTS.map((script) => {
  const start = performance.now();
  const { status } = spawnSync(`npm run ${script}`, { shell: true, stdio: 'inherit' });
  return { name: script, status, ms: performance.now() - start };
});
const failedScripts = stages.filter(({ status }) => status !== 0).map(({ name }) => name);
const slowestFiles = findSlowestFiles(readReport('test:slow'), readReport('test:browser'));

console.log();
console.log(formatTimings('The slowest test files:', slowestFiles));
console.log(formatTimings('The time of each stage:', stages));
for (const failure of formatFailedUnitTests()) console.log(failure);
for (const script of failedScripts) console.log(`Failed: npm run ${script}`);
console.log(formatTotals(failedScripts));
process.exitCode = failedScripts.length === 0 ? 0 : 1;
