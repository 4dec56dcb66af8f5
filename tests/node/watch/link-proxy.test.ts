import { once } from 'node:events';
import { createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { readLimitedBody } from '../../../src/node/http/proxy-guards.js';
import {
  forwardCall,
  type CallListener,
  type ProxiedLink,
} from '../../../src/node/watch/link-proxy.js';
import { FOREIGN_PAGE_HEADERS, statusOfRequest } from '../../support/page-requests.js';

async function listen() {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

/** Forwards one call, and resolves when the proxy has done all that it will. `seen` lists what happened. */
async function forward(cutPeersAfter: 'call' | 'received' | 'never') {
  const seen: string[] = [];
  const receiver = await listen();
  receiver.server.on('request', (incoming, outgoing) => {
    seen.push('received');
    incoming.pipe(outgoing.writeHead(409));
  });
  const listener: CallListener = {
    onReply() {
      seen.push('replied');
      return { onDelivered: () => seen.push('delivered') };
    },
    onFailure: (failure) => seen.push(failure),
  };
  const link = {
    port: receiver.port,
    isCut: () => seen.includes(cutPeersAfter),
    onCall: () => (seen.push('call'), listener),
  };
  const proxy = await listen();
  const call = request({ host: '127.0.0.1', port: proxy.port, method: 'POST', agent: false });
  const response = new Promise<IncomingMessage | null>((resolve) => {
    call.on('response', resolve).on('error', () => resolve(null));
  });
  call.end('echo');
  const ends = (await once(proxy.server, 'request')) as [IncomingMessage, ServerResponse];
  await forwardCall(link, ...ends);
  return { seen, call, response, outgoing: ends[1] };
}

it('forwards a request and its reply unchanged', async () => {
  const { seen, response } = await forward('never');
  const reply = (await response) as IncomingMessage;
  expect([reply.statusCode, await text(reply)]).toEqual([409, 'echo']);
  expect(seen).toEqual(['call', 'received', 'replied', 'delivered']);
});

it.each([
  ['request', 'call', ['call', 'timed-out']],
  ['reply', 'received', ['call', 'received', 'replied', 'timed-out']],
] as const)('drops a %s on a cut link', async (_, cutPeersAfter, expected) => {
  const { seen, call, outgoing } = await forward(cutPeersAfter);
  expect(outgoing.headersSent).toBe(false);
  call.destroy();
  await expect.poll(() => seen).toEqual(expected);
});

/** Opens a proxy to a receiver that replies to everything. `calls` lists the routes that the proxy has observed. */
async function openLink() {
  const [receiver, proxy] = await Promise.all([listen(), listen()]);
  receiver.server.on('request', (_, outgoing) => outgoing.end());
  const calls: string[] = [];
  const link: ProxiedLink = {
    port: receiver.port,
    isCut: () => false,
    onCall: ({ route }) => (calls.push(route), null),
  };
  proxy.server.on('request', (incoming, outgoing) => void forwardCall(link, incoming, outgoing));
  return { url: `http://127.0.0.1:${proxy.port}/vote`, calls };
}

it.each([
  ...Object.entries(FOREIGN_PAGE_HEADERS),
  ['an image at 0.0.0.0', { Host: '0.0.0.0:7001' }],
  ['a link', { 'Sec-Fetch-Site': 'cross-site', 'Sec-Fetch-Dest': 'document' }],
])('refuses %s', async (_, headers) => {
  const { url, calls } = await openLink();
  expect(await statusOfRequest(url, headers)).toBe(403);
  expect(await statusOfRequest(url, headers, '{"term":9}')).toBe(403);
  expect(calls).toEqual([]);
});

it.each([
  ['Node’s fetch', { 'Sec-Fetch-Mode': 'cors' }],
  ['a client that was redirected', { Referer: 'http://127.0.0.1:7001/vote' }],
  ['a handwritten client', { Host: 'localhost' }],
])('forwards a call from %s', async (_, headers) => {
  const { url, calls } = await openLink();
  expect([await statusOfRequest(url, headers, '{}'), calls]).toEqual([200, ['/vote']]);
});

it('refuses a call of more than 64 MiB before its body is sent', async () => {
  const { url } = await openLink();
  expect(await statusOfRequest(url, { 'Content-Length': `${64 * 2 ** 20 + 1}` }, '')).toBe(413);
});

it.each([
  ['four', 200],
  ['five!', 413],
])('limits a body of unknown length to four bytes: %s gets %i', async (body, status) => {
  const { server, port } = await listen();
  server.on('request', (incoming, outgoing) => {
    void readLimitedBody(incoming, outgoing, 4).then((read) => read && outgoing.end());
  });
  const headers = { 'Transfer-Encoding': 'chunked' };
  expect(await statusOfRequest(`http://127.0.0.1:${port}`, headers, body)).toBe(status);
});
