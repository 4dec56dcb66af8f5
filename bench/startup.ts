import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, symlinkSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join, resolve, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Browser } from '@playwright/test';
import { getMimeType } from 'hono/utils/mime';
import type { BenchBrowser } from './bench-browser.js';
import { median, reportProgress, type Measurement } from './measurements.js';

/** The release that the page is compared with. It is built from the repository's history. */
const RELEASE = 'bf63ec66';
const CHANGED_FRAMES = 10;
const CPU_SLOWDOWN = 4;
/** In bytes per second and ms. */
const NETWORK = { downloadThroughput: 9e6 / 8, uploadThroughput: 9e6 / 8, latency: 60 };

/** Measures the time from navigation to the tenth frame in which the drawing has changed, with an empty cache. */
export async function measureStartup(
  bench: BenchBrowser,
  size = { rounds: 9, buildRelease },
): Promise<readonly Measurement[]> {
  const releaseFolder = mkdtempSync(join(tmpdir(), 'raftarium-release-'));
  const servers: Server[] = [];
  try {
    const page = await serveCompressed(bench.folder);
    servers.push(page);
    const release = await serveCompressed(size.buildRelease(releaseFolder));
    servers.push(release);
    const rounds: { readonly page: number; readonly release: number }[] = [];
    for (let round = 1; round <= size.rounds; round++) {
      reportProgress(`startup: round ${round} of ${size.rounds}`);
      rounds.push({
        page: await msUntilMoving(bench.browser, page),
        release: await msUntilMoving(bench.browser, release),
      });
    }
    const [pageMs, releaseMs] = [
      median(rounds.map((round) => round.page)),
      median(rounds.map((round) => round.release)),
    ];
    return [
      { name: 'startup.moving_ms', value: pageMs, unit: 'ms' },
      { name: 'startup.release.moving_ms', value: releaseMs, unit: 'ms' },
      { name: 'startup.per_release', value: pageMs / releaseMs, unit: '×', atMost: 0.75 },
    ];
  } finally {
    for (const server of servers) server.close();
    rmSync(releaseFolder, { recursive: true });
  }
}

/** Returns the folder of the built page. */
function buildRelease(folder: string): string {
  reportProgress(`startup: building ${RELEASE}`);
  const archive = join(folder, 'release.tar');
  execFileSync('git', ['archive', '--output', archive, RELEASE]);
  execFileSync('tar', ['-xf', archive], { cwd: folder });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'), 'junction');
  const vite = ['node_modules/vite/bin/vite.js', 'build', '--logLevel', 'error'];
  execFileSync(process.execPath, vite, { cwd: folder });
  return join(folder, 'dist');
}

/** Serves a folder with gzip, as web hosts do and Vite's preview does not. */
async function serveCompressed(folder: string): Promise<Server> {
  const files = new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => statSync(join(folder, file)).isFile())
      .map((file) => [`/${file.replaceAll(sep, '/')}`, gzipSync(readFileSync(join(folder, file)))]),
  );
  const server = createServer(({ url = '/' }, response) => {
    const path = url === '/' ? '/index.html' : url;
    const body = files.get(path);
    const headers = { 'Content-Type': getMimeType(path) ?? '', 'Content-Encoding': 'gzip' };
    if (body === undefined) response.writeHead(404).end();
    else response.writeHead(200, headers).end(body);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}

async function msUntilMoving(browser: Browser, server: Server): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 625 } });
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', { offline: false, ...NETWORK });
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
  await page.addInitScript(watchDrawing, CHANGED_FRAMES);
  const { port } = server.address() as AddressInfo;
  await page.goto(`http://127.0.0.1:${port}/`, { waitUntil: 'commit' });
  const movingAt = await page.waitForFunction(
    (): unknown => Reflect.get(window, 'movingAt'),
    null,
    { polling: 200 },
  );
  const ms = await movingAt.jsonValue();
  await page.close();
  return Number(ms);
}

/** Runs in the page before any other script. Sets `movingAt` once the stage has changed in this many frames. */
function watchDrawing(frames: number): void {
  let hasChanged = false;
  let count = 0;
  new MutationObserver((records) => {
    hasChanged ||= records.some(({ target }) => target.parentElement?.closest('.stage') != null);
  }).observe(document, { attributes: true, childList: true, subtree: true });
  requestAnimationFrame(function countFrame() {
    if (hasChanged) count++;
    hasChanged = false;
    if (count < frames) requestAnimationFrame(countFrame);
    else Reflect.set(window, 'movingAt', performance.now());
  });
}
