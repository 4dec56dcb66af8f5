/*
 * Runs three instances of the user's program so that the page can display them. Each node is given proxy addresses for
 * its peers, so every call can be observed or dropped. `RpcObserver` parses the calls, and an `InferredNodeTracker`
 * infers each node's state from them. A `WatchedNode` serves that state to the page through the same HTTP interface as
 * our own nodes.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serverNameOfNumericId } from '../dialect/dialect.js';
import { UsageError } from '../terminal/usage-error.js';
import { openHttpServer } from '../http/start-node.js';
import { serveObservedNode } from '../observed/serve-observed-node.js';
import { portOfAddress, reserveAddress, type ReservedAddress } from '../processes/user-program.js';
import { watchCliTexts } from './cli-texts.js';
import { forwardCall, type ProxiedLink } from './link-proxy.js';
import { InferredNodeTracker } from './node-tracker.js';
import { RpcObserver } from './rpc-observer.js';
import { WatchedNode, type WatchedProgram } from './watched-node.js';

const NAMES = [0, 1, 2].map(serverNameOfNumericId);

/** How long a start may take before a notice is printed. A command such as `go run` compiles the program first. */
const START_NOTICE_DELAY_MS = 5000;
const START_TIMEOUT_MS = 60_000;

/** Three of the user's nodes on this machine, with a proxy on each link between them. */
export class WatchedCluster {
  readonly #program: WatchedProgram;
  readonly #observer: RpcObserver;
  readonly #folder = mkdtempSync(join(tmpdir(), 'raftarium-'));
  readonly #servers: Server[] = [];
  readonly #reserved: ReservedAddress[] = [];
  readonly #nodes: WatchedNode[] = [];

  constructor(program: WatchedProgram) {
    this.#program = program;
    this.#observer = new RpcObserver(program.routes, program.print);
  }

  /** Starts all nodes. Once they listen, resolves with the URLs at which pages from `origins` can watch them. */
  async start(origins: readonly string[]): Promise<readonly string[]> {
    const knownLogs = () => this.#nodes.flatMap(({ tracker }) => tracker.logs);
    const members = await Promise.all(
      NAMES.map(async (name) => {
        const reserved = await reserveAddress();
        this.#reserved.push(reserved);
        const peers = NAMES.filter((other) => other !== name);
        const tracker = new InferredNodeTracker(name, peers, knownLogs);
        return { tracker, listen: reserved.address, forPage: await this.#openServer() };
      }),
    );
    await Promise.all(
      members.map(async ({ tracker, listen, forPage }, id) => {
        const addresses = await Promise.all(
          members.map(async (to, toId) =>
            toId === id ? listen : this.#openProxy(tracker, to.tracker, to.listen),
          ),
        );
        const data = join(this.#folder, tracker.id);
        mkdirSync(data);
        const others = members.filter((_, otherId) => otherId !== id);
        const peers = new Map(others.map((other) => [other.tracker.id, other.forPage.url]));
        const place = { id, addresses, data };
        const node = new WatchedNode(tracker, this.#program, place, peers, this.#observer);
        this.#nodes[id] = node;
        serveObservedNode(forPage.server, node, origins);
      }),
    );
    await Promise.all(this.#nodes.map((node) => this.#startNode(node)));
    return members.map(({ forPage }) => forPage.url.origin);
  }

  /** Stops all nodes, and deletes their data. */
  async end(): Promise<void> {
    for (const server of this.#servers) server.close().closeAllConnections();
    await Promise.all(this.#nodes.map((node) => node.stop()));
    for (const { release } of this.#reserved) release();
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #startNode(node: WatchedNode): Promise<void> {
    const { address, tracker } = node;
    const notice = setTimeout(
      () => this.#program.print(watchCliTexts.waiting(tracker.id, address)),
      START_NOTICE_DELAY_MS,
    );
    const deadline = performance.now() + START_TIMEOUT_MS;
    const process = node.start();
    const listens = await process.waitUntilListening(() => performance.now() > deadline);
    clearTimeout(notice);
    if (listens) return;
    if (!process.isRunning) await process.ended;
    throw new UsageError(watchCliTexts.notListening(tracker.id, address) + process.startAdvice);
  }

  /**
   * Opens the proxy for one direction of a link. Returns its address, which the caller gets in place of the receiver's.
   */
  async #openProxy(
    caller: InferredNodeTracker,
    receiver: InferredNodeTracker,
    receiverAddress: string,
  ): Promise<string> {
    const { server, url } = await this.#openServer();
    const link: ProxiedLink = {
      port: portOfAddress(receiverAddress),
      isCut: () =>
        caller.faults.cut.includes(receiver.id) || receiver.faults.cut.includes(caller.id),
      onCall: (call) => this.#observer.observeCall(caller, receiver, call),
    };
    server.on('request', (incoming, outgoing) => void forwardCall(link, incoming, outgoing));
    return url.host;
  }

  async #openServer(): Promise<{ readonly server: Server; readonly url: URL }> {
    const { server, port } = await openHttpServer({ host: '127.0.0.1', port: 0 });
    this.#servers.push(server);
    return { server, url: new URL(`http://127.0.0.1:${port}`) };
  }
}
