import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import type { HttpBindings } from '@hono/node-server';
import type { Context, MiddlewareHandler } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { cors } from 'hono/cors';
import { MAX_BODY_BYTES } from '../transport/post-json.js';
import type { NodeFaultKind } from './fault-injector.js';
import { httpNodeTexts } from './user-facing-texts.js';

/** Gives handlers the request and response objects of Node.js. */
export interface HonoEnv {
  readonly Bindings: HttpBindings;
}

export interface AllowedOriginsAndHosts {
  /** The only origins whose pages may send requests. */
  readonly origins: readonly string[];
  /** The command-line option that sets `origins`. Error messages name it. */
  readonly originOption: '--cors' | '--page';
  /** The only host names accepted, in lower case. IP addresses are always accepted. */
  readonly hostnames: readonly string[];
  /** The faults that callers may inject. */
  readonly faults: readonly NodeFaultKind[];
}

/**
 * Rejects requests from web pages of other origins, even requests that need no response. Unknown host names are
 * rejected too, to prevent DNS rebinding. Peers may use any host name: a page could pose as a peer, but its POST
 * requests still carry an Origin header.
 */
export function originAndHostGuard(
  { origins, originOption, hostnames }: AllowedOriginsAndHosts,
  isPeerId: (name: unknown) => boolean,
): MiddlewareHandler<HonoEnv> {
  const allowCors = cors({ origin: [...origins], allowMethods: ['GET', 'POST'], maxAge: 600 });
  return async (c, next) => {
    // Reads the request of Node.js, because creating a Fetch API request would slow down every response.
    const { method, headers } = c.env.incoming;
    const { host = '', origin } = headers;
    const isPeer = method === 'POST' && isPeerId(headers['x-from']);
    const isKnownHost = isIpAddress(host) || hostnames.includes(hostnameOf(host));
    if (!isPeer && !isKnownHost)
      return c.json({ error: httpNodeTexts.unknownHost(host, originOption === '--cors') }, 403);
    if (origin === undefined) {
      // A user may follow a link to a route such as /state. The page with the link cannot read the response.
      const isAllowed = !isSentByPage(headers) || headers['sec-fetch-dest'] === 'document';
      return isAllowed ? next() : c.json({ error: httpNodeTexts.noOrigin }, 403);
    }
    return origins.includes(origin)
      ? allowCors(c, next)
      : c.json({ error: httpNodeTexts.forbiddenOrigin(origin, originOption) }, 403);
  };
}

/**
 * Returns true if a browser marks a request as coming from a web page. It adds `Origin` to every POST request and
 * WebSocket, but only `Sec-Fetch-Site` to the GET request of an image, for example.
 */
export function isSentByPage({
  origin,
  'sec-fetch-site': site = 'none',
}: IncomingHttpHeaders): boolean {
  return origin !== undefined || site !== 'none';
}

/** Strips the port from a host such as `node.test:7001`, and converts it to lower case. */
export const hostnameOf = (host: string): string => host.replace(/:\d+$/, '').toLowerCase();

/** Returns true for a host such as `127.0.0.1:7001` or `[::1]:7001`, which DNS rebinding cannot produce. */
const isIpAddress = (host: string) => isIP(hostnameOf(host).replace(/^\[(.*)\]$/, '$1')) !== 0;

const rejectTooLarge = (c: Context) =>
  c.json({ error: httpNodeTexts.tooLarge(MAX_BODY_BYTES) }, 413);
const chunkedBodyLimit = bodyLimit({ maxSize: MAX_BODY_BYTES, onError: rejectTooLarge });

/** Rejects bodies that are too large. Usually the length header is enough. */
export const bodySizeGuard: MiddlewareHandler<HonoEnv> = async (c, next) => {
  const { headers } = c.env.incoming;
  if (headers['transfer-encoding'] !== undefined) return chunkedBodyLimit(c, next);
  return Number(headers['content-length'] ?? 0) > MAX_BODY_BYTES ? rejectTooLarge(c) : next();
};
