import { isIP } from 'node:net';
import type { HttpBindings } from '@hono/node-server';
import type { Context, MiddlewareHandler } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { cors } from 'hono/cors';
import { MAX_BODY } from './call.js';
import type { Fault } from './driver.js';
import { words } from './words.js';

/** Gives handlers the request and response objects of Node.js. */
export interface Env {
  readonly Bindings: HttpBindings;
}

export interface Access {
  /** The only origins whose pages may send requests. */
  readonly origins: readonly string[];
  /** The only host names accepted, in lower case. IP addresses are always accepted. */
  readonly names: readonly string[];
  /** The faults that callers may inject. */
  readonly faults: readonly Fault[];
}

/**
 * Blocks pages from other origins, even if they don't need the reply. A page could avoid this by pointing its own name
 * at this address (DNS rebinding), so unknown host names are blocked too. Peers may use any name: a page could pretend
 * to be one, but its POST requests state their origin.
 */
export function guard(
  { origins, names }: Access,
  namesPeer: (name: unknown) => boolean,
): MiddlewareHandler<Env> {
  const share = cors({ origin: [...origins], allowMethods: ['GET', 'POST'], maxAge: 600 });
  return async (c, next) => {
    // Reads the request of Node.js, because creating a Fetch API request would slow down every response.
    const { method, headers } = c.env.incoming;
    const { host = '', origin } = headers;
    const isPeer = method === 'POST' && namesPeer(headers['x-from']);
    if (!isPeer && !isAddress(host) && !names.includes(nameIn(host))) {
      return c.json({ error: words.host(host) }, 403);
    }
    if (origin === undefined) return next();
    return origins.includes(origin) ? share(c, next) : c.json({ error: words.origin(origin) }, 403);
  };
}

/** `node.test:7001` without its port, in lower case. */
const nameIn = (host: string) => host.replace(/:\d+$/, '').toLowerCase();

/** `127.0.0.1:7001`, `[::1]:7001`: DNS rebinding cannot produce these. */
const isAddress = (host: string) => isIP(nameIn(host).replace(/^\[(.*)\]$/, '$1')) !== 0;

const tooLarge = (c: Context) => c.json({ error: words.tooLarge }, 413);
const limitStream = bodyLimit({ maxSize: MAX_BODY, onError: tooLarge });

/** Rejects bodies that are too large. Usually the length header is enough. */
export const limit: MiddlewareHandler<Env> = async (c, next) => {
  const { headers } = c.env.incoming;
  if (headers['transfer-encoding'] !== undefined) return limitStream(c, next);
  return Number(headers['content-length'] ?? 0) > MAX_BODY ? tooLarge(c) : next();
};
