// @module-tag slow
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { postJsonWithTimeout } from '../../../src/node/transport/post-json.js';

it('keeps so few connections after a burst that eight followers cannot fill a leader’s 500', async () => {
  const burst = 100;
  let held: ServerResponse[] = [];
  let connectionCount = 0;
  // The server replies only to a whole burst, so that each request needs its own connection.
  const server = createServer({ keepAliveTimeout: 0 }, (_, response) => {
    if (held.push(response) < burst) return;
    for (const each of held) each.end('{}');
    held = [];
  }).on('connection', () => connectionCount++);
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = new URL(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  const sendBurst = () =>
    Promise.all(Array.from({ length: burst }, () => postJsonWithTimeout(url, '{}', {}, 60_000)));
  await sendBurst();
  await sendBurst();
  const reusedCount = 2 * burst - connectionCount;
  expect(reusedCount).toBeGreaterThan(0);
  expect(8 * reusedCount).toBeLessThan(300);
});
