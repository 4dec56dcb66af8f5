import { request, type IncomingMessage, type ServerResponse } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { readLimitedBody, refuseWebPage } from '../http/proxy-guards.js';
import type { HttpRequestFailure } from '../transport/post-json.js';

/** Callbacks for the result of a proxied call. */
export interface CallListener {
  /** Called when the receiver replies. The returned `onDelivered` is called unless a cut link drops the reply. */
  readonly onReply: (status: number, text: string) => { readonly onDelivered: () => void };
  readonly onFailure: (failure: HttpRequestFailure['failure']) => void;
}

export interface ProxiedCall {
  readonly method: string;
  readonly route: string;
  readonly text: string;
}

/** One direction between two of the user's nodes. */
export interface ProxiedLink {
  /** The receiver's port on 127.0.0.1. */
  readonly port: number;
  readonly isCut: () => boolean;
  /** Called for each request. Returns a listener for its result, or null if the result is not needed. */
  readonly onCall: (call: ProxiedCall) => CallListener | null;
}

/** A call on a cut link is closed after this many ms, so that a node without a timeout does not run out of sockets. */
const CUT_CALL_TIMEOUT_MS = 2000;

/** The size limit for a call. It is generous, because a user's node may send its whole log in one request. */
const MAX_CALL_BYTES = 64 * 1024 * 1024;

/** Passes a call of any kind on to the link's receiver, unchanged, and passes its reply back. Web pages are refused. */
export async function forwardCall(
  link: ProxiedLink,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  if (refuseWebPage(incoming, outgoing)) return;
  const body = await readLimitedBody(incoming, outgoing, MAX_CALL_BYTES);
  if (body === null) return;
  const { method = '', url: route = '' } = incoming;
  const listener = link.onCall({ method, route, text: String(body) });
  const lose = () => {
    const timer = setTimeout(() => outgoing.destroy(), CUT_CALL_TIMEOUT_MS);
    outgoing.on('close', () => clearTimeout(timer));
  };
  let failure: HttpRequestFailure['failure'] = 'timed-out';
  outgoing.on('close', () => {
    if (!outgoing.writableEnded) listener?.onFailure(failure);
  });
  if (link.isCut()) return lose();
  try {
    const response = await sendToReceiver(link.port, incoming, body);
    const replyBody = await buffer(response);
    const { statusCode = 502 } = response;
    const reply = listener?.onReply(statusCode, String(replyBody));
    if (link.isCut()) return lose();
    if (outgoing.destroyed) return;
    reply?.onDelivered();
    outgoing.writeHead(statusCode, headersFor(response, replyBody)).end(replyBody);
  } catch (error) {
    const isRefused = (error as NodeJS.ErrnoException).code === 'ECONNREFUSED';
    failure = isRefused ? 'connection-refused' : 'connection-reset';
    outgoing.destroy();
  }
}

/**
 * Sends the request to the receiver on a new connection, because the receiver may close an idle connection at any time.
 */
function sendToReceiver(
  port: number,
  incoming: IncomingMessage,
  body: Buffer,
): Promise<IncomingMessage> {
  const { method, url: path } = incoming;
  const headers = headersFor(incoming, body);
  return new Promise((resolve, reject) => {
    request({ host: '127.0.0.1', port, method, path, headers, agent: false }, resolve)
      .on('error', reject)
      .end(body);
  });
}

/** A message's headers, except those about its own connection. */
function headersFor({ headers }: IncomingMessage, body: Buffer) {
  const { connection: _a, 'keep-alive': _b, 'transfer-encoding': _c, ...rest } = headers;
  return { ...rest, 'content-length': body.length };
}
