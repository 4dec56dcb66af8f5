import { Agent, createServer, request, type IncomingMessage, type ServerResponse } from 'node:http';
import { once } from 'node:events';
import { setTimeout as delay } from 'node:timers/promises';
import type { NodeId } from '../../core/raft/node.js';
import { readLimitedBody, refuseWebPage } from '../http/proxy-guards.js';
import type { EtcdMemberNameResolver } from './member-name-resolver.js';
import {
  MAX_FRAME_BYTES,
  RaftHttpFrameReader,
  type RaftHttpStreamKind,
} from './rafthttp-frames.js';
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

/** The queue length at which the proxy stops reading a stream, to apply backpressure to its sender. */
const MAX_QUEUED_FRAMES = 1000;

/** Attempts to learn a member's name, and the time between them in ms. */
const MAX_NAME_LOOKUPS = 500;
const RETRY_DELAY_MS = 10;

const STREAM_PATH = /^\/raft\/stream\/(?<kind>message|msgapp)\//;

const LOOPBACK = '127.0.0.1';

/**
 * A proxy for all traffic between the members. Each member advertises a proxy address instead of its own, so that every
 * message can be shown, delayed or dropped.
 */
export class EtcdPeerProxy {
  readonly #hooks: EtcdProxyHooks;
  readonly #latency: readonly [number, number];
  /** Maps each advertised port to its member and the Unix socket on which that member really listens. */
  readonly #targets = new Map<number, readonly [member: NodeId, socketPath: string]>();
  readonly #streams = new Set<Stream>();
  readonly #agent = new Agent({ keepAlive: true });
  readonly #servers: ReturnType<typeof createServer>[] = [];

  /** `latency` is the range of the travel time of a message, in ms. */
  constructor(latency: readonly [number, number], hooks: EtcdProxyHooks) {
    this.#latency = latency;
    this.#hooks = hooks;
  }

  /** Listens on the address that a member advertises. Returns false if it is in use or not on loopback. */
  async open(member: NodeId, announced: string, socketPath: string): Promise<boolean> {
    const port = portOf(announced);
    if (!port) return false;
    // Reuse an existing listener, because a new member can have the address of a removed member.
    const isOpen = this.#targets.has(port) || (await this.#listen(port));
    if (!isOpen) return false;
    this.#targets.set(port, [member, socketPath]);
    return true;
  }

  async #listen(port: number): Promise<boolean> {
    const server = createServer((incoming, response) => {
      if (refuseWebPage(incoming, response)) return;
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

  /**
   * Closes each stream that lost a message while its link was cut, once the link is healed. Such a stream cannot
   * continue, so etcd must open a new one.
   */
  heal(): void {
    for (const { from, to, connection, end } of this.#streams) {
      if (connection.hasLostMessage && !this.#hooks.isCut(from, to)) end();
    }
  }

  async #forward(
    to: NodeId,
    socketPath: string,
    incoming: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> {
    const { url = '', method, headers } = incoming;
    const from = await this.#nameOf(String(headers['x-server-from'] ?? ''));
    const kind = STREAM_PATH.exec(url)?.groups?.['kind'] as RaftHttpStreamKind | undefined;
    const body = await readLimitedBody(incoming, response, MAX_FRAME_BYTES);
    if (body === null) return;
    const bytes = messageBytesOf(url, body);
    const message = bytes && decodeEtcdMessage(bytes, this.#hooks.names);
    // A stream may be opened across a cut link. Its messages are then dropped individually.
    const isLost =
      message === null
        ? kind === undefined && this.#hooks.isCut(from, to)
        : !(await this.#delaySingleMessage(message));
    if (isLost) {
      response.destroy();
      return;
    }
    const agent = kind === undefined ? this.#agent : false;
    const forwarded = request({ socketPath, method, path: url, headers, agent });
    forwarded.on('error', () => {
      if (message !== null) this.#hooks.onLoss(message);
      response.destroy();
    });
    forwarded.on('response', (reply) => {
      response.writeHead(reply.statusCode ?? 502, reply.headers);
      response.flushHeaders();
      // A stream's messages travel in the HTTP response, so sender and receiver are swapped.
      if (kind !== undefined && reply.statusCode === 200) {
        this.#forwardStream(kind, { from: to, to: from }, reply, response);
      } else {
        reply.on('error', () => response.destroy());
        reply.pipe(response);
      }
    });
    // Report the delivery first, because the member may send its reply before this HTTP call ends.
    if (message !== null) this.#hooks.onDeliver(message);
    forwarded.end(body);
  }

  /**
   * Resolves a member ID to its name. It retries, because a member can connect before it has saved the entries that
   * contain its name.
   */
  async #nameOf(id: string): Promise<NodeId> {
    const { names, pollDisks } = this.#hooks;
    if (id === '') return id;
    for (let tries = 0; !names.has(id) && tries < MAX_NAME_LOOKUPS; tries++) {
      pollDisks();
      await delay(RETRY_DELAY_MS);
    }
    return names.nameOf(id);
  }

  /** Delays a message that etcd sends as a separate request while it has no stream. Returns false if it is lost. */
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
      // A message that was never sent also counts as lost.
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
    // Deliver the queued frames before closing. Node.js flushes the last write only after this tick.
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

/**
 * Extracts the Raft message from a request body, or returns null if it has none. In a snapshot request, the message is
 * between an 8-byte length and the database.
 */
function messageBytesOf(url: string, body: Buffer): Buffer | null {
  if (url === '/raft') return body;
  return url === '/raft/snapshot' ? body.subarray(8, 8 + Number(body.readBigUInt64BE())) : null;
}
