import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { describe, expect, it, onTestFinished } from 'vitest';
import { openEtcdClientProxy } from '../../../src/node/etcd/client-proxy.js';
import { callEtcd } from '../../../src/node/etcd/grpc-client.js';
import { portOf } from '../../../src/node/http/cli-options.js';
import { createTempFolder } from '../http/in-process-cluster.js';

/** Opens a proxy in front of a server, or in front of a member that is down. Returns its URL. */
async function openProxyTo(member: Server | null): Promise<string> {
  const path = join(createTempFolder(), 'client');
  if (member !== null) await once(member.listen(path), 'listening');
  const { url, close } = await openEtcdClientProxy(path);
  onTestFinished(() => {
    close();
    member?.close();
  });
  return url;
}

describe.skipIf(process.platform === 'win32')('the proxy for a member’s clients', () => {
  it('passes an HTTP/2 connection on unchanged', async () => {
    const url = await openProxyTo(
      createServer((socket) => socket.once('data', (data) => socket.end(data))),
    );
    const socket = connect(portOf(url), '127.0.0.1');
    socket.write('PRI * HTTP/2.0');
    expect(await text(socket)).toBe('PRI * HTTP/2.0');
  });

  it('checks the second request on a connection too', async () => {
    const member = createHttpServer((_, outgoing) =>
      outgoing.setHeader('Connection', 'keep-alive').end(),
    );
    const socket = connect(portOf(await openProxyTo(member)), '127.0.0.1');
    const head = 'GET /version HTTP/1.1\r\nHost: localhost\r\n';
    socket.write(`${head}\r\n${head}Origin: http://other.test\r\n\r\n`);
    expect((await text(socket)).match(/(?<=HTTP\/1\.1 )\d+/g)).toEqual(['200', '403']);
  });

  it('ends a call to a member that is down without waiting for its timeout', async () => {
    const url = await openProxyTo(null);
    expect(await callEtcd(url, ['KV/Range', { 1: 'x' }], 600_000)).toBeNull();
    await expect(fetch(`${url}/version`)).rejects.toThrow('fetch failed');
  });
});
