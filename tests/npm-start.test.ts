// @module-tag slow
import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { reserveEndpoints } from './support/real-processes.js';

const VITE_CHUNK_WARNING_BYTES = 500_000;

it('`npm start` serves a fresh build in small files, without a service worker, at the given host and port', async () => {
  mkdirSync('node_modules/.cache/page', { recursive: true });
  writeFileSync('node_modules/.cache/page/index.html', 'stale');
  const [free] = await reserveEndpoints(1);
  const url = new URL(free!.url);
  const server = spawn('npm', ['start', '--', '--host', url.hostname, '--port', url.port], {
    detached: true,
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...process.env, NODE_ENV: undefined },
  });
  onTestFinished(() => void process.kill(-server.pid!));
  let errors = '';
  server.stderr.on('data', (chunk: Buffer) => (errors += String(chunk)));
  const get = (path: string) => fetch(new URL(path, url));
  await expect.poll(async () => (await get('/scenario/figure-8/')).status).toBe(200);
  const redirected = await get('/lesson/write?present=yes');
  expect([redirected.status, redirected.url]).toEqual([
    200,
    `${url.origin}/lesson/write/?present=yes`,
  ]);
  const page = await (await get('/')).text();
  expect(page).toMatch(/assets\/index-[\w-]+\.js/);
  for (const [script] of page.matchAll(/assets\/[\w-]+\.js/g))
    expect((await (await get(script)).text()).length).toBeLessThan(VITE_CHUNK_WARNING_BYTES);
  expect(page).not.toContain('manifest.webmanifest');
  expect((await get('/service-worker.js')).status).toBe(404);
  expect(errors).not.toContain('ExperimentalWarning');
});
