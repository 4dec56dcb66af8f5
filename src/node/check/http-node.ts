import { EventEmitter, once } from 'node:events';
import type { ServerResponse } from 'node:http';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import type { AppendEntries, RequestVote, RequestVoteReply } from '../../core/raft/messages.js';
import { checkTexts } from './check-texts.js';
import {
  fieldOf,
  parseBody,
  readAppendReply,
  readVoteReply,
  senderNamedIn,
  serverNameOfNumericId,
  toDialectFieldNames,
  UnreadableBodyError,
  type AppendReply,
  type JsonObject,
} from '../dialect/dialect.js';
import { kindOfRequest, withoutQuery, type UserSpecifiedRoutes } from '../dialect/routes.js';
import type { NodeProcess } from './node-process.js';
import {
  NoReplyError,
  ProgramError,
  type NodeTraits,
  type NodeUnderTest,
  type Replier,
  type RpcFromTestedNode,
} from './node-under-test.js';
import type { PeerRequest } from './peer-listeners.js';
import type { RpcBodyTranslator } from './translator.js';

/** The state shared by all node processes of one check. */
export interface HttpNodeContext {
  readonly translator: RpcBodyTranslator;
  readonly routes: UserSpecifiedRoutes;
  /** Sentences about calls that break no rule, but may explain a result. The first for each route is kept. */
  readonly notes: Map<string, string>;
}

/**
 * The HTTP statuses that show that a client command had the wrong route or body. Other error statuses may only mean
 * "not the leader".
 */
const WRONG_SUBMIT_STATUSES = new Set([400, 404, 405, 415, 422]);
const MAX_NOTES = 5;
const NANOSECONDS_PER_MS = 1e6;

/** Implements `NodeUnderTest` for a process of the user's program, over HTTP. */
export class HttpNode implements NodeUnderTest {
  readonly #process: NodeProcess;
  readonly #context: HttpNodeContext;
  readonly #onCall: (call: RpcFromTestedNode) => void;
  /** Emits `wake` after each call, and after a failure. */
  readonly #events = new EventEmitter();
  readonly #stalls = monitorEventLoopDelay();
  #failure: Error | null = null;
  #mayHaveEntries = false;
  #hasOtherId = false;

  constructor(
    process: NodeProcess,
    context: HttpNodeContext,
    onCall: (call: RpcFromTestedNode) => void,
  ) {
    this.#process = process;
    this.#context = context;
    this.#onCall = onCall;
    this.#stalls.enable();
    process.onCrash = (error) => this.#fail(error);
    process.onRequest = (request) => {
      try {
        this.#receive(request);
      } catch (error) {
        request.response.writeHead(400).end();
        if (!(error instanceof UnreadableBodyError)) return this.#fail(error as Error);
        const sentence = checkTexts.unreadableRequest(request.path, error.message, request.text);
        this.#fail(new ProgramError(process.withOutput(sentence)));
      }
    };
  }

  get traits(): NodeTraits {
    return this.#context.translator.language;
  }

  now(): number {
    return performance.now();
  }

  /**
   * Waits for the node's next request, for at most `ms`. Rejects if the program has crashed or sent something
   * unreadable.
   */
  async waitForCall(ms: number): Promise<void> {
    if (this.#failure === null) {
      // Use `setImmediate` so that pending requests are read before the wait ends. After this process has stalled,
      // Node.js runs expired timers before it reads sockets.
      const timer = setTimeout(
        () => setImmediate(() => this.#events.emit('wake')),
        Math.max(0, ms),
      );
      await once(this.#events, 'wake');
      clearTimeout(timer);
    }
    if (this.#failure !== null) throw this.#failure;
  }

  requestVote(request: RequestVote): Promise<RequestVoteReply> {
    return this.#call(request, readVoteReply);
  }

  appendEntries(request: AppendEntries): Promise<AppendReply> {
    this.#mayHaveEntries ||= request.entries.length > 0;
    return this.#call(request, readAppendReply);
  }

  submit(command: string): void {
    const { routes, translator } = this.#context;
    const route = routes.submit;
    if (route === undefined) return;
    this.#mayHaveEntries = true;
    const body = JSON.stringify(toDialectFieldNames({ command }, translator.dialect));
    void this.#process.post(route, body).then((result) => {
      if ('failure' in result || !WRONG_SUBMIT_STATUSES.has(result.status)) return undefined;
      return this.#note(route, checkTexts.badStatus(route, result.status, result.text));
    });
  }

  async restart(): Promise<void> {
    await this.#process.kill();
    await this.#process.start();
  }

  async restartAfresh(): Promise<void> {
    await this.#process.kill();
    await this.#process.startAfresh();
  }

  async restartWithOtherId(): Promise<void> {
    await this.#process.kill();
    this.#hasOtherId = true;
    try {
      await this.#process.startWithOtherId();
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      throw new NoReplyError('not-understood', checkTexts.ignoresId);
    }
  }

  withOutput(sentence: string): string {
    return this.#process.withOutput(sentence);
  }

  longestStall(): number {
    return this.#stalls.max / NANOSECONDS_PER_MS;
  }

  async stop(): Promise<void> {
    await this.#process.close();
    this.#stalls.disable();
  }

  async #call<Reply extends object>(
    request: RequestVote | AppendEntries,
    read: (body: JsonObject, mayOmitFalse: boolean) => Reply,
  ): Promise<Reply> {
    if (this.#failure !== null) throw this.#failure;
    const { translator } = this.#context;
    const { route, body } = translator.writeRequest(request, this.#process.addresses);
    // A missing field can be read as false, because the probes have confirmed the names of the reply's fields.
    return this.#process.call(route, body, (reply) =>
      translator.remember(read(reply, true), reply),
    );
  }

  #receive({ peer, method, path: route, text, response }: PeerRequest): void {
    const { translator, routes } = this.#context;
    const kind = kindOfRequest(method, route, text, routes);
    if (kind === 'ping') return void sendJson(response, {});
    if (kind === 'unknown') {
      // A follower may forward a client's command.
      if (route !== routes.submit) this.#note(route, checkTexts.unknownRoute(method, route, text));
      return void response.writeHead(404).end();
    }
    const { addresses } = this.#process;
    const body = parseBody(text);
    const request = translator.readRequest(kind, { route, body }, addresses[0] ?? '');
    const hidesLog =
      kind === 'append' &&
      !translator.dialect.omitsZeros &&
      fieldOf(body, 'prevLogIndex') === undefined;
    if (hidesLog && this.#mayHaveEntries) {
      response.destroy();
      return this.#fail(new NoReplyError('not-understood', checkTexts.hidesLog(route)));
    }
    if (
      this.#hasOtherId &&
      senderNamedIn(body) === senderNamedIn(translator.heard.vote?.body ?? {})
    ) {
      response.destroy();
      return this.#fail(new NoReplyError('not-understood', checkTexts.ignoresId));
    }
    const to = serverNameOfNumericId(peer);
    const reply = (message: RequestVoteReply | AppendReply, replier?: Replier) =>
      sendJson(response, translator.writeReply(message, request, to, addresses, replier));
    if (kind === 'pre-vote') {
      // Reply with the preceding term, because a pre-vote request names a term that has not started yet.
      reply({ term: Math.max(0, request.term - 1), voteGranted: true });
      return;
    }
    const path = kind === 'vote' ? '/request_vote' : '/append_entries';
    const drop = () => void response.destroy();
    this.#onCall({ path, to, request, at: this.now(), reply, drop } as RpcFromTestedNode);
    this.#events.emit('wake');
  }

  #fail(error: Error): void {
    this.#failure ??= error;
    this.#events.emit('wake');
  }

  #note(route: string, sentence: string): void {
    const { notes } = this.#context;
    const key = withoutQuery(route);
    if (notes.size < MAX_NOTES && !notes.has(key)) notes.set(key, sentence);
  }
}

/** Sends a JSON response. Returns false if the connection is closed or the response was already sent. */
function sendJson(response: ServerResponse, body: JsonObject): boolean {
  if (response.destroyed || response.writableEnded) return false;
  response.setHeader('Content-Type', 'application/json').end(JSON.stringify(body));
  return true;
}
