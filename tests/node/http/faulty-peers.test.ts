import { createServer as createHttpServer, type IncomingMessage } from 'node:http';
import { createServer as createTcpServer, type AddressInfo, type Server } from 'node:net';
import { describe, expect, it } from 'vitest';
import {
  buildNodeArgs,
  pollUntil,
  type NodeEndpoint,
} from '../../../src/node/http/local-cluster.js';
import { startHttpNode } from '../../../src/node/http/start-node.js';
import { parseNodeArgs, type NodeCliOptions } from '../../../src/node/http/cli-options.js';
import { readEvents, type EventStreamReader } from '../../support/event-stream-reader.js';
import {
  createNodeClient,
  electLeader,
  NO_TIMEOUT_LIMITS,
  reserveEndpoints,
  type NodeClient,
  type TestResponse,
} from '../../support/real-processes.js';

/** S1 waits long enough for replies on a slow machine. S3 is a normal peer, S2 is not. */
const TIMING_ARGS = ['--heartbeat', '50', '--election', '1500-1500'] as const;

type PeerHandler = (
  incoming: IncomingMessage,
  reply: (status: number, body: string) => void,
) => void;

/** A peer that grants every vote and confirms every entry. */
const agreeablePeer: PeerHandler = (incoming, reply) => {
  let text = '';
  incoming.on('data', (chunk: Buffer) => (text += String(chunk)));
  incoming.on('end', () => {
    // A cancelled call can end early.
    if (!incoming.complete) return;
    const { term, prevLogIndex, entries } = JSON.parse(text) as {
      term: number;
      prevLogIndex: number;
      entries: unknown[];
    };
    const body =
      incoming.url === '/request_vote'
        ? { term, voteGranted: true }
        : { term, success: true, matchIndex: prevLogIndex + entries.length };
    reply(200, JSON.stringify(body));
  });
};

/** S1 and its peers as servers within the test, which listen before S1 gets their addresses. */
class MockPeers {
  #endpoints: readonly NodeEndpoint[];
  readonly #cleanups: (() => unknown)[] = [];

  constructor(endpoints: readonly NodeEndpoint[]) {
    this.#endpoints = endpoints;
  }

  async start(
    limits: Parameters<typeof startHttpNode>[2] = NO_TIMEOUT_LIMITS,
  ): Promise<NodeClient> {
    const options = await parseNodeArgs([
      ...buildNodeArgs('S1', this.#endpoints),
      ...TIMING_ARGS,
      '--no-disk',
    ]);
    const { urls, stop } = await startHttpNode(options as NodeCliOptions, () => undefined, limits);
    this.#cleanups.push(stop);
    return createNodeClient(urls[0] ?? '');
  }

  /** Starts S1, with S3 as a normal peer. */
  async startWithHealthyPeer(): Promise<NodeClient> {
    await this.mockPeer('S3', agreeablePeer);
    return this.start();
  }

  /** Listens as a peer. */
  async mockPeer(id: string, handler: PeerHandler): Promise<void> {
    const server = createHttpServer((incoming, outgoing) => {
      handler(incoming, (status, body) => outgoing.writeHead(status).end(body));
    });
    await this.listen(server, id);
    this.#cleanups.push(() => server.closeAllConnections());
  }

  async listen(server: Server, id: string): Promise<void> {
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    this.#cleanups.push(() => server.close());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    this.#endpoints = this.#endpoints.map((endpoint) =>
      endpoint.id === id ? { id, url } : endpoint,
    );
  }

  end(): void {
    for (const end of this.#cleanups) end();
  }
}

async function withMockPeers(test: (peers: MockPeers) => Promise<void>): Promise<void> {
  const peers = new MockPeers(await reserveEndpoints(3));
  try {
    await test(peers);
  } finally {
    peers.end();
  }
}

/** Elects S1, and returns its response to a write. */
async function electAndWrite(node: NodeClient): Promise<TestResponse> {
  await electLeader(node);
  return node.post('/request', { command: 'SET x = 1' });
}

const WRITE_SUCCEEDED = { status: 200, body: { index: 1, result: '1' } };

/** Waits for this number of calls to S2 that fail in this way. On a busy machine, others may time out. */
const waitForFailures = (reader: EventStreamReader, failure: string, count: number) =>
  pollUntil(`${count} × ${failure}`, () => {
    const failed = reader.events.filter(
      ({ input }) => input.kind === 'failure' && input.from === 'S2' && input.failure === failure,
    );
    return failed.length >= count ? true : null;
  });

describe.concurrent('a peer with invalid replies', () => {
  it.each([
    ['not JSON', 200, 'OK'],
    ['JSON of the wrong shape', 200, '[]'],
    [
      'an object with a field of the wrong type',
      200,
      '{"term":"1","voteGranted":true,"success":true,"matchIndex":0}',
    ],
    ['an object without a term', 200, '{"voteGranted":true,"success":true,"matchIndex":0}'],
    [
      'an object with an impossibly high term',
      200,
      `{"term":${Number.MAX_SAFE_INTEGER},"voteGranted":true,"success":true,"matchIndex":0}`,
    ],
    ['a 500 response', 500, '{"term":1,"voteGranted":true,"success":true,"matchIndex":0}'],
    ['a 404 page', 404, '<html>'],
    ['larger than 1 MiB', 200, ' '.repeat(2 * 1024 * 1024)],
  ])('does not stop the node when its reply is %s', { tags: 'slow' }, (_, status, body) =>
    withMockPeers(async (peers) => {
      await peers.mockPeer('S2', (_, reply) => reply(status, body));
      const node = await peers.startWithHealthyPeer();
      const reader = await readEvents(node.url, '?after=0');
      expect(await electAndWrite(node)).toMatchObject(WRITE_SUCCEEDED);
      await waitForFailures(reader, 'bad-answer', 3);
      reader.end();
      expect((await node.state()).matchIndex).toMatchObject({ S2: 0 });
    }),
  );

  it('does not stop the node when its reply is not HTTP', () =>
    withMockPeers(async (peers) => {
      const server = createTcpServer((socket) => {
        socket.on('error', () => undefined);
        socket.end('SSH-2.0-OpenSSH_9.2\r\n');
      });
      await peers.listen(server, 'S2');
      const node = await peers.startWithHealthyPeer();
      const reader = await readEvents(node.url, '?after=0');
      expect(await electAndWrite(node)).toMatchObject(WRITE_SUCCEEDED);
      await waitForFailures(reader, 'bad-answer', 3);
      reader.end();
    }));
});

describe.concurrent('a peer that resets its connections', () => {
  it('is called again with the next heartbeat', () =>
    withMockPeers(async (peers) => {
      await peers.mockPeer('S2', (incoming) => incoming.socket.destroy());
      const node = await peers.startWithHealthyPeer();
      const reader = await readEvents(node.url, '?after=0');
      expect(await electAndWrite(node)).toMatchObject(WRITE_SUCCEEDED);
      await waitForFailures(reader, 'connection-reset', 3);
      reader.end();
    }));
});

describe.concurrent('a peer that never replies', { tags: 'slow' }, () => {
  it('has at most four RPCs in flight, each of which times out', () =>
    withMockPeers(async (peers) => {
      let open = 0;
      let maxOpen = 0;
      await peers.mockPeer('S2', (incoming) => {
        open++;
        maxOpen = Math.max(maxOpen, open);
        incoming.socket.on('end', () => open--);
      });
      const node = await peers.startWithHealthyPeer();
      const reader = await readEvents(node.url, '?after=0');
      expect(await electAndWrite(node)).toMatchObject(WRITE_SUCCEEDED);
      await Promise.all(
        Array.from({ length: 100 }, (_, i) => node.post('/request', { command: `SET y = ${i}` })),
      );
      await waitForFailures(reader, 'timed-out', 5);
      reader.end();
      expect(maxOpen).toBeGreaterThan(1);
      expect(maxOpen).toBeLessThanOrEqual(4);
    }));
});

describe.concurrent('a peer that is down', { tags: 'slow' }, () => {
  it('gets at most two RPCs per heartbeat interval, however many commands arrive', () =>
    withMockPeers(async (peers) => {
      const node = await peers.startWithHealthyPeer();
      const reader = await readEvents(node.url, '?after=0');
      expect(await electAndWrite(node)).toMatchObject(WRITE_SUCCEEDED);
      await Promise.all(
        Array.from({ length: 100 }, (_, i) => node.post('/request', { command: `SET y = ${i}` })),
      );
      await waitForFailures(reader, 'connection-refused', 10);
      const leaderEvents = () => reader.events.filter(({ state }) => state.leadership !== null);
      const heartbeats = () =>
        leaderEvents().filter(({ input }) => input.kind === 'deadline').length;
      const sends = () =>
        leaderEvents()
          .flatMap((event) => event.sends)
          .filter(({ to }) => to === 'S2').length;
      await pollUntil('heartbeats to S2', () => (heartbeats() > 3 && sends() > 3) || null);
      reader.end();
      // Each heartbeat, entries between two of them, and the new leader's first heartbeat.
      expect(sends()).toBeLessThanOrEqual(2 * (heartbeats() + 1));
    }));
});

describe.concurrent('a leader that cannot replicate to a majority', { tags: 'slow' }, () => {
  it('responds to the client with 503 timed-out, and does not commit', () =>
    withMockPeers(async (peers) => {
      await peers.mockPeer('S3', (incoming, reply) => {
        if (incoming.url === '/request_vote') agreeablePeer(incoming, reply);
        else reply(500, '');
      });
      const node = await peers.start({ ...NO_TIMEOUT_LIMITS, clientTimeout: 100 });
      const response = await electAndWrite(node);
      expect(response).toMatchObject({ status: 503, body: { error: 'timed-out' } });
      expect(await node.state()).toMatchObject({ log: [{ command: 'SET x = 1' }], commitIndex: 0 });
    }));
});
