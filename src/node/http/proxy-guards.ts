import type { IncomingMessage, ServerResponse } from 'node:http';
import { hostnameOf, isSentByPage } from './access-control.js';
import { httpNodeTexts } from './user-facing-texts.js';

/* Checks for the proxies in front of other programs, which cannot be trusted to check their callers. */

const LOOPBACK_NAMES = new Set(['127.0.0.1', 'localhost']);

/**
 * Responds with 403 and returns true if a web page may have sent the request. No page needs to call a proxy. Other host
 * names are refused too, because browsers do not mark a page's GET request to a name such as `0.0.0.0` or to a rebound
 * domain.
 */
export function refuseWebPage({ headers }: IncomingMessage, outgoing: ServerResponse): boolean {
  const { host = '' } = headers;
  const isKnownHost = host === '' || LOOPBACK_NAMES.has(hostnameOf(host));
  if (isKnownHost && !isSentByPage(headers)) return false;
  refuse(
    outgoing,
    403,
    isKnownHost ? httpNodeTexts.noPages : httpNodeTexts.unknownHost(host, false),
  );
  return true;
}

/**
 * Reads a request's body. Resolves with null if the caller has gone, or after responding with 413 as soon as the body
 * is known to exceed `maxBytes`.
 */
export function readLimitedBody(
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  maxBytes: number,
): Promise<Buffer | null> {
  return new Promise((resolve) => {
    const chunks: Buffer[] = [];
    let size = 0;
    const refuseBody = (): void => {
      incoming.pause();
      refuse(outgoing, 413, httpNodeTexts.tooLarge(maxBytes));
      resolve(null);
    };
    incoming.on('error', () => resolve(null));
    if (Number(incoming.headers['content-length']) > maxBytes) return refuseBody();
    incoming.on('data', (chunk: Buffer) => {
      size += chunk.length;
      if (size > maxBytes) refuseBody();
      else chunks.push(chunk);
    });
    incoming.on('end', () => resolve(Buffer.concat(chunks)));
  });
}

/** Sends an error, and closes the connection so that the rest of the request is never read. */
function refuse(outgoing: ServerResponse, status: number, error: string): void {
  outgoing
    .writeHead(status, { 'Content-Type': 'application/json', Connection: 'close' })
    .end(JSON.stringify({ error }));
}
