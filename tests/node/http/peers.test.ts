import { createServer as createHttpServer, type IncomingMessage } from 'node:http';
import { createServer as createTcpServer, type AddressInfo, type Server } from 'node:net';
import { describe, expect, it } from 'vitest';
import { argumentsOf, until, type Place } from '../../../src/node/http/cluster.js';
import { startNode } from '../../../src/node/http/listening.js';
import { readNodeOptions, type NodeOptions } from '../../../src/node/http/options.js';
import { readEvents, type Reader } from '../../support/events.js';
import {
  clientOf,
  elect,
  ownPlaces,
  type Client,
  type Said,
} from '../../support/real-processes.js';

/** S1 waits long enough for replies on a slow machine. S3 is a normal peer, S2 is not. */
const SOON = ['--heartbeat', '50', '--election', '1500-1500'] as const;

type Answer = (incoming: IncomingMessage, reply: (status: number, body: string) => void) => void;

/** A peer that grants every vote and confirms every entry. */
const willing: Answer = (incoming, reply) => {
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
class Stage {
  #places: readonly Place[];
  readonly #ends: (() => unknown)[] = [];

  constructor(places: readonly Place[]) {
    this.#places = places;
  }

  async start(): Promise<Client> {
    const options = await readNodeOptions([...argumentsOf('S1', this.#places), ...SOON]);
    const { urls, stop } = await startNode(options as NodeOptions, () => undefined);
    this.#ends.push(stop);
    return clientOf(urls[0] ?? '');
  }

  /** Starts S1, with S3 as a normal peer. */
  async startBeside(): Promise<Client> {
    await this.play('S3', willing);
    return this.start();
  }

  /** Listens as a peer. */
  async play(id: string, answer: Answer): Promise<void> {
    const server = createHttpServer((incoming, outgoing) => {
      answer(incoming, (status, body) => outgoing.writeHead(status).end(body));
    });
    await this.listen(server, id);
    this.#ends.push(() => server.closeAllConnections());
  }

  async listen(server: Server, id: string): Promise<void> {
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    this.#ends.push(() => server.close());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    this.#places = this.#places.map((place) => (place.id === id ? { id, url } : place));
  }

  end(): void {
    for (const end of this.#ends) end();
  }
}

async function withStage(test: (stage: Stage) => Promise<void>): Promise<void> {
  const stage = new Stage(await ownPlaces(3));
  try {
    await test(stage);
  } finally {
    stage.end();
  }
}

/** Elects S1, and returns its response to a write. */
async function served(node: Client): Promise<Said> {
  await elect(node);
  return node.post('/request', { command: 'SET x = 1' });
}

const CARRIED_OUT = { status: 200, body: { index: 1, result: '1' } };

/** Waits for this number of calls to S2 that fail in this way. On a busy machine, others may time out. */
const failures = (reader: Reader, failure: string, count: number) =>
  until(`${count} × ${failure}`, () => {
    const seen = reader.events.filter(
      ({ input }) => input.kind === 'failure' && input.from === 'S2' && input.failure === failure,
    );
    return seen.length >= count ? true : null;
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
  ])('does not stop the node when its reply is %s', (_, status, body) =>
    withStage(async (stage) => {
      await stage.play('S2', (_, reply) => reply(status, body));
      const node = await stage.startBeside();
      const reader = await readEvents(node.url, '?after=0');
      expect(await served(node)).toMatchObject(CARRIED_OUT);
      await failures(reader, 'bad-answer', 3);
      reader.end();
      expect((await node.state()).matchIndex).toMatchObject({ S2: 0 });
    }),
  );

  it('does not stop the node when its reply is not HTTP', () =>
    withStage(async (stage) => {
      const server = createTcpServer((socket) => {
        socket.on('error', () => undefined);
        socket.end('SSH-2.0-OpenSSH_9.2\r\n');
      });
      await stage.listen(server, 'S2');
      const node = await stage.startBeside();
      const reader = await readEvents(node.url, '?after=0');
      expect(await served(node)).toMatchObject(CARRIED_OUT);
      await failures(reader, 'bad-answer', 3);
      reader.end();
    }));
});

describe.concurrent('a peer that resets its connections', () => {
  it('is called again with the next heartbeat', () =>
    withStage(async (stage) => {
      await stage.play('S2', (incoming) => incoming.socket.destroy());
      const node = await stage.startBeside();
      const reader = await readEvents(node.url, '?after=0');
      expect(await served(node)).toMatchObject(CARRIED_OUT);
      await failures(reader, 'connection-reset', 3);
      reader.end();
    }));
});

describe.concurrent('a peer that never replies', () => {
  it('has at most four RPCs in flight, each of which times out', () =>
    withStage(async (stage) => {
      let open = 0;
      let most = 0;
      await stage.play('S2', (incoming) => {
        open++;
        most = Math.max(most, open);
        incoming.socket.on('end', () => open--);
      });
      const node = await stage.startBeside();
      const reader = await readEvents(node.url, '?after=0');
      expect(await served(node)).toMatchObject(CARRIED_OUT);
      await Promise.all(
        Array.from({ length: 100 }, (_, i) => node.post('/request', { command: `SET y = ${i}` })),
      );
      await failures(reader, 'timed-out', 5);
      reader.end();
      expect(most).toBeGreaterThan(1);
      expect(most).toBeLessThanOrEqual(4);
    }));
});

describe.concurrent('a peer that is down', () => {
  it('gets at most two RPCs per heartbeat interval, however many commands arrive', () =>
    withStage(async (stage) => {
      const node = await stage.startBeside();
      const reader = await readEvents(node.url, '?after=0');
      expect(await served(node)).toMatchObject(CARRIED_OUT);
      await Promise.all(
        Array.from({ length: 100 }, (_, i) => node.post('/request', { command: `SET y = ${i}` })),
      );
      await failures(reader, 'connection-refused', 10);
      reader.end();
      const led = reader.events.filter(({ state }) => state.leadership !== null);
      const heartbeats = led.filter(({ input }) => input.kind === 'deadline').length;
      const sends = led.flatMap((observation) => observation.sends).filter(({ to }) => to === 'S2');
      expect(heartbeats).toBeGreaterThan(3);
      // Each heartbeat, entries between two of them, and the new leader's first heartbeat.
      expect(sends.length).toBeLessThanOrEqual(2 * (heartbeats + 1));
      expect(sends.length).toBeGreaterThan(3);
    }));
});

describe.concurrent('a leader that cannot replicate to a majority', () => {
  it('responds to the client with 503 timed-out, and does not commit', () =>
    withStage(async (stage) => {
      await stage.play('S3', (incoming, reply) => {
        if (incoming.url === '/request_vote') willing(incoming, reply);
        else reply(500, '');
      });
      const node = await stage.start();
      const said = await served(node);
      expect(said).toMatchObject({ status: 503, body: { error: 'timed-out' } });
      expect(await node.state()).toMatchObject({ log: [{ command: 'SET x = 1' }], commitIndex: 0 });
    }));
});
