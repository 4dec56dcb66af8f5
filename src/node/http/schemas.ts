import * as v from 'valibot';
import type {
  AppendEntries,
  ReplyInput,
  RpcPath,
  RpcBodies,
  OutgoingRequest,
} from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import { formatKvCommand, parseKvCommand } from '../../core/kv/command.js';
import { READ_MODES } from '../../core/server/read-modes.js';
import type { ClientReply } from '../../core/server/raft-server.js';
import {
  appendEntriesSchema,
  isJsonObject,
  termAndLeaderIdSchema,
  rpcReplySchemas,
  voteRequestSchema,
  type RpcFieldSchemas,
} from '../../external/observed/rpc-schemas.js';
import type { HttpRequestFailure, HttpResponseOrFailure } from '../transport/post-json.js';
import {
  addressesSchema,
  clientIdSchema,
  configurationSchema,
  logEntrySchema,
  booleanSchema,
  nodeIdListSchema,
  COMMAND_RESULT_FIELD_SCHEMAS,
  snapshotDataSchema,
  termSchema,
  integerSchema,
  type NodeIdSchema,
} from './field-schemas.js';
import { normalizeRpcBody } from '../dialect/peer-dialects.js';
import { httpNodeTexts } from './user-facing-texts.js';

/* Schemas for all data from the network. The error message of each says what the field must be. */

const STRICT_FIELDS: RpcFieldSchemas = {
  term: termSchema(0),
  index: integerSchema,
  boolean: booleanSchema,
  onlyTrue: v.literal(true, httpNodeTexts.boolean),
  entries: v.array(logEntrySchema, httpNodeTexts.list),
};

const replies = rpcReplySchemas(STRICT_FIELDS);

/**
 * Wraps a schema to accept any field naming convention, because other implementations also send the RPCs of Figure 2.
 */
const inAnySpelling = <T>(schema: v.GenericSchema<unknown, T>): v.GenericSchema<unknown, T> =>
  v.pipe(v.unknown(), v.transform(normalizeRpcBody), schema);

/**
 * The schema of an AppendEntries reply. A plain Figure 2 reply has no `matchIndex`, so that value is derived from the
 * request. Extra fields of such a reply are dropped, because they may mean something else in another implementation.
 */
const appendReplySchema = ({ prevLogIndex, entries }: AppendEntries) =>
  v.lazy((body) =>
    isJsonObject(body) && 'matchIndex' in body
      ? replies['/append_entries']
      : v.pipe(
          v.object({ term: STRICT_FIELDS.term, success: booleanSchema }),
          v.transform((reply) => ({
            ...reply,
            matchIndex: reply.success ? prevLogIndex + entries.length : 0,
          })),
        ),
  );

const snapshotFields = (peer: NodeIdSchema) => ({
  ...termAndLeaderIdSchema(STRICT_FIELDS, peer).entries,
  // The limit leaves room for the indexes of later entries.
  lastIncludedIndex: v.pipe(integerSchema(1), v.maxValue(2 ** 52, httpNodeTexts.plausibleIndex)),
  lastIncludedTerm: termSchema(1),
  lastConfig: v.optional(v.nullable(configurationSchema), null),
});

/** Body of `/install_snapshot`: a whole snapshot, or a chunk of its text. */
const snapshotRequestSchema = (peer: NodeIdSchema) => {
  const wholeSnapshot = v.object({ ...snapshotFields(peer), data: snapshotDataSchema });
  const chunk = v.object({
    ...snapshotFields(peer),
    data: v.string(),
    offset: integerSchema(0),
    done: booleanSchema,
  });
  return v.pipe(
    v.lazy((body) =>
      typeof (body as { data?: unknown }).data === 'string' ? chunk : wholeSnapshot,
    ),
    v.forward(
      v.check((body) => body.lastIncludedTerm <= body.term, httpNodeTexts.notLaterTerm),
      ['lastIncludedTerm'],
    ),
  );
};

/** The schema of each RPC's request, and the sender that it names. */
export const rpcSchemas: {
  readonly [Path in RpcPath]: {
    readonly request: (peer: NodeIdSchema) => v.GenericSchema<unknown, RpcBodies[Path]['request']>;
    readonly senderOf: (request: RpcBodies[Path]['request']) => NodeId;
  };
} = {
  '/request_vote': {
    request: (peer) => inAnySpelling(voteRequestSchema(STRICT_FIELDS, peer)),
    senderOf: ({ candidateId }) => candidateId,
  },
  '/append_entries': {
    request: (peer) =>
      v.pipe(
        inAnySpelling(appendEntriesSchema(STRICT_FIELDS, peer)),
        v.forward(
          v.check(
            (request) => request.entries.every((logEntry) => logEntry.term <= request.term),
            httpNodeTexts.entriesOfLaterTerm,
          ),
          ['entries'],
        ),
      ),
    senderOf: ({ leaderId }) => leaderId,
  },
  '/pre_vote': {
    request: (peer) => voteRequestSchema(STRICT_FIELDS, peer),
    senderOf: ({ candidateId }) => candidateId,
  },
  '/timeout_now': {
    request: (peer) => termAndLeaderIdSchema(STRICT_FIELDS, peer),
    senderOf: ({ leaderId }) => leaderId,
  },
  '/install_snapshot': {
    request: snapshotRequestSchema,
    senderOf: ({ leaderId }) => leaderId,
  },
};

/** A client's command, converted to its log form. */
const plainCommandSchema = v.object({
  command: v.pipe(
    v.string(httpNodeTexts.text),
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const parsed = parseKvCommand(dataset.value);
      if (parsed.ok) return formatKvCommand(parsed.command);
      addIssue({ message: httpNodeTexts.command[parsed.error] });
      return NEVER;
    }),
  ),
  read: v.exactOptional(v.picklist(READ_MODES, httpNodeTexts.oneOf(READ_MODES))),
});

const sessionCommandSchema = v.object({
  ...plainCommandSchema.entries,
  client: clientIdSchema,
  sequence: integerSchema(0),
});

/** Refuses a `sequence`, because its sender relies on a retry being skipped. */
const sessionlessCommandSchema = v.pipe(
  v.object({
    ...plainCommandSchema.entries,
    sequence: v.optional(v.null(httpNodeTexts.noSessions)),
  }),
  v.transform(({ sequence: _sequence, ...request }) => request),
);

/** The schema of a client's request. */
export const clientRequestSchema = (hasSessions: boolean) =>
  v.lazy((body) => {
    if (!hasSessions) return sessionlessCommandSchema;
    return isJsonObject(body) && ('client' in body || 'sequence' in body)
      ? sessionCommandSchema
      : plainCommandSchema;
  });

export const compactRequestSchema = v.object({ index: v.exactOptional(integerSchema(1)) });

export const membersRequestSchema = v.object({
  voters: nodeIdListSchema,
  learners: v.optional(nodeIdListSchema, []),
  addresses: addressesSchema,
  catchUp: v.optional(booleanSchema, true),
});

export function transferRequestSchema(node: NodeIdSchema) {
  return v.object({ to: node });
}

/** The schema of a fault request. If `peer` is omitted, the fault affects all peers. */
export function faultRequestSchema(peer: NodeIdSchema) {
  return v.object({ peer: v.optional(peer) });
}

const queryIntegerSchema = (min: number) =>
  v.pipe(
    v.string(),
    v.regex(/^\d+$/, httpNodeTexts.integer(min)),
    v.transform(Number),
    integerSchema(min),
  );

/** Default limit for log entries in a reply, because writing a long log takes time. */
const DEFAULT_ENTRY_LIMIT = 1000;

/** The requested part of the log. */
export const logRangeQuerySchema = v.object({
  from: v.optional(queryIntegerSchema(1), '1'),
  limit: v.optional(queryIntegerSchema(0), `${DEFAULT_ENTRY_LIMIT}`),
});

const clientReplySchema = v.union([
  v.object(COMMAND_RESULT_FIELD_SCHEMAS),
  v.object({ error: v.string(), leader: v.exactOptional(v.string()) }),
]);

/** Parses a peer's reply into input for the node, or returns a sentence that says what is wrong with it. */
export function parseRpcReply(
  { to: from, path, body: request }: OutgoingRequest,
  sentAt: number,
  text: string,
): ParsedJsonBody<ReplyInput> {
  const schema = path === '/append_entries' ? appendReplySchema(request) : replies[path];
  const reply = parseJsonBody(inAnySpelling<RpcBodies[RpcPath]['reply']>(schema), text);
  if (!reply.ok) return reply;
  const input = { kind: 'reply', from, path, request, sentAt, body: reply.value } as ReplyInput;
  return { ok: true, value: input };
}

/** A leader's reply to a forwarded command. */
export const parseClientReply = (outcome: HttpResponseOrFailure) =>
  parseForwardedReply<ClientReply | { readonly error: string }>(clientReplySchema, outcome);

/** A leader's reply to a forwarded admin request. */
export const parseAdminReply = (outcome: HttpResponseOrFailure) =>
  parseForwardedReply(v.looseObject({}), outcome);

function parseForwardedReply<Body>(
  schema: v.GenericSchema<unknown, Body>,
  outcome: HttpResponseOrFailure,
): { readonly status: number; readonly body: Body } | HttpRequestFailure {
  if ('failure' in outcome) return outcome;
  const { status, text } = outcome;
  const reply = parseJsonBody(schema, text);
  return reply.ok && FORWARDED_STATUSES.has(status) ? { status, body: reply.value } : BAD_REPLY;
}

const FORWARDED_STATUSES = new Set([200, 400, 503]);

export const BAD_REPLY: HttpRequestFailure = { failure: 'bad-answer' };

export type ParsedJsonBody<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: string };

/**
 * Parses and validates a JSON body. Returns its value, or a sentence that names the invalid field. The fields of
 * `query`, if given, are defaults for the body, which may then be empty.
 */
export function parseJsonBody<T>(
  schema: v.GenericSchema<unknown, T>,
  text: string,
  query: object | null = null,
): ParsedJsonBody<T> {
  let value: unknown;
  try {
    value = query !== null && text === '' ? {} : JSON.parse(text);
  } catch {
    return { ok: false, error: httpNodeTexts.notJson };
  }
  // Reject arrays here, because the schemas would accept an array as an object.
  if (!isJsonObject(value)) {
    return { ok: false, error: httpNodeTexts.invalidField('', httpNodeTexts.object, false) };
  }
  if (query !== null) value = { ...query, ...value };
  const parsed = v.safeParse(schema, value, { abortEarly: true });
  if (parsed.success) return { ok: true, value: parsed.output };
  const [issue] = parsed.issues;
  const isMissing = issue.input === undefined;
  const error = httpNodeTexts.invalidField(formatIssuePath(issue), issue.message, isMissing);
  return { ok: false, error };
}

/** Formats the path of an invalid field, such as `entries[0].term`. */
function formatIssuePath({ path }: v.BaseIssue<unknown>): string {
  return (path ?? []).reduce((text, { key }) => {
    if (typeof key === 'number') return `${text}[${key}]`;
    return text === '' ? String(key) : `${text}.${String(key)}`;
  }, '');
}
