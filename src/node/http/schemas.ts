import * as v from 'valibot';
import type { ReplyInput, RpcPath, Rpcs, Send } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import { formatCommand, parseCommand } from '../../core/kv/command.js';
import { READ_WAYS } from '../../core/server/reads.js';
import type { ClientReply } from '../../core/server/server.js';
import {
  appendEntriesSchema,
  isJsonObject,
  leaderRequestSchema,
  rpcReplySchemas,
  voteRequestSchema,
  type RpcFieldSchemas,
} from '../../external/observed/rpc-schemas.js';
import type { Failed, Outcome } from './call.js';
import type { Said } from './clients.js';
import {
  addresses,
  client,
  configuration,
  entry,
  flag,
  names,
  RESULT,
  state,
  term,
  whole,
  type Name,
} from './fields.js';
import { words } from './words.js';

/* Schemas for all data from the network. The error message of each says what the field must be. */

const STRICT_FIELDS: RpcFieldSchemas = {
  term: term(0),
  index: whole,
  boolean: flag,
  onlyTrue: v.literal(true, words.flag),
  entries: v.array(entry, words.list),
};

const replies = rpcReplySchemas(STRICT_FIELDS);

const snapshotFields = (peer: Name) => ({
  ...leaderRequestSchema(STRICT_FIELDS, peer).entries,
  // Leaves room for the entries after it.
  lastIncludedIndex: v.pipe(whole(1), v.maxValue(2 ** 52, words.reachedIndex)),
  lastIncludedTerm: term(1),
  lastConfig: v.optional(v.nullable(configuration), null),
});

/** Body of `/install_snapshot`: a whole snapshot, or a chunk of its text. */
const snapshotRequest = (peer: Name) => {
  const entire = v.object({ ...snapshotFields(peer), data: state });
  const piece = v.object({
    ...snapshotFields(peer),
    data: v.string(),
    offset: whole(0),
    done: flag,
  });
  return v.pipe(
    v.lazy((body) => (typeof (body as { data?: unknown }).data === 'string' ? piece : entire)),
    v.forward(
      v.check((body) => body.lastIncludedTerm <= body.term, words.notLaterTerm),
      ['lastIncludedTerm'],
    ),
  );
};

/** The schemas of both bodies of each RPC, and the sender that a request names. */
export const rpcs: {
  readonly [Path in RpcPath]: {
    readonly request: (peer: Name) => v.GenericSchema<unknown, Rpcs[Path]['request']>;
    readonly from: (request: Rpcs[Path]['request']) => NodeId;
    readonly reply: v.GenericSchema<unknown, Rpcs[Path]['reply']>;
  };
} = {
  '/request_vote': {
    request: (peer) => voteRequestSchema(STRICT_FIELDS, peer),
    from: ({ candidateId }) => candidateId,
    reply: replies['/request_vote'],
  },
  '/append_entries': {
    request: (peer) =>
      v.pipe(
        appendEntriesSchema(STRICT_FIELDS, peer),
        v.forward(
          v.check(
            (request) => request.entries.every((one) => one.term <= request.term),
            words.entriesOfLaterTerm,
          ),
          ['entries'],
        ),
      ),
    from: ({ leaderId }) => leaderId,
    reply: replies['/append_entries'],
  },
  '/pre_vote': {
    request: (peer) => voteRequestSchema(STRICT_FIELDS, peer),
    from: ({ candidateId }) => candidateId,
    reply: replies['/pre_vote'],
  },
  '/timeout_now': {
    request: (peer) => leaderRequestSchema(STRICT_FIELDS, peer),
    from: ({ leaderId }) => leaderId,
    reply: replies['/timeout_now'],
  },
  '/install_snapshot': {
    request: snapshotRequest,
    from: ({ leaderId }) => leaderId,
    reply: replies['/install_snapshot'],
  },
};

/** A client's command, converted to its log form. */
const unnumbered = v.object({
  command: v.pipe(
    v.string(words.text),
    v.rawTransform(({ dataset, addIssue, NEVER }) => {
      const parsed = parseCommand(dataset.value);
      if (parsed.ok) return formatCommand(parsed.command);
      addIssue({ message: words.command[parsed.error] });
      return NEVER;
    }),
  ),
  read: v.exactOptional(v.picklist(READ_WAYS, words.oneOf(READ_WAYS))),
});

const numbered = v.object({ ...unnumbered.entries, client, sequence: whole(0) });

export const clientRequest = v.lazy((body) =>
  isJsonObject(body) && ('client' in body || 'sequence' in body) ? numbered : unnumbered,
);

export const compactRequest = v.object({ index: v.exactOptional(whole(1)) });

export const membersRequest = v.object({
  voters: names,
  learners: v.optional(names, []),
  addresses,
  catchUp: v.optional(flag, true),
});

export function transferRequest(node: Name) {
  return v.object({ to: node });
}

/** The peer that a fault affects; all peers if there is none. */
export function faultRequest(peer: Name) {
  return v.object({ peer: v.optional(peer) });
}

const digits = (least: number) =>
  v.pipe(v.string(), v.regex(/^\d+$/, words.whole(least)), v.transform(Number), whole(least));

/** Default limit for log entries in a reply, because writing a long log takes time. */
const ENTRIES_TOLD = 1000;

/** The requested part of the log. */
export const logPart = v.object({
  from: v.optional(digits(1), '1'),
  limit: v.optional(digits(0), `${ENTRIES_TOLD}`),
});

const clientReply = v.union([
  v.object(RESULT),
  v.object({ error: v.string(), leader: v.exactOptional(v.string()) }),
]);

/** A peer's reply as input for the node; a failure if it is invalid. */
export function readReply(
  { to: from, path, body: request }: Send,
  sentAt: number,
  outcome: Outcome,
): ReplyInput | Failed {
  if ('failure' in outcome) return outcome;
  if (outcome.status !== 200) return NONSENSE;
  const reply = read<Rpcs[RpcPath]['reply']>(rpcs[path].reply, outcome.text);
  if (!reply.ok) return NONSENSE;
  return { kind: 'reply', from, path, request, sentAt, body: reply.value } as ReplyInput;
}

/** A leader's reply to a forwarded command. */
export function readClientReply(
  outcome: Outcome,
): { readonly status: number; readonly body: ClientReply | { readonly error: string } } | Failed {
  if ('failure' in outcome) return outcome;
  const { status, text } = outcome;
  const reply = read(clientReply, text);
  return reply.ok && PASSED_ON.has(status) ? { status, body: reply.value } : NONSENSE;
}

/** A leader's reply to a forwarded admin request. */
export function readOrderReply(outcome: Outcome): Said | Failed {
  if ('failure' in outcome) return outcome;
  const { status, text } = outcome;
  const reply = read(v.looseObject({}), text);
  return reply.ok && PASSED_ON.has(status) ? { status, body: reply.value } : NONSENSE;
}

const PASSED_ON = new Set([200, 400, 503]);

const NONSENSE: Failed = { failure: 'bad-answer' };

export type Read<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: string };

/**
 * Checks a JSON text; returns its value, or a sentence that names the wrong field. With a `query`, its fields replace
 * missing ones in the body, which may then be empty.
 */
export function read<T>(
  schema: v.GenericSchema<unknown, T>,
  text: string,
  query: object | null = null,
): Read<T> {
  let value: unknown;
  try {
    value = query !== null && text === '' ? {} : JSON.parse(text);
  } catch {
    return { ok: false, error: words.notJson };
  }
  // The schemas would accept a list as an object.
  if (!isJsonObject(value)) {
    return { ok: false, error: words.wrong('', words.object, false) };
  }
  if (query !== null) value = { ...query, ...value };
  const parsed = v.safeParse(schema, value, { abortEarly: true });
  if (parsed.success) return { ok: true, value: parsed.output };
  const [issue] = parsed.issues;
  return { ok: false, error: words.wrong(pathOf(issue), issue.message, issue.input === undefined) };
}

/** `entries[0].term` */
function pathOf({ path }: v.BaseIssue<unknown>): string {
  return (path ?? []).reduce((so, { key }) => {
    if (typeof key === 'number') return `${so}[${key}]`;
    return so === '' ? String(key) : `${so}.${String(key)}`;
  }, '');
}
