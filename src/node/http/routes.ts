import { Hono, type Context } from 'hono';
import { stream } from 'hono/streaming';
import { lazy, looseObject, type GenericSchema } from 'valibot';
import type { RaftRequest, RpcPath } from '../../core/raft/messages.js';
import { hasFixedMembers, type NodeId } from '../../core/raft/node.js';
import {
  originAndHostGuard,
  bodySizeGuard,
  type AllowedOriginsAndHosts,
  type HonoEnv,
} from './access-control.js';
import { CAPABILITIES_HEADER } from '../transport/post-json.js';
import { badRequestResponse, type JsonResponse } from './client-response-queue.js';
import { CLUSTER_ID_HEADER } from './cluster-id.js';
import { streamNodeEvents } from './stream-events.js';
import { anyNodeIdSchema, isValidNodeId, knownNodeIdSchema } from './field-schemas.js';
import { senderNamedIn, type JsonObject } from '../dialect/dialect.js';
import { SnapshotAssembler, type SnapshotChunk } from './snapshot-chunks.js';
import {
  compactRequestSchema,
  membersRequestSchema,
  transferRequestSchema,
  clientRequestSchema,
  faultRequestSchema,
  logRangeQuerySchema,
  parseJsonBody,
  rpcSchemas,
} from './schemas.js';
import type { NodeRoutesBackend } from './node-routes-backend.js';
import { buildStateResponse } from './state-response.js';
import { httpNodeTexts } from './user-facing-texts.js';

type Handler = (context: Context<HonoEnv>) => Response | Promise<Response>;

/** Handles the body of a POST. Null means that the caller must get no response. */
type PostHandler<T> = (
  body: T,
  context: Context<HonoEnv>,
) => JsonResponse | null | Promise<JsonResponse | null>;

/** A node's HTTP interface, described in docs/reference/http.md. `stop` ends the process. */
export function createNodeRoutes(
  servedNode: NodeRoutesBackend,
  access: AllowedOriginsAndHosts,
  stop: () => void,
): Hono<HonoEnv> {
  const app = new Hono<HonoEnv>();
  const peerIds = () => [...servedNode.settings.peers.keys()];
  // D§4.1: where members can change, a node accepts RPCs from servers that it does not know yet.
  const acceptsUnknownPeers = () => !hasFixedMembers(servedNode.server.node);
  const isPeer = (name: unknown): name is NodeId =>
    isValidNodeId(name) && (acceptsUnknownPeers() || servedNode.settings.peers.has(name));
  const peerSchema = lazy((name) =>
    acceptsUnknownPeers() || isPeer(name) ? anyNodeIdSchema : knownNodeIdSchema(peerIds()),
  );
  app.use(originAndHostGuard(access, isPeer));
  app.use(bodySizeGuard);
  const { id, capabilities = [] } = servedNode.settings;
  const headers =
    capabilities.length === 0 ? undefined : { [CAPABILITIES_HEADER]: capabilities.join() };

  const warnAboutRequest = (path: string, text: string, error: string) => {
    const body = parseJsonBody(looseObject({}), text);
    const name = body.ok ? String(senderNamedIn(body.value)) : '';
    const peer = servedNode.settings.peers.has(name) ? name : null;
    const warning = httpNodeTexts.rejectedRequest(peer, path, error);
    servedNode.peerClient?.warnOnce(`${peer ?? ''} messages`, warning);
  };

  const route = (method: 'GET' | 'POST', path: string, handler: Handler) => {
    const rejectMethod: Handler = (c) =>
      c.json({ error: httpNodeTexts.methodNotAllowed(method) }, 405, { Allow: method });
    // Require the exact method, because Hono would treat HEAD as GET and start an endless event stream that is never
    // read.
    app.on(method, path, (c) => (c.req.method === method ? handler(c) : rejectMethod(c)));
    app.all(path, rejectMethod);
  };
  const post = <T>(
    path: string,
    schema: GenericSchema<unknown, T>,
    handle: PostHandler<T>,
    hasQuery = false,
  ) =>
    route('POST', path, async (c) => {
      // Reject a request meant for another node, because a process listed under two names would count twice in a
      // majority.
      const { 'x-to': to = id } = c.env.incoming.headers;
      if (to !== id) return c.json({ error: httpNodeTexts.misdirected(id) }, 421);
      const [own, callers] = [servedNode.clusterId, nameInHeader(c, CLUSTER_ID_HEADER)];
      if (own && callers && own !== callers)
        return c.json({ error: httpNodeTexts.otherCluster(own, callers) }, 421);
      const text = await c.req.text();
      const body = parseJsonBody(schema, text, hasQuery ? c.req.query() : null);
      if (!body.ok) {
        if (path in rpcSchemas) warnAboutRequest(path, text, body.error);
        return c.json({ error: body.error }, 400);
      }
      const response = await handle(body.value, c);
      return response === null
        ? neverRespond(c)
        : c.json(response.body, response.status as 200, headers);
    });

  const handleRpc = async <Path extends RpcPath>(
    path: Path,
    body: RaftRequest<Path>['body'],
    c: Context<HonoEnv>,
  ) => {
    const from = rpcSchemas[path].senderOf(body);
    const dialects = servedNode.peerClient?.dialects;
    // Our own nodes send `x-from`, so a peer without it is another implementation.
    const isForeign = !('x-from' in c.env.incoming.headers) && servedNode.settings.peers.has(from);
    if (isForeign) dialects?.learn(from, JSON.parse(await c.req.text()) as JsonObject);
    const response = await servedNode.handleRpc?.(
      from,
      { path, body } as RaftRequest,
      exchangeIdOf(c, servedNode),
      nameInHeader(c, CLUSTER_ID_HEADER),
    );
    if (!response) return null;
    return isForeign && dialects
      ? { ...response, body: dialects.spell(from, response.body) }
      : response;
  };
  const assembler = new SnapshotAssembler();
  const handleSnapshotChunk: PostHandler<SnapshotChunk> = (chunk, c) => {
    if (servedNode.faults.cut.includes(chunk.leaderId)) return null;
    const { currentTerm: term } = servedNode.server.node;
    const assembled = chunk.term < term ? null : assembler.add(chunk);
    if (assembled?.ok === false) return badRequestResponse(assembled.error);
    return assembled?.value
      ? handleRpc('/install_snapshot', assembled.value, c)
      : { status: 200, body: { term } };
  };
  const rpcPaths = servedNode.handleRpc ? (Object.keys(rpcSchemas) as RpcPath[]) : [];
  for (const path of rpcPaths) {
    post<RaftRequest['body'] | SnapshotChunk>(
      path,
      rpcSchemas[path].request(peerSchema),
      (body, c) => ('offset' in body ? handleSnapshotChunk(body, c) : handleRpc(path, body, c)),
    );
  }
  const callerOf = (c: Context<HonoEnv>) =>
    [c.env.incoming.headers['x-from']].find(isPeer) ?? 'client';
  post(
    '/request',
    clientRequestSchema(capabilities.includes('sessions')),
    ({ command, ...requestOptions }, c) =>
      servedNode.handleCommand(callerOf(c), command, exchangeIdOf(c, servedNode), requestOptions),
  );
  const handleAdminRequest = servedNode.handleAdminRequest?.bind(servedNode);
  if (handleAdminRequest !== undefined) {
    post(
      '/compact',
      compactRequestSchema,
      (body, c) => handleAdminRequest(callerOf(c), { kind: 'compact', ...body }),
      true,
    );
    post('/members', membersRequestSchema, ({ catchUp, ...members }, c) =>
      handleAdminRequest(callerOf(c), { kind: 'reconfigure', members, catchUp }),
    );
    post(
      '/transfer',
      transferRequestSchema(lazy(() => knownNodeIdSchema([id, ...peerIds()]))),
      (body, c) => handleAdminRequest(callerOf(c), { kind: 'transfer', ...body }),
    );
  }
  route('GET', '/state', (c) => {
    const range = parseJsonBody(logRangeQuerySchema, '', c.req.query());
    if (!range.ok) return c.json({ error: range.error }, 400);
    const allowsFaults = access.faults.length > 0;
    return c.json({
      ...buildStateResponse(servedNode, allowsFaults, range.value),
      ...servedNode.extraStateFields,
    });
  });
  route('GET', '/events', (c) => {
    const after = c.req.header('Last-Event-ID') ?? c.req.query('after');
    c.header('Content-Type', 'text/event-stream');
    c.header('Cache-Control', 'no-store');
    return stream(c, (out) => streamNodeEvents(servedNode, out, after, c.req.query('boot')));
  });
  for (const fault of access.faults) {
    const handle: PostHandler<{ peer?: NodeId | undefined }> = (body) => {
      servedNode.applyFault(fault, body.peer ?? null);
      if (fault === 'stop') setImmediate(stop);
      return { status: 200, body: servedNode.faults };
    };
    post(`/fault/${fault}`, faultRequestSchema(peerSchema), handle, true);
  }
  app.notFound((c) => c.json({ error: httpNodeTexts.notFound(c.req.path) }, 404));
  app.onError((error, c) => c.json({ error: error.message }, 500));
  return app;
}

/** The ID that the caller has given its request, or a new one. */
function exchangeIdOf(c: Context<HonoEnv>, servedNode: NodeRoutesBackend): string {
  return nameInHeader(c, 'x-exchange') ?? servedNode.newExchangeId();
}

/** Returns the identifier in a header, or undefined if it is missing or malformed. */
function nameInHeader(c: Context<HonoEnv>, header: string): string | undefined {
  const name = c.env.incoming.headers[header];
  return typeof name === 'string' && /^[\w.:-]{1,64}$/.test(name) ? name : undefined;
}

/** Sends nothing until the caller closes the connection. */
function neverRespond(c: Context<HonoEnv>): Promise<Response> {
  const { outgoing } = c.env;
  return new Promise((resolve) => {
    if (outgoing.closed) resolve(c.body(null));
    else outgoing.on('close', () => resolve(c.body(null)));
  });
}
