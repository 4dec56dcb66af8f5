/** Finds the installed browsers for the tests, the bench and the preview pictures. It never installs anything. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { env, platform } from 'node:process';
import { chromium } from '@playwright/test';

const CHROMIUM_COMMANDS = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
];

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
    // This makes text as wide as in a browser that is not headless.
    '--font-render-hinting=none',
  ],
};

/** Returns the path of a Chromium, or null. It tries CHROMIUM_PATH, then installed browsers, then Playwright's. */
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

/**
 * Firefox and WebKit, each with the path of its driver (null if it is missing) and the Debian packages that contain it.
 * Any one group of packages will do. WebKit's driver has another name in Debian 12 and Ubuntu 24.04 than in later ones.
 */
export function findOtherBrowsers() {
  const hasXvfb = candidatesOnPath(['Xvfb']).some(existsSync);
  const drivers = candidatesOnPath(hasXvfb ? ['WebKitWebDriver'] : []);
  return [
    {
      name: 'Firefox',
      path: candidatesOnPath(['firefox-esr', 'firefox']).find(isWorkingBrowser) ?? null,
      packageGroups: [['firefox-esr']],
    },
    {
      name: 'WebKit',
      path: drivers.find(existsSync) ?? null,
      packageGroups: [
        ['webkitgtk-webdriver', 'xvfb'],
        ['webkit2gtk-driver', 'xvfb'],
      ],
    },
  ];
}

function candidatesOnPath(/** @type {string[]} */ names) {
  const folders = (env.PATH ?? '').split(delimiter);
  return names.flatMap((name) => folders.map((folder) => join(folder, name)));
}

/**
 * Checks that the browser starts, because the file can be a stub or lack its libraries. On Windows, the file only has
 * to exist, because asking Chrome for its version would open a window.
 */
function isWorkingBrowser(/** @type {string} */ path) {
  return existsSync(path) && (platform === 'win32' || spawnSync(path, ['--version']).status === 0);
}
