import { Agent, createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeId } from '../../core/raft/node.js';
import type { Names } from './names.js';
import { FrameReader, type StreamKind } from './frames.js';
import { Lane, type Traffic } from './delayed-connection.js';
import { readMessage, type Message } from './messages.js';

/** The callbacks through which the proxy sees the members' state and reports their messages. */
export interface Surroundings {
  readonly names: Names;
  /** Reads the members' disks, which contain their names. */
  readonly look: () => void;
  readonly isPaused: (member: NodeId) => boolean;
  readonly isRunning: (member: NodeId) => boolean;
  readonly isCut: (a: NodeId, b: NodeId) => boolean;
  readonly leaves: (message: Message, arrives: number) => boolean;
  readonly arrives: (message: Message) => void;
  readonly loses: (message: Message) => void;
}

/** A stream between two members, which keeps its order. */
interface Stream {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly lane: Lane;
  readonly end: () => void;
}

/** Number of waiting frames at which a stream is no longer read, so that its sender notices. */
const MOST_WAITING = 1000;

/** Attempts to learn a member's name, and the time between them in ms. */
const MOST_TRIES = 500;
const AGAIN = 10;

const STREAM = /^\/raft\/stream\/(?<kind>message|msgapp)\//;

const LOOPBACK = '127.0.0.1';

/**
 * The network between the members. Each of them announces an address of ours instead of its own, so all messages pass
 * here: they can be shown, delayed and lost.
 */
export class Links {
  readonly #around: Surroundings;
  readonly #latency: readonly [number, number];
  /** The member behind each announced port, and the port where it listens itself. */
  readonly #targets = new Map<number, readonly [member: NodeId, own: number]>();
  readonly #streams = new Set<Stream>();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #servers: ReturnType<typeof createServer>[] = [];

  /** `latency` is the range of the travel time of a message, in ms. */
  constructor(latency: readonly [number, number], around: Surroundings) {
    this.#latency = latency;
    this.#around = around;
  }

  /** Opens the address that a member announces. Returns false if it is taken, or not on loopback. */
  async open(member: NodeId, announced: string, own: string): Promise<boolean> {
    const port = portOf(announced);
    // A new member can have the address of one that was removed.
    if (!this.#targets.has(port) && !(port > 0 && (await this.#listen(port)))) return false;
    this.#targets.set(port, [member, portOf(own)]);
    return true;
  }

  async #listen(port: number): Promise<boolean> {
    const server = createServer((call, answer) => {
      const target = this.#targets.get(port);
      if (target === undefined) answer.destroy();
      else void this.#pass(...target, call, answer).catch(() => answer.destroy());
    });
    this.#servers.push(server);
    try {
      await once(server.listen(port, LOOPBACK), 'listening');
      return true;
    } catch {
      return false;
    }
  }

  close(): void {
    for (const stream of this.#streams) stream.end();
    this.#agent.destroy();
    for (const server of this.#servers) {
      server.close();
      server.closeAllConnections();
    }
  }

  /** Ends the streams of repaired links that have lost a message. They cannot be continued, so etcd opens new ones. */
  heal(): void {
    for (const { from, to, lane, end } of this.#streams) {
      if (lane.hasLost && !this.#around.isCut(from, to)) end();
    }
  }

  async #pass(
    to: NodeId,
    port: number,
    call: IncomingMessage,
    answer: ServerResponse,
  ): Promise<void> {
    const { url = '', method, headers } = call;
    const from = await this.#nameOf(String(headers['x-server-from'] ?? ''));
    const kind = STREAM.exec(url)?.groups?.['kind'] as StreamKind | undefined;
    const body = await buffer(call);
    const bytes = messageIn(url, body);
    const message = bytes && readMessage(bytes, this.#around.names);
    if (message !== null && !(await this.#carry(message))) {
      answer.destroy();
      return;
    }
    if (message === null && kind === undefined && this.#around.isCut(from, to)) {
      answer.destroy();
      return;
    }
    const agent = kind === undefined ? this.#agent : false;
    const onward = request({ host: LOOPBACK, port, method, path: url, headers, agent });
    onward.on('error', () => {
      if (message !== null) this.#around.loses(message);
      answer.destroy();
    });
    onward.on('response', (reply) => {
      answer.writeHead(reply.statusCode ?? 502, reply.headers);
      answer.flushHeaders();
      // The messages of a stream travel in the reply.
      if (kind !== undefined && reply.statusCode === 200) {
        this.#stream(kind, { from: to, to: from }, reply, answer);
      } else {
        reply.on('error', () => answer.destroy());
        reply.pipe(answer);
      }
    });
    // The reply may leave before the call has ended.
    if (message !== null) this.#around.arrives(message);
    onward.end(body);
  }

  /** A member can connect before it has saved the entries that contain its name. */
  async #nameOf(id: string): Promise<NodeId> {
    const { names, look } = this.#around;
    if (id === '') return id;
    for (let tries = 0; !names.has(id) && tries < MOST_TRIES; tries++) {
      look();
      // oxlint-disable-next-line no-await-in-loop
      await delay(AGAIN);
    }
    return names.of(id);
  }

  /** A single message, which etcd sends while it has no stream. Returns false if it is lost. */
  #carry(message: Message): Promise<boolean> {
    return new Promise((resolve) => {
      const traffic = {
        ...this.#traffic(message),
        arrives: () => undefined,
        loses: (lost: Message) => {
          this.#around.loses(lost);
          resolve(false);
        },
      };
      const lane = new Lane(traffic, () => resolve(true));
      lane.put({ bytes: Buffer.alloc(0), message });
      // Also if it never left.
      lane.finish(() => resolve(false));
    });
  }

  #stream(
    kind: StreamKind,
    ends: Pick<Stream, 'from' | 'to'>,
    source: IncomingMessage,
    target: ServerResponse,
  ): void {
    const frames = new FrameReader(kind, ends, this.#around.names);
    const lane = new Lane(this.#traffic(ends), (bytes) => {
      target.write(bytes);
      if (source.isPaused() && lane.length < MOST_WAITING / 2) source.resume();
    });
    const end = () => {
      this.#streams.delete(stream);
      lane.close();
      source.destroy();
      target.destroy();
    };
    const stream = { ...ends, lane, end };
    this.#streams.add(stream);
    source.on('data', (data: Buffer) => {
      for (const frame of frames.take(data)) lane.put(frame);
      if (lane.length > MOST_WAITING) source.pause();
    });
    // What was sent before the end still arrives. Node.js passes the last write on only after this tick.
    const finish = () => lane.finish(() => setImmediate(end));
    source.on('close', finish).on('error', finish);
    target.on('close', end).on('error', end);
  }

  #traffic({ from, to }: Pick<Stream, 'from' | 'to'>): Traffic {
    const { leaves, arrives, loses, isPaused, isRunning } = this.#around;
    const [least, most] = this.#latency;
    return {
      latency: () => least + (most - least) * Math.random(),
      leaves,
      arrives,
      loses,
      waits: () => isPaused(to),
      isCut: () => this.#around.isCut(from, to),
      isOver: () => !isRunning(from),
    };
  }
}

const portOf = (url: string) =>
  Number(/^http:\/\/(?:127\.0\.0\.1|localhost):(\d+)$/.exec(url)?.[1]);

/** The single message in a call. That of a snapshot comes after its length, and before the database. */
function messageIn(url: string, body: Buffer): Buffer | null {
  if (url === '/raft') return body;
  return url === '/raft/snapshot' ? body.subarray(8, 8 + Number(body.readBigUInt64BE())) : null;
}
