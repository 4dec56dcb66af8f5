import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { postJsonWithTimeout } from '../transport/post-json.js';
import {
  reserveAddress,
  UserProgram,
  type ProgramInstanceConfig,
  type ReservedAddress,
} from '../processes/user-program.js';
import { checkTexts } from './check-texts.js';
import { parseBody, UnreadableBodyError, type JsonObject } from '../dialect/dialect.js';
import { NoReplyError, ProgramError } from './node-under-test.js';
import { PeerListeners, type PeerRequest } from './peer-listeners.js';

/** The time limit for starting the program. It allows for compilation, as with `go run`. */
const START_TIMEOUT_MS = 60_000;
/** The time limit for a node to open its port after its first request to a peer, which shows that it has started. */
const LISTEN_AFTER_CALL_MS = 5000;
const REPLY_TIMEOUT_MS = 5000;
const NO_ROUTE_STATUSES = new Set([404, 405, 501]);
/** The time for a crash's output and exit code to arrive after its connection has closed. */
const CRASH_OUTPUT_MS = 250;

/** The user's program as the server with id 0, and a listener on loopback for each of the other servers. */
export class NodeProcess {
  /** The addresses of all servers, indexed by id. */
  readonly addresses: readonly string[];
  onRequest: (request: PeerRequest) => void = ({ response }) => void response.destroy();
  /** Called when the program ends by itself. */
  onCrash: (error: NoReplyError) => void = () => undefined;
  readonly #command: readonly string[];
  readonly #data: string;
  readonly #reserved: readonly ReservedAddress[];
  #listeners: PeerListeners | null = null;
  #program: UserProgram | null = null;
  /** The most recently started program. It is kept after a kill, so that its output stays available. */
  #lastProgram: UserProgram | null = null;
  #listenDeadline = 0;
  #isClosed = false;

  /** Reserves an address for each server, and creates the node's data folder inside `folder`. */
  static async create(command: readonly string[], servers: number, folder: string) {
    const reserved = await Promise.all(Array.from({ length: servers }, reserveAddress));
    return new NodeProcess(command, mkdtempSync(join(folder, 'data-')), reserved);
  }

  private constructor(
    command: readonly string[],
    data: string,
    reserved: readonly ReservedAddress[],
  ) {
    this.#command = command;
    this.#data = data;
    this.#reserved = reserved;
    this.addresses = reserved.map(({ address }) => address);
  }

  get #ownAddress(): string {
    return this.addresses[0] as string;
  }

  /** Resolves when the program listens, or rejects with a `ProgramError`. */
  start(): Promise<void> {
    return this.#startAt({ id: 0, addresses: this.addresses, data: this.#data });
  }

  /** Starts the program with an empty disk. */
  startAfresh(): Promise<void> {
    return this.#startAt({ id: 0, addresses: this.addresses, data: mkdtempSync(`${this.#data}-`) });
  }

  /** Starts the program with id 1 and an empty disk. It keeps its address, so the first two addresses change places. */
  startWithOtherId(): Promise<void> {
    const [own = '', second = '', ...rest] = this.addresses;
    const data = mkdtempSync(`${this.#data}-`);
    return this.#startAt({ id: 1, addresses: [second, own, ...rest], data });
  }

  async #startAt(place: ProgramInstanceConfig): Promise<void> {
    if (!this.#isClosed) await this.#listenAsPeers();
    if (this.#isClosed) throw new ProgramError(checkTexts.stopped);
    const program = new UserProgram(this.#command, place);
    this.#program = program;
    this.#lastProgram = program;
    this.#listenDeadline = performance.now() + START_TIMEOUT_MS;
    if (!(await program.waitUntilListening(() => performance.now() > this.#listenDeadline))) {
      const sentence = program.isRunning
        ? checkTexts.doesNotListen(this.#ownAddress)
        : checkTexts.doesNotStart(await program.ended) + program.startAdvice;
      throw new ProgramError(this.withOutput(sentence));
    }
    void program.ended.then((how) => {
      if (this.#program !== program) return undefined;
      return this.onCrash(new NoReplyError('failed', this.withOutput(checkTexts.crashed(how))));
    });
  }

  async kill(): Promise<void> {
    const program = this.#program;
    this.#program = null;
    await program?.kill();
    await this.#listeners?.close();
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    await this.kill();
    for (const { release } of this.#reserved) release();
  }

  /**
   * Posts JSON to the node. Each request has its own connection, because a node may close an idle connection at any
   * time.
   */
  post(path: string, body: string) {
    const url = new URL(`http://${this.#ownAddress}${path}`);
    return postJsonWithTimeout(url, body, { Connection: 'close' }, REPLY_TIMEOUT_MS);
  }

  /** Sends an RPC and parses the reply with `read`. Rejects with a `NoReplyError` if there is no usable reply. */
  async call<T>(path: string, body: JsonObject, read: (reply: JsonObject) => T): Promise<T> {
    const result = await this.post(path, JSON.stringify(body));
    if ('failure' in result) {
      if (result.failure === 'timed-out')
        throw new NoReplyError('timed-out', checkTexts.noReplyInTime(path, REPLY_TIMEOUT_MS));
      return this.#fail(path, checkTexts.failures[result.failure](path));
    }
    const { status, text } = result;
    if (NO_ROUTE_STATUSES.has(status))
      throw new NoReplyError('no-route', checkTexts.noRoute(path, status));
    try {
      // Parse the body whatever the status, because some nodes send a valid rejection with an HTTP error status.
      return read(parseBody(text));
    } catch (error) {
      if (!(error instanceof UnreadableBodyError)) throw error;
      if (status === 200)
        return this.#fail(path, checkTexts.unreadableReply(path, error.message, text));
      const sentence = checkTexts.badStatus(path, status, text);
      if (status >= 500) return this.#fail(path, sentence);
      throw new NoReplyError('not-understood', this.withOutput(sentence));
    }
  }

  withOutput(sentence: string): string {
    return checkTexts.withOutput(sentence, this.#lastProgram?.outputTail ?? []);
  }

  async #listenAsPeers(): Promise<void> {
    this.#listeners = new PeerListeners(this.addresses.slice(1), (request) => {
      this.#listenDeadline = Math.min(
        this.#listenDeadline,
        performance.now() + LISTEN_AFTER_CALL_MS,
      );
      this.onRequest(request);
    });
    await this.#listeners.opened;
  }

  async #fail(path: string, sentence: string): Promise<never> {
    const how = await Promise.race([delay(CRASH_OUTPUT_MS, null), this.#program?.ended ?? null]);
    const cause = how === null ? sentence : checkTexts.crashedInHandler(path, how);
    throw new NoReplyError('failed', this.withOutput(cause));
  }
}
