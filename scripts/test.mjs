/** Runs all checks and tests, then prints a summary. Browser tests start only if everything else has passed. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { env, execPath, exit, stdout } from 'node:process';
import { buffer } from 'node:stream/consumers';

env['BEGAN'] ??= String(Date.now() / 1000);
rmSync('test-results', { recursive: true, force: true });

const passes = async (/** @type {string} */ part) => {
  const [status] = await once(spawn(`npm run ${part}`, { shell: true, stdio: 'inherit' }), 'close');
  return status === 0;
};

/** All cores are busy, so less CPU time means less waiting: the checkers get one thread, and collect garbage rarely. */
const FRUGAL = { GOMAXPROCS: '1', GOGC: '400' };
env['NODE_OPTIONS'] = `--max-semi-space-size=64 ${env['NODE_OPTIONS'] ?? ''}`;

/** Runs a check in the time that the unit tests leave, and keeps its output for later. */
const check = async (/** @type {string} */ part) => {
  const child = spawn(`npm run ${part} 2>&1`, {
    shell: true,
    env: { ...env, ...FRUGAL },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (child.pid !== undefined) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  const [said, [status]] = await Promise.all([buffer(child.stdout), once(child, 'close')]);
  return { said, passes: status === 0 };
};

// Tests with real processes mostly wait, and so does the installation of browsers.
const browsers = once(spawn(execPath, ['scripts/browser.mjs'], { stdio: 'inherit' }), 'close');
const checking = Promise.all(
  ['typecheck -- --singleThreaded', 'lint', 'build --ignore-scripts'].map(check),
);
const passesUnit = await passes('test:unit');
const checks = await checking;
for (const { said } of checks) stdout.write(said);
await browsers;
env['IS_BUILT'] = 'yes';
const isWhole = passesUnit && checks.every((one) => one.passes) && (await passes('test:browser'));
await import('./total.mjs');
exit(isWhole ? 0 : 1);
