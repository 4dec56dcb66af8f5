import * as v from 'valibot';
import type { Configuration } from '../../core/raft/configuration.js';
import type { NodeId } from '../../core/raft/node.js';
import { READ_MODES } from '../../core/server/read-modes.js';
import type {
  NodeStepEventReply,
  NodeStepEvent,
  NodeStepEventInput,
} from '../../core/server/node-step-event.js';
import type { ExchangePath, ExchangeBodiesByPath } from '../../core/simulation/exchange.js';
import {
  appendEntriesSchema,
  termAndLeaderIdSchema,
  dictionarySchema,
  rpcReplySchemas,
  voteRequestSchema,
  type RpcFieldSchemas,
  type SchemaOf,
} from '../observed/rpc-schemas.js';
import {
  finiteNumberSchema,
  naturalNumberSchema,
  objectSchema,
  variantSchema,
} from './schema-helpers.js';
import { raftFactSchema } from './fact-schemas.js';
import {
  lenientConfigurationSchema,
  logEntriesSchema,
  membersSchema,
  SNAPSHOT_FIELD_SCHEMAS,
} from './log-and-snapshot-schemas.js';
import { nodeStateSchema } from './node-state-schema.js';

/** The parts of `GET /state` besides the node's own state. */
export interface LiveNodeInfo {
  readonly id: NodeId;
  /** The boot ID, which changes each time the process starts. */
  readonly boot: string;
  /** The number of its latest step. */
  readonly seq?: number;
  /** Its clock, in ms. */
  readonly now: number;
  /** The URL origin of each peer. */
  readonly peers: Readonly<Record<NodeId, string>>;
  readonly heartbeatInterval: number;
  readonly electionTimeout: readonly [number, number];
  readonly allowsFaults: boolean;
  /** The node's capabilities. Default: none. A newer server may send unknown names. */
  readonly capabilities?: readonly string[];
  /** Identifies its disk; null if it keeps everything in memory. */
  readonly disk?: string | null;
  readonly snapshotAfter?: number;
  /** The current members, omitted if they cannot change. */
  readonly configuration?: Configuration;
  /** The version, member ID and client address, if the node is an etcd member. */
  readonly etcd?: EtcdMemberInfo;
  /**
   * True if a proxy infers the node's state from the messages that it relays. An inferred state may differ from the
   * real state.
   */
  readonly inferred?: boolean;
  /** The proxies’ warnings about the nodes’ messages, oldest first, in English. */
  readonly warnings?: readonly string[];
}

export interface EtcdMemberInfo {
  readonly version: string;
  readonly member: string;
  readonly client: string;
  /** Range of the time in ms that messages between the members take. */
  readonly latency?: readonly [number, number];
}

/** Reads a process's reply to `GET /state`; null if it is something else. */
export function parseLiveNodeInfo(value: unknown): LiveNodeInfo | null {
  return v.is(nodeInfoSchema, value) ? (value as LiveNodeInfo) : null;
}

/** Reads a step from `GET /events`; null if it is invalid. Unknown facts are left out. */
export function parseStepEvent(data: string): NodeStepEvent | null {
  try {
    const value: unknown = JSON.parse(data);
    if (!v.is(stepSchema, value)) return null;
    const step = value as NodeStepEvent;
    return { ...step, facts: step.facts.filter((fact) => v.is(raftFactSchema, fact)) };
  } catch {
    return null;
  }
}

/** Reads a process's reply to a client; null if it is invalid. */
export function parseClientReplyBody(value: unknown): ReplyBody | null {
  return v.is(anyReplySchema, value) ? (value as ReplyBody) : null;
}

const rangeSchema = v.strictTuple([finiteNumberSchema, finiteNumberSchema]);

const nodeInfoSchema: SchemaOf<LiveNodeInfo> = objectSchema({
  id: v.string(),
  boot: v.string(),
  seq: v.optional(naturalNumberSchema),
  now: finiteNumberSchema,
  peers: dictionarySchema(v.string()),
  heartbeatInterval: finiteNumberSchema,
  electionTimeout: rangeSchema,
  allowsFaults: v.boolean(),
  capabilities: v.optional(v.array(v.string())),
  disk: v.optional(v.nullable(v.string())),
  snapshotAfter: v.optional(naturalNumberSchema),
  configuration: v.optional(lenientConfigurationSchema),
  inferred: v.optional(v.boolean()),
  warnings: v.optional(v.array(v.string())),
  etcd: v.optional(
    objectSchema<EtcdMemberInfo>({
      version: v.string(),
      member: v.string(),
      client: v.string(),
      latency: v.optional(rangeSchema),
    }),
  ),
});

type ReplyBody = NodeStepEventReply['body'];

/** Field schemas that check only types, so that the page can show what a faulty node sends. */
const LENIENT_FIELDS: RpcFieldSchemas = {
  term: naturalNumberSchema,
  index: () => naturalNumberSchema,
  boolean: v.boolean(),
  onlyTrue: v.literal(true),
  entries: logEntriesSchema,
};

const CLIENT_REQUEST_FIELDS = {
  command: v.string(),
  read: v.optional(v.picklist(READ_MODES)),
  client: v.optional(v.string()),
  sequence: v.optional(naturalNumberSchema),
};

const leaderRequest = termAndLeaderIdSchema(LENIENT_FIELDS, v.string());
const readRound = v.exactOptional(naturalNumberSchema);

const REQUEST_BODIES: {
  readonly [Path in ExchangePath]: SchemaOf<ExchangeBodiesByPath[Path]['request']>;
} = {
  '/request_vote': voteRequestSchema(LENIENT_FIELDS, v.string()),
  '/pre_vote': voteRequestSchema(LENIENT_FIELDS, v.string()),
  '/append_entries': v.object({
    ...appendEntriesSchema(LENIENT_FIELDS, v.string()).entries,
    readRound,
  }),
  '/timeout_now': leaderRequest,
  '/install_snapshot': v.object({ ...leaderRequest.entries, ...SNAPSHOT_FIELD_SCHEMAS, readRound }),
  '/request': objectSchema(CLIENT_REQUEST_FIELDS),
};

const anyReplySchema: SchemaOf<ReplyBody> = v.union([
  ...Object.values(rpcReplySchemas(LENIENT_FIELDS)),
  v.object({
    index: naturalNumberSchema,
    term: naturalNumberSchema,
    result: v.nullable(v.string()),
  }),
  v.object({ error: v.string(), leader: v.exactOptional(v.string()) }),
]);

/** An object with a `path`, the `body` for that path, and the given fields. */
const requestSchema = (
  paths: readonly ExchangePath[],
  fields: v.ObjectEntries,
): SchemaOf<unknown> =>
  v.variant(
    'path',
    paths.map((path) => v.object({ ...fields, path: v.literal(path), body: REQUEST_BODIES[path] })),
  );

const ALL_PATHS = Object.keys(REQUEST_BODIES) as readonly ExchangePath[];
const RPC_PATHS = ALL_PATHS.filter((path) => path !== '/request');

type InputFields<Kind extends NodeStepEventInput['kind']> = Omit<
  Extract<NodeStepEventInput, { kind: Kind }>,
  'kind'
>;

const INPUT_SCHEMAS: {
  readonly [Kind in NodeStepEventInput['kind']]: SchemaOf<InputFields<Kind>>;
} = {
  start: v.object({}),
  snapshot: v.object({}),
  deadline: v.object({}),
  request: requestSchema(RPC_PATHS, { exchange: v.string(), from: v.string() }) as SchemaOf<
    InputFields<'request'>
  >,
  command: objectSchema({ exchange: v.string(), from: v.string(), ...CLIENT_REQUEST_FIELDS }),
  transfer: objectSchema({ to: v.string() }),
  compact: objectSchema({ index: v.optional(naturalNumberSchema) }),
  reconfigure: objectSchema({ members: membersSchema, catchUp: v.optional(v.boolean()) }),
  reply: objectSchema({
    exchange: v.string(),
    from: v.string(),
    status: naturalNumberSchema,
    body: anyReplySchema,
  }),
  failure: objectSchema({
    exchange: v.string(),
    from: v.string(),
    failure: v.picklist(['connection-refused', 'connection-reset', 'timed-out', 'bad-answer']),
  }),
  fault: objectSchema({
    fault: v.picklist(['pause', 'resume', 'cut', 'heal', 'stop', 'start']),
    peer: v.nullable(v.string()),
  }),
};

/** The schema of a step. Facts are checked separately, so that an unknown fact does not invalidate its step. */
const stepSchema = v.object({
  seq: naturalNumberSchema,
  boot: v.string(),
  node: v.string(),
  at: finiteNumberSchema,
  input: variantSchema<object>('kind', INPUT_SCHEMAS),
  sends: v.array(
    requestSchema(ALL_PATHS, {
      exchange: v.string(),
      to: v.string(),
      arrives: v.optional(finiteNumberSchema),
    }),
  ),
  answers: v.array(
    objectSchema<NodeStepEventReply>({
      exchange: v.string(),
      status: naturalNumberSchema,
      body: anyReplySchema,
      arrives: v.optional(finiteNumberSchema),
    }),
  ),
  facts: v.array(v.unknown()),
  state: nodeStateSchema,
} satisfies Record<keyof NodeStepEvent, SchemaOf<unknown>>);
