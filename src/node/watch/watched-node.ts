import { setTimeout as delay } from 'node:timers/promises';
import { parseKvCommand } from '../../core/kv/command.js';
import type { NodeId } from '../../core/raft/node.js';
import type { NodeStepEvent } from '../../core/server/node-step-event.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { stateMachineStateAt } from '../../core/server/state-machine-at-index.js';
import { DEFAULT_SETTINGS } from '../../core/simulation/settings.js';
import { toDialectFieldNames } from '../dialect/dialect.js';
import type { UserSpecifiedRoutes } from '../dialect/routes.js';
import {
  CLIENT_TIMEOUT_MS,
  TIMED_OUT_RESPONSE,
  UNREACHABLE_RESPONSE,
  badRequestResponse,
  type ClientResponse,
  type JsonResponse,
} from '../http/client-response-queue.js';
import { epochNowMs } from '../transport/clock-and-timer.js';
import type { NodeEventBuffer } from '../http/event-buffer.js';
import { cutOffPeersAfterLinkChange, type NodeFaultKind } from '../http/fault-injector.js';
import type { NodeRoutesBackend } from '../http/node-routes-backend.js';
import { postJsonWithTimeout } from '../transport/post-json.js';
import { UserProgram, type ProgramInstanceConfig } from '../processes/user-program.js';
import { watchCliTexts } from './cli-texts.js';
import type { InferredNodeTracker } from './node-tracker.js';
import type { RpcObserver } from './rpc-observer.js';

/** The command that starts the user's program, and the options that describe it. */
export interface WatchedProgram {
  readonly command: readonly string[];
  readonly routes: UserSpecifiedRoutes;
  readonly isDurable: boolean;
  readonly print: (line: string) => void;
}

const COMMIT_POLL_MS = 5;
const REQUEST_TIMEOUT_STATUS = 408;
const MAX_LINE_CHARS = 10_000;

/**
 * Exposes one of the user's nodes through our nodes' HTTP interface (docs/reference/http.md). It also responds while
 * the node is down.
 */
export class WatchedNode implements NodeRoutesBackend {
  readonly tracker: InferredNodeTracker;
  readonly settings: NodeRoutesBackend['settings'];
  /** `127.0.0.1:PORT`, where the user's node listens. */
  readonly address: string;
  readonly #program: WatchedProgram;
  readonly #place: ProgramInstanceConfig;
  readonly #observer: RpcObserver;
  #process: UserProgram | null = null;
  /** The latest start or stop. They are chained, because a new process needs the old process's port. */
  #lastChange: Promise<void> = Promise.resolve();

  /** `peers` has the addresses at which the page finds the others. */
  constructor(
    tracker: InferredNodeTracker,
    program: WatchedProgram,
    place: ProgramInstanceConfig,
    peers: ReadonlyMap<NodeId, URL>,
    observer: RpcObserver,
  ) {
    this.tracker = tracker;
    this.address = place.addresses[place.id] ?? '';
    this.#program = program;
    this.#place = place;
    this.#observer = observer;
    // The page needs timer settings to choose its time scale. The node's own are unknown.
    const { heartbeatInterval, electionTimeout } = DEFAULT_SETTINGS;
    this.settings = { id: tracker.id, peers, heartbeatInterval, electionTimeout };
  }

  get extraStateFields(): object {
    return { inferred: true, warnings: this.#observer.warnings };
  }

  get boot(): string {
    return this.tracker.boot;
  }

  get eventBuffer(): NodeEventBuffer {
    return this.tracker.eventBuffer;
  }

  get server(): RaftServer {
    return this.tracker.server;
  }

  get faults(): NodeRoutesBackend['faults'] {
    return this.tracker.faults;
  }

  fullStateEvent(): NodeStepEvent {
    return this.tracker.fullStateEvent();
  }

  newExchangeId(): string {
    return this.tracker.newExchangeId();
  }

  /** Starts the program, and prints its output under the node's name. */
  start(): UserProgram {
    const { command, print } = this.#program;
    const { id } = this.tracker;
    const process = new UserProgram(command, this.#place);
    this.#process = process;
    let unfinished = '';
    process.onOutput = (text) => {
      const lines = (unfinished + text).split(/\r?\n/);
      unfinished = (lines.pop() ?? '').slice(0, MAX_LINE_CHARS);
      for (const line of lines) print(`${id} | ${line}`);
    };
    const onEnded = (how: string) => {
      if (unfinished !== '') print(`${id} | ${unfinished}`);
      if (this.#process !== process) return;
      this.#process = null;
      print(watchCliTexts.ended(id, how));
      this.tracker.recordExit(false, this.#program.isDurable);
    };
    void process.ended.then(onEnded);
    return process;
  }

  stop(): Promise<void> {
    this.#lastChange = this.#lastChange.then(() => this.#kill());
    return this.#lastChange;
  }

  async #kill(): Promise<void> {
    const process = this.#process;
    if (process === null) return;
    this.#process = null;
    this.tracker.recordExit(true, this.#program.isDurable);
    await process.kill();
  }

  #restart(): void {
    if (this.#process !== null) return;
    this.start();
    this.tracker.recordInput({ kind: 'fault', fault: 'start', peer: null }, { down: false });
  }

  applyFault(fault: NodeFaultKind, peer: NodeId | null): void {
    const input = { kind: 'fault', fault, peer } as const;
    if (fault === 'stop') {
      void this.stop();
    } else if (fault === 'start') {
      this.#lastChange = this.#lastChange.then(() => this.#restart());
    } else if (fault === 'cut' || fault === 'heal') {
      const peers = peer === null ? [...this.settings.peers.keys()] : [peer];
      this.tracker.recordInput(input, {
        cut: cutOffPeersAfterLinkChange(fault, peers, this.faults),
      });
    } else if (this.#process !== null) {
      this.#process[fault]();
      this.tracker.recordInput(input, { paused: fault === 'pause' });
    }
  }

  /**
   * Submits a client's write to the node. Implementations reply to clients in different ways, so success is determined
   * from the inferred log.
   */
  async handleCommand(from: NodeId, command: string, exchange: string): Promise<JsonResponse> {
    const { submit } = this.#program.routes;
    if (submit === undefined) return badRequestResponse(watchCliTexts.noSubmitRoute);
    const parsed = parseKvCommand(command);
    if (!parsed.ok || parsed.command.do === 'GET') return badRequestResponse(watchCliTexts.noReads);
    if (this.faults.down) return UNREACHABLE_RESPONSE;
    this.tracker.recordInput({ kind: 'command', exchange, from, command });
    const body = JSON.stringify(toDialectFieldNames({ command }, this.#observer.dialect));
    const refusal = new AbortController();
    void this.#submit(submit, body, refusal);
    const response = await this.#waitForCommit(command, parsed.command.key, refusal.signal);
    if (!this.faults.down)
      this.tracker.recordInput({ kind: 'deadline' }).answers.push({ exchange, ...response });
    return response;
  }

  /**
   * Posts a command to the node, and prints any error response. A 4xx status other than 408 also aborts `refusal`.
   * After other errors, the command may still commit.
   */
  async #submit(route: string, body: string, refusal: AbortController): Promise<void> {
    const url = new URL(`http://${this.address}${route}`);
    const reply = await postJsonWithTimeout(url, body, {}, CLIENT_TIMEOUT_MS);
    if ('failure' in reply || reply.status < 400) return;
    const sentence = watchCliTexts.errorReply(this.tracker.id, route, reply.status, reply.text);
    this.#program.print(sentence);
    if (reply.status < 500 && reply.status !== REQUEST_TIMEOUT_STATUS) refusal.abort(sentence);
  }

  async #waitForCommit(
    command: string,
    key: string,
    refusal: AbortSignal,
  ): Promise<ClientResponse> {
    const first = this.server.node.log.length + 1;
    const deadline = epochNowMs() + CLIENT_TIMEOUT_MS;
    while (epochNowMs() < deadline) {
      const { log, commitIndex } = this.server.node;
      for (let index = first; index <= commitIndex; index++) {
        const entry = log.at(index);
        if (entry.command !== command) continue;
        const result = stateMachineStateAt(log, index).machine.get(key) ?? null;
        return { status: 200, body: { index, term: entry.term, result } };
      }
      if (refusal.aborted) return { status: 400, body: { error: String(refusal.reason) } };
      await delay(COMMIT_POLL_MS);
    }
    return TIMED_OUT_RESPONSE;
  }
}
