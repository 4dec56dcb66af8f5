import { spawn } from 'node:child_process';
import { env, platform } from 'node:process';

const OPEN_COMMANDS: Partial<Record<NodeJS.Platform, readonly [string, ...string[]]>> = {
  darwin: ['open'],
  win32: ['rundll32', 'url.dll,FileProtocolHandler'],
};

/** Opens a URL in the user's browser. Does nothing on Linux without a display. */
export function openInBrowser({ href }: URL): void {
  if (platform === 'linux' && !env['DISPLAY'] && !env['WAYLAND_DISPLAY']) return;
  const [command, ...args] = OPEN_COMMANDS[platform] ?? ['xdg-open'];
  const browser = spawn(command, [...args, href], { stdio: 'ignore', detached: true });
  // Ignore a missing browser, because the URL is also printed.
  browser.on('error', () => undefined);
  browser.unref();
}
