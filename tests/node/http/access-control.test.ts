import { once } from 'node:events';
import { connect } from 'node:net';
import { hostname } from 'node:os';
import { afterEach, describe, expect, it } from 'vitest';
import { startHttpNode } from '../../../src/node/http/start-node.js';
import { parseNodeArgs, type NodeCliOptions } from '../../../src/node/http/cli-options.js';
import { FOREIGN_PAGE_HEADERS, statusOfRequest } from '../../support/page-requests.js';

let stop: () => void = () => undefined;

afterEach(() => stop());

/** Starts a node that others can reach, and returns its addresses. */
async function startPublicNode(
  limits?: Parameters<typeof startHttpNode>[2],
): Promise<readonly string[]> {
  const line =
    '--id S1 --listen 0.0.0.0:0 --election 60000-60000 --cors http://page.test:5173 ' +
    '--peers S2=http://localhost:1 --no-disk';
  const options = (await parseNodeArgs(line.split(' '))) as NodeCliOptions;
  const node = await startHttpNode(options, () => undefined, limits);
  stop = node.stop;
  return node.urls;
}

async function startAndGetPort(limits?: Parameters<typeof startHttpNode>[2]): Promise<number> {
  const [url] = await startPublicNode(limits);
  return Number(new URL(url as string).port);
}

/** Calls the node, optionally with a body, and returns the status. */
const fetchStatus = (port: number, path: string, headers: Record<string, string>, body?: string) =>
  statusOfRequest(`http://127.0.0.1:${port}${path}`, headers, body);

describe('a node that listens on all interfaces', () => {
  it('reports URLs that work, instead of 0.0.0.0', async () => {
    const urls = await startPublicNode();
    expect(urls.map((url) => new URL(url).hostname)).not.toContain('0.0.0.0');
    const responses = await Promise.all(urls.map((url) => fetch(`${url}/state`)));
    expect(responses.map((response) => response.status)).toEqual(urls.map(() => 200));
  });

  it('accepts IP addresses, the machine’s names and configured names as Host', async () => {
    const port = await startAndGetPort();
    const hosts = ['192.0.2.1', '[::1]', 'localhost', hostname(), 'PAGE.test'];
    const responses = hosts.map((host) => fetchStatus(port, '/state', { Host: `${host}:${port}` }));
    expect(await Promise.all(responses)).toEqual(hosts.map(() => 200));
  });

  it('responds with 403 to any other Host (DNS rebinding)', async () => {
    const port = await startAndGetPort();
    const hosts = [
      'evil.test',
      '192.0.2.1.evil.test',
      'localhost.evil.test',
      'page.test.evil.test',
    ];
    const responses = hosts.flatMap((host) => [
      fetchStatus(port, '/state', { Host: `${host}:${port}` }),
      fetchStatus(port, '/state', { Host: host, 'X-From': 'S2' }),
      fetchStatus(port, '/request', { Host: host }, '{"command":"GET x"}'),
    ]);
    expect(new Set(await Promise.all(responses))).toEqual(new Set([403]));
  });

  it.each(Object.entries(FOREIGN_PAGE_HEADERS))('responds with 403 to %s', async (_, headers) => {
    const port = await startAndGetPort();
    expect(await fetchStatus(port, '/state', headers)).toBe(403);
    expect(await fetchStatus(port, '/request', headers, '{"command":"GET x"}')).toBe(403);
  });

  it.each([
    ['the named page', { Origin: 'http://page.test:5173', 'Sec-Fetch-Site': 'cross-site' }],
    ['a user who follows a link', { 'Sec-Fetch-Site': 'cross-site', 'Sec-Fetch-Dest': 'document' }],
  ])('shows its state to %s', async (_, headers) => {
    expect(await fetchStatus(await startAndGetPort(), '/state', headers)).toBe(200);
  });

  it('accepts any Host from a peer, unless the request has a foreign Origin', async () => {
    const port = await startAndGetPort();
    const vote = { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 };
    const headers = { Host: 'node-1.test', 'X-From': 'S2' };
    expect(await fetchStatus(port, '/request_vote', headers, JSON.stringify(vote))).toBe(200);
    const page = { ...headers, Origin: 'http://node-1.test' };
    expect(await fetchStatus(port, '/request_vote', page, JSON.stringify(vote))).toBe(403);
  });
});

describe('a node with limits on callers', () => {
  it('responds with 408 when a body is not completed in time', async () => {
    const port = await startAndGetPort({ requestTimeout: 100, connections: 10 });
    const socket = connect(port, '127.0.0.1');
    socket.write('POST /request HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\n{');
    const [response] = (await once(socket, 'data')) as [Buffer];
    expect(String(response)).toMatch(/^HTTP\/1\.1 408 /);
    await once(socket, 'close');
  });

  it('closes a connection that exceeds the maximum number', async () => {
    const port = await startAndGetPort({ requestTimeout: 60_000, connections: 2 });
    const sockets = [1, 2].map(() => connect(port, '127.0.0.1'));
    await Promise.all(sockets.map((socket) => once(socket, 'connect')));
    const third = connect(port, '127.0.0.1').resume();
    await once(third, 'close');
    expect(sockets.map(({ closed }) => closed)).toEqual([false, false]);
    for (const socket of sockets) socket.destroy();
  });
});
