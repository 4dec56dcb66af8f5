import { once } from 'node:events';
import { createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, it, onTestFinished } from 'vitest';
import { forwardCall, type CallListener } from '../../../src/node/watch/link-proxy.js';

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
