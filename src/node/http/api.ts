import { Hono, type Context } from 'hono';
import { stream } from 'hono/streaming';
import { lazy, type GenericSchema } from 'valibot';
import type { RaftRequest, RpcPath } from '../../core/raft/messages.js';
import { hasFixedMembers, type NodeId } from '../../core/raft/node.js';
import { guard, limit, type Access, type Env } from './access.js';
import { CAPABILITIES_HEADER } from './call.js';
import { refusal, type Said } from './clients.js';
import { eventsOf } from './events.js';
import { anyName, isName, oneOf } from './fields.js';
import { Assembly, type Piece } from './snapshot-chunks.js';
import {
  compactRequest,
  membersRequest,
  transferRequest,
  clientRequest,
  faultRequest,
  logPart,
  read,
  rpcs,
} from './schemas.js';
import type { Served } from './served.js';
import { stateOf } from './state.js';
import { words } from './words.js';

type Handler = (context: Context<Env>) => Response | Promise<Response>;

/** Handles the body of a POST. Null means that the caller must get no response. */
type Act<T> = (body: T, context: Context<Env>) => Said | null | Promise<Said | null>;

/** A node's HTTP interface, described in docs/http.md. `stop` ends the process. */
export function apiOf(driver: Served, access: Access, stop: () => void): Hono<Env> {
  const app = new Hono<Env>();
  const peers = () => [...driver.settings.peers.keys()];
  // D§4.1: where members can change, a node accepts RPCs from servers that it does not know yet.
  const isOpen = () => !hasFixedMembers(driver.server.node);
  const isPeer = (name: unknown): name is NodeId =>
    isName(name) && (isOpen() || driver.settings.peers.has(name));
  const peer = lazy((name) => (isOpen() || isPeer(name) ? anyName : oneOf(peers())));
  app.use(guard(access, isPeer));
  app.use(limit);
  const { id, capabilities = [] } = driver.settings;
  const headers =
    capabilities.length === 0 ? undefined : { [CAPABILITIES_HEADER]: capabilities.join() };

  const route = (method: 'GET' | 'POST', path: string, handler: Handler) => {
    const refuse: Handler = (c) => c.json({ error: words.method(method) }, 405, { Allow: method });
    // Hono would treat HEAD as GET, and start an endless event stream that is never read.
    app.on(method, path, (c) => (c.req.method === method ? handler(c) : refuse(c)));
    app.all(path, refuse);
  };
  const post = <T>(
    path: string,
    schema: GenericSchema<unknown, T>,
    act: Act<T>,
    hasQuery = false,
  ) =>
    route('POST', path, async (c) => {
      // A process that is listed under two names would count twice in a majority.
      const { 'x-to': to = id } = c.env.incoming.headers;
      if (to !== id) return c.json({ error: words.misdirected(id) }, 421);
      const body = read(schema, await c.req.text(), hasQuery ? c.req.query() : null);
      if (!body.ok) return c.json({ error: body.error }, 400);
      const said = await act(body.value, c);
      return said === null ? silence(c) : c.json(said.body, said.status as 200, headers);
    });

  const answer = <Path extends RpcPath>(
    path: Path,
    body: RaftRequest<Path>['body'],
    c: Context<Env>,
  ) =>
    driver.request?.(rpcs[path].from(body), { path, body } as RaftRequest, exchangeOf(c, driver)) ??
    null;
  const assembly = new Assembly();
  const assemble: Act<Piece> = (piece, c) => {
    if (driver.faults.cut.includes(piece.leaderId)) return null;
    const { currentTerm: term } = driver.server.node;
    const joined = piece.term < term ? null : assembly.add(piece);
    if (joined?.ok === false) return refusal(joined.error);
    return joined?.value
      ? answer('/install_snapshot', joined.value, c)
      : { status: 200, body: { term } };
  };
  for (const path of driver.request === null ? [] : (Object.keys(rpcs) as RpcPath[])) {
    post<RaftRequest['body'] | Piece>(path, rpcs[path].request(peer), (body, c) =>
      'offset' in body ? assemble(body, c) : answer(path, body, c),
    );
  }
  const callerOf = (c: Context<Env>) => [c.env.incoming.headers['x-from']].find(isPeer) ?? 'client';
  post('/request', clientRequest, ({ command, ...wishes }, c) =>
    driver.command(callerOf(c), command, exchangeOf(c, driver), wishes),
  );
  const order = driver.order?.bind(driver);
  if (order !== undefined) {
    post(
      '/compact',
      compactRequest,
      (body, c) => order(callerOf(c), { kind: 'compact', ...body }),
      true,
    );
    post('/members', membersRequest, ({ catchUp, ...members }, c) =>
      order(callerOf(c), { kind: 'reconfigure', members, catchUp }),
    );
    post('/transfer', transferRequest(lazy(() => oneOf([id, ...peers()]))), (body, c) =>
      order(callerOf(c), { kind: 'transfer', ...body }),
    );
  }
  route('GET', '/state', (c) => {
    const part = read(logPart, '', c.req.query());
    if (!part.ok) return c.json({ error: part.error }, 400);
    const allowsFaults = access.faults.length > 0;
    return c.json({ ...stateOf(driver, allowsFaults, part.value), ...driver.about });
  });
  route('GET', '/events', (c) => {
    const after = c.req.header('Last-Event-ID') ?? c.req.query('after');
    c.header('Content-Type', 'text/event-stream');
    c.header('Cache-Control', 'no-store');
    return stream(c, (out) => eventsOf(driver, out, after, c.req.query('boot')));
  });
  for (const fault of access.faults) {
    const act: Act<{ peer?: NodeId | undefined }> = (body) => {
      driver.fault(fault, body.peer ?? null);
      if (fault === 'stop') setImmediate(stop);
      return { status: 200, body: driver.faults };
    };
    post(`/fault/${fault}`, faultRequest(peer), act, true);
  }
  app.notFound((c) => c.json({ error: words.notFound(c.req.path) }, 404));
  app.onError((error, c) => c.json({ error: error.message }, 500));
  return app;
}

/** The ID that the caller has given its request, or a new one. */
function exchangeOf(c: Context<Env>, driver: Served): string {
  const name = c.env.incoming.headers['x-exchange'];
  return typeof name === 'string' && /^[\w.:-]{1,64}$/.test(name) ? name : driver.newExchange();
}

/** Sends nothing until the caller closes the connection. */
function silence(c: Context<Env>): Promise<Response> {
  const { outgoing } = c.env;
  return new Promise((resolve) => {
    if (outgoing.closed) resolve(c.body(null));
    else outgoing.on('close', () => resolve(c.body(null)));
  });
}
