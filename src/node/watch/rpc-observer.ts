import type { VoteOrAppendReply, VoteOrAppendRequest } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import {
  DEFAULT_DIALECT,
  UnreadableBodyError,
  learnDialect,
  parseBody,
  readAppendEntries,
  readAppendReply,
  readRequestVote,
  readVoteReply,
  type Dialect,
} from '../dialect/dialect.js';
import { kindOfRequest, type UserSpecifiedRoutes } from '../dialect/routes.js';
import { watchCliTexts } from './cli-texts.js';
import type { CallListener, ProxiedCall } from './link-proxy.js';
import type { InferredNodeTracker } from './node-tracker.js';

/** Reads the RPCs that pass through the proxies, and reports each to the trackers of its two ends. */
export class RpcObserver {
  readonly #routes: UserSpecifiedRoutes;
  /** The warnings to display on the page, oldest first. There is at most one about a route, and one about each node. */
  readonly warnings: string[] = [];
  readonly #warn: (message: string) => void;
  readonly #warned = new Set<NodeId>();
  #dialect: Dialect | null = null;
  #hasSeenUnknownCall = false;

  constructor(routes: UserSpecifiedRoutes, warn: (message: string) => void) {
    this.#routes = routes;
    this.#warn = (message) => {
      this.warnings.push(message);
      warn(message);
    };
  }

  get dialect(): Dialect {
    return this.#dialect ?? DEFAULT_DIALECT;
  }

  /**
   * Records a proxied call and returns a listener for its reply. Returns null if it is not a readable RPC of Figure 2.
   */
  observeCall(
    caller: InferredNodeTracker,
    receiver: InferredNodeTracker,
    { method, route, text }: ProxiedCall,
  ): CallListener | null {
    const kind = kindOfRequest(method, route, text, this.#routes);
    // Warn about an unknown call only before the first RequestVote. After that, it is most likely a forwarded client
    // request.
    const mayBeRpc = kind === 'unknown' && this.#dialect === null;
    if (mayBeRpc && !this.#hasSeenUnknownCall) {
      this.#hasSeenUnknownCall = true;
      this.#warn(watchCliTexts.unknownRoute(caller.id, method, route));
    }
    if (kind !== 'vote' && kind !== 'append') return null;
    const path = kind === 'vote' ? '/request_vote' : '/append_entries';
    // Ignore a message whose sender has already exited.
    if (caller.faults.down) return null;
    const [from, to] = [caller.id, receiver.id];
    const request = this.#read(from, `request to ${route}`, () =>
      this.#readRequest(from, path, text),
    );
    if (request === null) return null;
    const exchange = caller.newExchangeId();
    caller.recordSentRequest(exchange, to, request);
    const onFailure: CallListener['onFailure'] = (failure) => {
      if (!caller.faults.down) caller.recordInput({ kind: 'failure', exchange, from: to, failure });
    };
    const onReply: CallListener['onReply'] = (status, replyText) => {
      const read = () => readReply(request, status, replyText, this.dialect);
      const reply = receiver.faults.down ? null : this.#read(to, `reply to ${route}`, read);
      if (reply === null) return { onDelivered: () => onFailure('bad-answer') };
      receiver.recordSentReply(exchange, { peer: from, request, reply });
      const onDelivered = () => {
        if (!caller.faults.down) caller.recordReceivedReply(exchange, { peer: to, request, reply });
      };
      return { onDelivered };
    };
    return { onReply, onFailure };
  }

  #readRequest(from: NodeId, path: VoteOrAppendRequest['path'], text: string): VoteOrAppendRequest {
    const json = parseBody(text);
    if (path === '/request_vote') {
      // Only the spelling and the first index matter here, because the link shows who the sender is.
      this.#dialect ??= learnDialect(json, '');
      return { path, body: withoutNegatives(readRequestVote(json, from, this.dialect)) };
    }
    const body = withoutNegatives(readAppendEntries(json, from, this.dialect));
    const entries = body.entries.map(withoutNegatives);
    return { path, body: { ...body, entries } };
  }

  /** Returns the result of `read`, or null if the body is unreadable. It warns about that once per sender. */
  #read<T>(sender: NodeId, what: string, read: () => T): T | null {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof UnreadableBodyError)) throw error;
      if (!this.#warned.has(sender))
        this.#warn(watchCliTexts.unreadable(sender, what, error.message));
      this.#warned.add(sender);
      return null;
    }
  }
}

function readReply(
  { path, body }: VoteOrAppendRequest,
  status: number,
  text: string,
  { omitsZeros }: Dialect,
): VoteOrAppendReply {
  if (status !== 200) throw new UnreadableBodyError(watchCliTexts.status(status));
  if (path === '/request_vote') return withoutNegatives(readVoteReply(parseBody(text), omitsZeros));
  const { term, success } = withoutNegatives(readAppendReply(parseBody(text), omitsZeros));
  return { term, success, matchIndex: success ? body.prevLogIndex + body.entries.length : 0 };
}

function withoutNegatives<Body extends object>(body: Body): Body {
  if (Object.values(body).some((value) => typeof value === 'number' && value < 0))
    throw new UnreadableBodyError(watchCliTexts.negative);
  return body;
}
