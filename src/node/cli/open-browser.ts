import { spawn } from 'node:child_process';
import { env, platform } from 'node:process';

/** Opens an address in the user's browser. Does nothing on a server without a display. */
export function openInBrowser({ href }: URL): void {
  if (platform === 'linux' && !env['DISPLAY'] && !env['WAYLAND_DISPLAY']) return;
  const [command, ...args] =
    platform === 'darwin'
      ? ['open', href]
      : platform === 'win32'
        ? ['rundll32', 'url.dll,FileProtocolHandler', href]
        : ['xdg-open', href];
  const browser = spawn(command, args, { stdio: 'ignore', detached: true });
  // Without a browser, the printed address is enough.
  browser.on('error', () => undefined);
  browser.unref();
}
