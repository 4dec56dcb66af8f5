/** Installs a Chromium for the browser tests if there is none. This is a program, so no other file may import it. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { env, execPath, exit, getuid } from 'node:process';
import { findChromium, findOtherBrowsers } from './browser.mjs';

const MINUTE_MS = 60_000;

/** Debian's packages. The font is for Chinese. */
const CHROMIUM_PACKAGES = ['chromium-headless-shell', 'fonts-wqy-microhei'];

function downloadChromium() {
  const cli = join(dirname(createRequire(import.meta.url).resolve('@playwright/test')), 'cli.js');
  console.log('No browser was found. Downloading Playwright’s Chromium.');
  run(execPath, [cli, 'install', '--no-shell', 'chromium'], 10 * MINUTE_MS);
}

/**
 * Installs packages with apt-get, if run as root. Each group is installed separately, because some distributions lack
 * some of the packages.
 */
function installDebianPackages(/** @type {readonly (readonly string[])[]} */ groups) {
  if (groups.length === 0 || getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return;
  console.log(`Installing browsers for the tests with apt-get: ${groups.flat().join(' ')}`);
  run('apt-get', ['update'], 5 * MINUTE_MS);
  for (const group of groups) {
    run('apt-get', ['install', '-y', '--no-install-recommends', ...group], 15 * MINUTE_MS);
  }
}

function run(
  /** @type {string} */ command,
  /** @type {string[]} */ args,
  /** @type {number} */ timeout,
) {
  spawnSync(command, args, {
    timeout,
    stdio: ['ignore', 'ignore', 'inherit'],
    env: {
      PLAYWRIGHT_DOWNLOAD_CONNECTION_TIMEOUT: '15000',
      DEBIAN_FRONTEND: 'noninteractive',
      ...env,
    },
  });
}

/** Installs a Chromium, and on a CI machine the other engines too. */
function installMissingBrowsers() {
  const missingBrowsers =
    env.CI === undefined ? [] : findOtherBrowsers().filter(({ path }) => path === null);
  installDebianPackages([
    ...(findChromium() === null ? [CHROMIUM_PACKAGES] : []),
    ...missingBrowsers.flatMap(({ packageGroups }) => packageGroups),
  ]);
  if (findChromium() === null) downloadChromium();
}

installMissingBrowsers();
if (findChromium() === null) {
  console.error(
    'No browser to test with: install Chromium or Chrome, or set CHROMIUM_PATH to the one you have.',
  );
  exit(1);
}
for (const { name, path, packageGroups } of findOtherBrowsers()) {
  const choices = packageGroups.map((group) => group.join(' and '));
  if (path === null) console.log(`To test in ${name} too, install ${choices.join(', or ')}.`);
}
