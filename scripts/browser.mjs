/**
 * Finds a Chromium for the browser tests and the bench, and browsers with other engines if there are any. Run as a
 * program (`node scripts/browser.mjs`), it installs a Chromium if there is none.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { delimiter, dirname, join } from 'node:path';
import { env, execPath, exit, getuid, platform } from 'node:process';
import { pathToFileURL } from 'node:url';
import { chromium } from '@playwright/test';

const MINUTE_MS = 60_000;

const CHROMIUM_COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
];

/** Debian's packages. The font is for Chinese. */
const CHROMIUM_PACKAGES = ['chromium-headless-shell', 'fonts-wqy-microhei'];

const CHROMIUM_INSTALL_PATHS = [
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  ...[env.PROGRAMFILES, env['PROGRAMFILES(X86)'], env.LOCALAPPDATA].map((folder) =>
    join(folder ?? '', 'Google/Chrome/Application/chrome.exe'),
  ),
];

/** Lets a headless browser start as root, and keeps it from contacting anyone on its own. */
export const launchOptions = {
  chromiumSandbox: false,
  args: [
    '--no-first-run',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--disable-quic',
    // Text must be as wide as in a browser with windows.
    '--font-render-hinting=none',
  ],
};

/** The path of a working browser, or null: CHROMIUM_PATH, then an installed one, then Playwright's. */
export function findChromium() {
  if (env.CHROMIUM_PATH) return env.CHROMIUM_PATH;
  return (
    [
      ...candidatesOnPath(CHROMIUM_COMMANDS),
      ...CHROMIUM_INSTALL_PATHS,
      chromium.executablePath(),
    ].find(isWorkingBrowser) ?? null
  );
}

/** Firefox and WebKit, each with the path of its driver (null if it is missing) and the Debian packages that contain it. */
export function findOtherBrowsers() {
  const hasXvfb = candidatesOnPath(['Xvfb']).some(existsSync);
  const drivers = candidatesOnPath(hasXvfb ? ['WebKitWebDriver'] : []);
  return [
    {
      name: 'Firefox',
      path: candidatesOnPath(['firefox-esr', 'firefox']).find(isWorkingBrowser) ?? null,
      packages: ['firefox-esr'],
    },
    {
      name: 'WebKit',
      path: drivers.find(existsSync) ?? null,
      packages: ['webkit2gtk-driver', 'xvfb'],
    },
  ];
}

function candidatesOnPath(/** @type {string[]} */ names) {
  const folders = (env.PATH ?? '').split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name)));
}

/**
 * A file with that name can be a stub or lack its libraries. On Windows, asking Chrome for its version would open a
 * window.
 */
function isWorkingBrowser(/** @type {string} */ path) {
  return existsSync(path) && (platform === 'win32' || spawnSync(path, ['--version']).status === 0);
}

function downloadChromium() {
  const cli = join(dirname(createRequire(import.meta.url).resolve('@playwright/test')), 'cli.js');
  console.log('No browser was found. Downloading Playwright’s Chromium.');
  run(execPath, [cli, 'install', '--no-shell', 'chromium'], 10 * MINUTE_MS);
}

/** Installs one group at a time, because other distributions lack some. */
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
    ...missingBrowsers.map(({ packages }) => packages),
  ]);
  if (findChromium() === null) downloadChromium();
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  installMissingBrowsers();
  if (findChromium() === null) {
    console.error(
      'No browser to test with: install Chromium or Chrome, or set CHROMIUM_PATH to the one you have.',
    );
    exit(1);
  }
  for (const { name, path, packages } of findOtherBrowsers()) {
    if (path === null) console.log(`To test in ${name} too, install ${packages.join(' and ')}.`);
  }
}
