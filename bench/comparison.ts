import { once } from 'node:events';
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { getMimeType } from 'hono/utils/mime';
import { reportProgress } from './measurements.js';

/** Makes a laptop's CPU about as slow as a cheap phone's. */
export const CPU_SLOWDOWN = 4;

/** The throughput of the slow network, in bytes per second. */
const THROUGHPUT = 9e6 / 8;

/**
 * Slows a page's CPU and limits its throughput. The server adds the latency, because an emulated one is missing from
 * the response's timing, which the page reads.
 */
export async function throttle(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Network.emulateNetworkConditions', {
    offline: false,
    latency: 0,
    downloadThroughput: THROUGHPUT,
    uploadThroughput: THROUGHPUT,
  });
  await session.send('Emulation.setCPUThrottlingRate', { rate: CPU_SLOWDOWN });
}

/** A value for the working tree's page, and one for the page that it is compared with. */
export type Compared<T> = Readonly<Record<'page' | 'release', T>>;

/** Measures two built pages in turn. */
export async function measureInTurn<T>(
  folders: Compared<string>,
  rounds: number,
  measure: (url: string) => Promise<T>,
  latencyMs = 0,
): Promise<Compared<readonly T[]>> {
  const page = await serveCompressed(folders.page, latencyMs);
  const release = await serveCompressed(folders.release, latencyMs);
  try {
    return await visitInTurn({ page: urlOf(page), release: urlOf(release) }, rounds, measure);
  } finally {
    page.close();
    release.close();
  }
}

/** Measures each address once in each round, so that a slow spell of the machine affects all of them. */
export async function visitInTurn<Name extends string, T>(
  urls: Readonly<Record<Name, string>>,
  rounds: number,
  measure: (url: string, name: Name) => Promise<T>,
): Promise<Record<Name, T[]>> {
  const results = {} as Record<Name, T[]>;
  for (let round = 1; round <= rounds; round++) {
    reportProgress(`round ${round} of ${rounds}`);
    for (const name of Object.keys(urls) as Name[])
      (results[name] ??= []).push(await measure(urls[name], name));
  }
  return results;
}

export function urlOf(server: Server): string {
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
}

/** Serves a folder with gzip, as web hosts do and Vite's preview does not. `pages` adds HTML by path. */
export async function serveCompressed(
  folder: string,
  latencyMs: number,
  pages: Readonly<Record<string, string>> = {},
): Promise<Server> {
  const files = new Map(
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => statSync(join(folder, file)).isFile())
      .map((file) => [`/${file.replaceAll(sep, '/')}`, gzipSync(readFileSync(join(folder, file)))]),
  );
  for (const [path, html] of Object.entries(pages)) files.set(path, gzipSync(html));
  const server = createServer(({ url = '/' }, response) => {
    const path = url.replace(/\?.*/, '').replace(/\/$/, '/index.html');
    const body = files.get(path);
    const headers = { 'Content-Type': getMimeType(path) ?? '', 'Content-Encoding': 'gzip' };
    if (body === undefined) response.writeHead(404).end();
    else setTimeout(() => response.writeHead(200, headers).end(body), latencyMs);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
}
