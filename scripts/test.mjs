/**
 * Runs all checks and tests, even after one of them has failed, and then prints the totals. Arguments name further npm
 * scripts to run first.
 */
import { spawnSync } from 'node:child_process';
import { rmSync } from 'node:fs';
import { formatFailedUnitTests, formatTotals } from './total.mjs';

const SCRIPTS = [...process.argv.slice(2), 'typecheck', 'lint', 'test:unit', 'test:browser'];

rmSync('test-results', { recursive: true, force: true });

const failedScripts = [];
for (const script of SCRIPTS) {
  const { status } = spawnSync(`npm run ${script}`, { shell: true, stdio: 'inherit' });
  if (status !== 0) failedScripts.push(script);
}

console.log();
for (const failure of formatFailedUnitTests()) console.log(failure);
for (const script of failedScripts) console.log(`Failed: npm run ${script}`);
console.log(formatTotals(failedScripts));
process.exitCode = failedScripts.length === 0 ? 0 : 1;
