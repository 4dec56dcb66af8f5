import type { AppendEntries, RequestVote, RequestVoteReply } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  learnDialect,
  readAppendEntries,
  readRequestVote,
  toDialectFieldNames,
  toDialectServerId,
  rpcDiscriminatorFieldsOf,
  type AppendReply,
  type Dialect,
  type JsonObject,
} from '../dialect/dialect.js';
import {
  encodeRequestBody,
  DEFAULT_WIRE_PROTOCOL,
  routeForRequest,
  type Language,
} from './language.js';
import { TESTED_SERVER, type Replier } from './node-under-test.js';
import { copyHints } from './reply-extras.js';

/** A request as it was on the wire. */
export interface WireRequest {
  readonly route: string;
  readonly body: JsonObject;
}

/** Translates RPC bodies to and from one program's JSON format, and remembers the wire form of each. */
export class RpcBodyTranslator {
  /** The program's routes and JSON format, learned from its first RequestVote and completed by the probes. */
  language: Language = DEFAULT_WIRE_PROTOCOL;
  #isProbed = false;
  /** The first request of each kind that the program has sent. */
  readonly heard: Partial<Record<'pre-vote' | 'vote' | 'heartbeat' | 'entries', WireRequest>> = {};
  readonly #bodies = new WeakMap<object, JsonObject>();
  readonly #routes = new WeakMap<object, string>();

  get dialect(): Dialect {
    return this.language.dialect;
  }

  /**
   * Sets the routes and JSON format that the probes have confirmed. Later requests from the program do not change them.
   */
  adopt(language: Language): void {
    this.language = language;
    this.#isProbed = true;
  }

  /** Parses a request from the program, whose address is `listen`. Throws an `UnreadableBodyError` if it is invalid. */
  readRequest(
    kind: 'pre-vote' | 'vote' | 'append',
    sent: WireRequest,
    listen: string,
  ): RequestVote | AppendEntries {
    const { route, body } = sent;
    if (kind === 'append') {
      const request = readAppendEntries(body, TESTED_SERVER, this.dialect);
      this.heard[request.entries.length > 0 ? 'entries' : 'heartbeat'] ??= sent;
      return this.#rememberRequest(request, sent);
    }
    // Learn the dialect from the first request only, because the node's log is still empty then.
    const isFirst = this.heard.vote === undefined && this.heard[kind] === undefined;
    if (isFirst && !this.#isProbed) {
      const dialect = learnDialect(body, listen);
      const ofVote = kind === 'vote' && {
        voteRoute: route,
        voteTags: rpcDiscriminatorFieldsOf(body),
      };
      this.language = { ...this.language, dialect, ...ofVote };
      this.heard[kind] = sent;
    }
    return this.#rememberRequest(readRequestVote(body, TESTED_SERVER, this.dialect), sent);
  }

  writeRequest(request: RequestVote | AppendEntries, addresses: readonly string[]): WireRequest {
    const route = routeForRequest(request, this.language);
    const body = encodeRequestBody(request, this.language, addresses);
    this.#rememberRequest(request, { route, body });
    return { route, body };
  }

  writeReply(
    reply: RequestVoteReply | AppendReply,
    request: RequestVote | AppendEntries,
    from: NodeId,
    addresses: readonly string[],
    { log, model }: Partial<Replier> = {},
  ): JsonObject {
    const { voteExtras, successExtras, rejectionExtras } = this.language;
    const appendExtras = 'success' in reply && reply.success ? successExtras : rejectionExtras;
    const usual = 'voteGranted' in reply ? voteExtras : appendExtras;
    const idOf = (server: NodeId) => toDialectServerId(server, this.dialect, addresses);
    const sample = model && { request: model.request, reply: this.bodyOf(model.reply) };
    const extras = sample ? copyHints(sample, usual, idOf(TESTED_SERVER)) : usual;
    const body = {
      ...toDialectFieldNames(reply, this.dialect),
      ...extras(request, idOf(from), log),
    };
    this.remember(reply, body);
    return body;
  }

  /** Records `body` as the wire form of `message`, and returns `message`. */
  remember<T extends object>(message: T, body: JsonObject): T {
    this.#bodies.set(message, body);
    return message;
  }

  /** The JSON that a request or reply of a case had on the wire. */
  bodyOf(message: object): JsonObject {
    return this.#bodies.get(message) ?? toDialectFieldNames(message, this.dialect);
  }

  routeOf(request: RequestVote | AppendEntries): string {
    return this.#routes.get(request) ?? routeForRequest(request, this.language);
  }

  #rememberRequest<T extends object>(request: T, { route, body }: WireRequest): T {
    this.#routes.set(request, route);
    return this.remember(request, body);
  }
}
