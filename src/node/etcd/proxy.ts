import { Agent, createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import { buffer } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeId } from '../../core/raft/node.js';
import type { EtcdMemberNameResolver } from './member-name-resolver.js';
import { RaftHttpFrameReader, type RaftHttpStreamKind } from './rafthttp-frames.js';
import { DelayedConnection, type DelayedConnectionHooks } from './delayed-connection.js';
import { decodeEtcdMessage, type EtcdMessage } from './decode-messages.js';

/** The callbacks through which the proxy sees the members' state and reports their messages. */
export interface EtcdProxyHooks {
  readonly names: EtcdMemberNameResolver;
  /** Reads the members' disks, which contain their names. */
  readonly pollDisks: () => void;
  readonly isPaused: (member: NodeId) => boolean;
  readonly isRunning: (member: NodeId) => boolean;
  readonly isCut: (a: NodeId, b: NodeId) => boolean;
  readonly onSend: (message: EtcdMessage, arrives: number) => boolean;
  readonly onDeliver: (message: EtcdMessage) => void;
  readonly onLoss: (message: EtcdMessage) => void;
}

/** A stream between two members, which keeps its order. */
interface Stream {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly connection: DelayedConnection;
  readonly end: () => void;
}

/** Number of waiting frames at which a stream is no longer read, so that its sender notices. */
const MAX_QUEUED_FRAMES = 1000;

/** Attempts to learn a member's name, and the time between them in ms. */
const MAX_NAME_LOOKUPS = 500;
const RETRY_DELAY_MS = 10;

const STREAM_PATH = /^\/raft\/stream\/(?<kind>message|msgapp)\//;

const LOOPBACK = '127.0.0.1';

/**
 * The network between the members. Each of them announces an address of ours instead of its own, so all messages pass
 * here: they can be shown, delayed and lost.
 */
export class EtcdPeerProxy {
  readonly #hooks: EtcdProxyHooks;
  readonly #latency: readonly [number, number];
  /** The member behind each announced port, and the port where it listens itself. */
  readonly #targets = new Map<number, readonly [member: NodeId, own: number]>();
  readonly #streams = new Set<Stream>();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #servers: ReturnType<typeof createServer>[] = [];

  /** `latency` is the range of the travel time of a message, in ms. */
  constructor(latency: readonly [number, number], hooks: EtcdProxyHooks) {
    this.#latency = latency;
    this.#hooks = hooks;
  }

  /** Opens the address that a member announces. Returns false if it is taken, or not on loopback. */
  async open(member: NodeId, announced: string, own: string): Promise<boolean> {
    const port = portOf(announced);
    if (!port) return false;
    // A new member can have the address of one that was removed.
    const isOpen = this.#targets.has(port) || (await this.#listen(port));
    if (!isOpen) return false;
    this.#targets.set(port, [member, portOf(own)]);
    return true;
  }

  async #listen(port: number): Promise<boolean> {
    const server = createServer((incoming, response) => {
      const target = this.#targets.get(port);
      if (target === undefined) response.destroy();
      else void this.#forward(...target, incoming, response).catch(() => response.destroy());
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
    for (const server of this.#servers) server.close().closeAllConnections();
  }

  /** Ends the streams of repaired links that have lost a message. They cannot be continued, so etcd opens new ones. */
  heal(): void {
    for (const { from, to, connection, end } of this.#streams) {
      if (connection.hasLostMessage && !this.#hooks.isCut(from, to)) end();
    }
  }

  async #forward(
    to: NodeId,
    port: number,
    incoming: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { url = '', method, headers } = incoming;
    const from = await this.#nameOf(String(headers['x-server-from'] ?? ''));
    const kind = STREAM_PATH.exec(url)?.groups?.['kind'] as RaftHttpStreamKind | undefined;
    const body = await buffer(incoming);
    const bytes = messageBytesOf(url, body);
    const message = bytes && decodeEtcdMessage(bytes, this.#hooks.names);
    // A stream opens across a cut, and then loses its messages.
    const isLost =
      message === null
        ? kind === undefined && this.#hooks.isCut(from, to)
        : !(await this.#delaySingleMessage(message));
    if (isLost) {
      response.destroy();
      return;
    }
    const agent = kind === undefined ? this.#agent : false;
    const forwarded = request({ host: LOOPBACK, port, method, path: url, headers, agent });
    forwarded.on('error', () => {
      if (message !== null) this.#hooks.onLoss(message);
      response.destroy();
    });
    forwarded.on('response', (reply) => {
      response.writeHead(reply.statusCode ?? 502, reply.headers);
      response.flushHeaders();
      // The messages of a stream travel in the reply.
      if (kind !== undefined && reply.statusCode === 200) {
        this.#forwardStream(kind, { from: to, to: from }, reply, response);
      } else {
        reply.on('error', () => response.destroy());
        reply.pipe(response);
      }
    });
    // The reply may leave before the call has ended.
    if (message !== null) this.#hooks.onDeliver(message);
    forwarded.end(body);
  }

  /** A member can connect before it has saved the entries that contain its name. */
  async #nameOf(id: string): Promise<NodeId> {
    const { names, pollDisks } = this.#hooks;
    if (id === '') return id;
    for (let tries = 0; !names.has(id) && tries < MAX_NAME_LOOKUPS; tries++) {
      pollDisks();
      await delay(RETRY_DELAY_MS);
    }
    return names.nameOf(id);
  }

  /** A single message, which etcd sends while it has no stream. Returns false if it is lost. */
  #delaySingleMessage(message: EtcdMessage): Promise<boolean> {
    return new Promise((resolve) => {
      const hooks = {
        ...this.#connectionHooks(message),
        onDeliver: () => undefined,
        onLoss: (lost: EtcdMessage) => {
          this.#hooks.onLoss(lost);
          resolve(false);
        },
      };
      const connection = new DelayedConnection(hooks, () => resolve(true));
      connection.enqueue({ bytes: Buffer.alloc(0), message });
      // Also if it never left.
      connection.whenDrained(() => resolve(false));
    });
  }

  #forwardStream(
    kind: RaftHttpStreamKind,
    ends: Pick<Stream, 'from' | 'to'>,
    source: IncomingMessage,
    target: ServerResponse,
  ): void {
    const frames = new RaftHttpFrameReader(kind, ends, this.#hooks.names);
    const connection = new DelayedConnection(this.#connectionHooks(ends), (bytes) => {
      target.write(bytes);
      if (source.isPaused() && connection.length < MAX_QUEUED_FRAMES / 2) source.resume();
    });
    const end = () => {
      this.#streams.delete(stream);
      connection.close();
      source.destroy();
      target.destroy();
    };
    const stream = { ...ends, connection, end };
    this.#streams.add(stream);
    source.on('data', (data: Buffer) => {
      for (const frame of frames.push(data)) connection.enqueue(frame);
      if (connection.length > MAX_QUEUED_FRAMES) source.pause();
    });
    // What was sent before the end still arrives. Node.js passes the last write on only after this tick.
    const finish = () => connection.whenDrained(() => setImmediate(end));
    source.on('close', finish).on('error', finish);
    target.on('close', end).on('error', end);
  }

  #connectionHooks({ from, to }: Pick<Stream, 'from' | 'to'>): DelayedConnectionHooks {
    const { onSend, onDeliver, onLoss, isPaused, isRunning } = this.#hooks;
    const [min, max] = this.#latency;
    return {
      latency: () => min + (max - min) * Math.random(),
      onSend,
      onDeliver,
      onLoss,
      isReceiverPaused: () => isPaused(to),
      isCut: () => this.#hooks.isCut(from, to),
      hasSenderExited: () => !isRunning(from),
    };
  }
}

const portOf = (url: string) =>
  Number(/^http:\/\/(?:127\.0\.0\.1|localhost):(\d+)$/.exec(url)?.[1]);

/** The single message in a call. That of a snapshot comes after its length, and before the database. */
function messageBytesOf(url: string, body: Buffer): Buffer | null {
  if (url === '/raft') return body;
  return url === '/raft/snapshot' ? body.subarray(8, 8 + Number(body.readBigUInt64BE())) : null;
}
