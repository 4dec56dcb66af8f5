/**
 * Controls installed browsers with other engines than Chromium's, since Playwright only supports its own builds. Uses
 * WebDriver commands, which all browsers know (https://www.w3.org/TR/webdriver2/).
 */
import { spawn, type ChildProcess, type SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, writeFile } from 'node:fs/promises';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page, ViewportSize } from '@playwright/test';

/** The part of a page that these tests need. Playwright's own pages have it too. */
export interface DrivenPage extends Pick<Page, 'evaluate'> {
  goto(address: string): Promise<unknown>;
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
  readonly keyboard: { press(key: string): Promise<void> };
  readonly mouse: { click(x: number, y: number): Promise<void> };
}

export interface DrivenBrowser {
  /** Only Chromium uses `permissions`. */
  newPage(options: {
    readonly viewport: ViewportSize;
    readonly permissions: string[];
  }): Promise<DrivenPage>;
  close(): Promise<void>;
}

/** An engine with the path of its driver. */
export interface OtherBrowser {
  readonly name: string;
  readonly path: string;
}

/** Starts a browser, which may write to the folder. */
export function launchOtherBrowser(
  { name, path }: OtherBrowser,
  folder: string,
): Promise<DrivenBrowser> {
  return name === 'Firefox' ? launchFirefox(path, folder) : launchWebKit(path);
}

/** WebDriver commands by their path, with Firefox's own names. */
const COMMANDS = {
  url: 'WebDriver:Navigate',
  window: 'WebDriver:SwitchToWindow',
  'window/handles': 'WebDriver:GetWindowHandles',
  'execute/sync': 'WebDriver:ExecuteScript',
  actions: 'WebDriver:PerformActions',
  screenshot: 'WebDriver:TakeScreenshot',
} as const;

/** Sends a command with its parameters, and returns the result. */
type SendCommand = (command: keyof typeof COMMANDS, parameters?: object) => Promise<unknown>;

/** Keys without a character. */
const KEYS: Readonly<Record<string, string>> = {
  ArrowRight: '\uE014',
  Backspace: '\uE003',
  Control: '\uE009',
  End: '\uE010',
  Enter: '\uE007',
  PageDown: '\uE00F',
};

/** Firefox listens on a socket, and prints its port. */
async function launchFirefox(path: string, folder: string): Promise<DrivenBrowser> {
  const profile = await mkdtemp(join(folder, 'firefox-'));
  // Any free port.
  await writeFile(join(profile, 'user.js'), 'user_pref("marionette.port", 0);');
  const firefox = spawn(path, ['--headless', '--marionette', '--profile', profile], PIPE_STDOUT);
  const port = await waitForOutput(firefox, /Listening on port (\d+)/);
  const socket = connect(Number(port), '127.0.0.1');
  const replies = readMessages(socket);
  await replies.next();
  const send = async (command: string, parameters = {}) => {
    const message = JSON.stringify([0, 0, command, parameters]);
    socket.write(`${Buffer.byteLength(message)}:${message}`);
    const [, , error, result] = (await replies.next()).value;
    if (error !== null) throw new Error(error.message);
    return result?.value === undefined ? result : result.value;
  };
  await send('WebDriver:NewSession');
  return createDrivenBrowser(
    (command, parameters) => send(COMMANDS[command], parameters),
    [firefox],
  );
}

/** Each message starts with its length. */
async function* readMessages(socket: Socket): AsyncGenerator<any, never> {
  let buffered = Buffer.alloc(0);
  for await (const part of socket) {
    buffered = Buffer.concat([buffered, part]);
    const begin = buffered.indexOf(':') + 1;
    const end = begin + Number(buffered.subarray(0, begin - 1));
    if (begin === 0 || buffered.length < end) continue;
    yield JSON.parse(buffered.toString('utf8', begin, end));
    buffered = buffered.subarray(end);
  }
  throw new Error('The browser has ended.');
}

/** WebKit's driver is a server that opens a window on an invisible screen. */
async function launchWebKit(path: string): Promise<DrivenBrowser> {
  const screen = spawn('Xvfb', ['-displayfd', '1', '-screen', '0', '1920x1080x24'], PIPE_STDOUT);
  const DISPLAY = `:${await waitForOutput(screen, /^(\d+)$/)}`;
  const port = await findFreePort();
  const driver = spawn(path, [`--port=${port}`], {
    // Without a GPU, Mesa can crash if two threads draw at once. This leaves OpenGL to the compositor's thread.
    env: { ...process.env, DISPLAY, WEBKIT_SKIA_ENABLE_CPU_RENDERING: '1' },
    stdio: 'ignore',
  });
  const send = async (command: string, parameters?: object) => {
    const response = await fetch(`http://127.0.0.1:${port}/${command}`, {
      ...(parameters !== undefined && { method: 'POST', body: JSON.stringify(parameters) }),
    });
    const { value } = (await response.json()) as { value: any };
    if (!response.ok) throw new Error(`${command} failed with “${value.error}”. ${value.message}`);
    return value;
  };
  while (!(await send('status').catch(() => false)) && driver.exitCode === null) await sleep(50);
  const args = ['--automation', '--javascript-can-open-windows-automatically=true'];
  const { sessionId } = await send('session', {
    capabilities: { alwaysMatch: { 'webkitgtk:browserOptions': { args } } },
  });
  return createDrivenBrowser(
    (command, parameters) => send(`session/${sessionId}/${command}`, parameters),
    [driver, screen],
  );
}

async function findFreePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
}

const PIPE_STDOUT: SpawnOptions = { stdio: ['ignore', 'pipe', 'ignore'] };

/** Resolves with the pattern's first group, from the first line of output that matches. */
function waitForOutput(program: ChildProcess, pattern: RegExp): Promise<string> {
  return new Promise((resolve, reject) => {
    createInterface({ input: program.stdout! }).on('line', (line) => {
      const [, found] = pattern.exec(line) ?? [];
      if (found !== undefined) resolve(found);
    });
    program.once('exit', () => reject(new Error(`${program.spawnfile} has ended.`)));
  });
}

async function createDrivenBrowser(
  send: SendCommand,
  programs: readonly ChildProcess[],
): Promise<DrivenBrowser> {
  const page = createDrivenPage(send);
  const handles = async () => (await send('window/handles')) as string[];
  const [first] = await handles();
  return {
    newPage: async ({ viewport: { width, height } }) => {
      await send('window', { handle: first });
      const before = await handles();
      // Only such a window can be as narrow as a phone.
      await page.evaluate(
        (size) => Reflect.set(window, 'popup', open('', '', `popup,${size}`)),
        `width=${width},height=${height}`,
      );
      const handle = (await handles()).find((one) => !before.includes(one));
      await send('window', { handle });
      const close = async () => {
        await send('window', { handle: first });
        await page.evaluate(() => Reflect.get(window, 'popup').close());
        while ((await handles()).includes(handle!)) await sleep(20);
      };
      return { ...page, close };
    },
    close: async () => {
      for (const program of programs) program.kill();
    },
  };
}

function createDrivenPage(send: SendCommand): Omit<DrivenPage, 'close'> {
  const performActions = async (source: object) => {
    await send('actions', { actions: [source] });
  };
  const evaluate = (script: unknown, arg?: unknown) =>
    send('execute/sync', {
      script: `return (${String(script)})(...arguments)`,
      args: [arg],
    }) as Promise<any>;
  const isOldPageShown = (): Promise<boolean> =>
    evaluate(() => Reflect.get(window, 'isBeingLeft') === true).catch((error: Error) => {
      if (error.message.includes('before the unload event')) return true;
      throw error;
    });
  return {
    // WebKit's driver can return while the old page is still shown, and a script fails if its page is unloaded.
    goto: async (url) => {
      // Another hash keeps the page.
      await evaluate(
        (next: string) => Reflect.set(window, 'isBeingLeft', location.href.split('#')[0] !== next),
        url.split('#')[0],
      );
      await send('url', { url });
      while (await isOldPageShown()) await sleep(20);
    },
    evaluate,
    screenshot: async () => Buffer.from((await send('screenshot')) as string, 'base64'),
    keyboard: {
      press: (key) => {
        const values = key.split(/(?<=.)\+/).map((name) => KEYS[name] ?? name);
        const actions = [
          ...values.map((value) => ({ type: 'keyDown', value })),
          ...values.toReversed().map((value) => ({ type: 'keyUp', value })),
        ];
        return performActions({ type: 'key', id: 'keyboard', actions });
      },
    },
    mouse: {
      click: (x, y) => {
        const press = ['pointerDown', 'pointerUp'].map((type) => ({ type, button: 0 }));
        const actions = [{ type: 'pointerMove', x: Math.round(x), y: Math.round(y) }, ...press];
        return performActions({ type: 'pointer', id: 'mouse', actions });
      },
    },
  };
}
