import {
  anyBoolean,
  listOf,
  numberBetween,
  objectWith,
  discriminatedUnion,
  nullable,
  optionalFields,
  stringUpTo,
  mergeValidators,
  withDefault,
  integerBetween,
  type Validator,
} from '../core/history/validators.js';
import { MAX_TERM } from '../core/raft/terms.js';
import { rejectUnknownFields } from './parse-argument.js';
import type { Input, NodeOptions, Reply, Request, Send, Time } from './node-input.js';

const anyText = stringUpTo(Infinity);
const anyTexts = listOf(Infinity, anyText);
const index = integerBetween(0, Number.MAX_SAFE_INTEGER);
const term = integerBetween(0, MAX_TERM);
const log = listOf(Infinity, objectWith({ term: integerBetween(1, MAX_TERM), command: anyText }));
const ms = numberBetween(0, Number.MAX_SAFE_INTEGER);

export const nodeOptionsReader: Validator<Required<NodeOptions>> = rejectUnknownFields(
  objectWith({
    id: anyText,
    peers: anyTexts,
    currentTerm: withDefault(0, term),
    votedFor: withDefault(null, nullable(anyText)),
    log: withDefault([], log),
  }),
);

export const timeReader: Validator<Time> = mergeValidators(
  objectWith({ now: ms, electionTimeout: ms }),
  optionalFields({ heartbeatInterval: ms }),
);

/** Accepts only the given strings, such as the values of a `kind` field. */
const literal =
  <T extends string>(...allowed: readonly T[]): Validator<T> =>
  (value, path) => {
    const match = allowed.find((candidate) => candidate === value);
    if (match !== undefined) return match;
    throw new TypeError(`${path}: one of "${allowed.join('", "')}" is needed here.`);
  };

/** The bodies of each RPC. */
const rpcReaders: {
  readonly [Path in Request['path']]: {
    readonly request: Validator<Extract<Request, { path: Path }>['body']>;
    readonly reply: Validator<Reply>;
  };
} = {
  '/request_vote': {
    request: objectWith({ term, candidateId: anyText, lastLogIndex: index, lastLogTerm: term }),
    reply: objectWith({ term, voteGranted: anyBoolean }),
  },
  '/append_entries': {
    request: objectWith({
      term,
      leaderId: anyText,
      prevLogIndex: index,
      prevLogTerm: term,
      entries: log,
      leaderCommit: index,
    }),
    reply: objectWith({ term, success: anyBoolean, matchIndex: index }),
  },
};

const paths = Object.keys(rpcReaders) as Request['path'][];
const path = objectWith({ path: literal(...paths) });

const request = discriminatedUnion<Request>(
  Object.fromEntries(
    paths.map((candidate) => [
      candidate,
      objectWith({
        path: literal(candidate),
        body: rpcReaders[candidate].request,
      }) as Validator<Request>,
    ]),
  ),
  (...args) => path(...args).path,
);

const send: Validator<Send> = mergeValidators(objectWith({ to: anyText, sentAt: ms }), request);

const reply: Validator<Input> = (value, fieldPath, ctx) => {
  const parts = { kind: literal('reply'), send };
  const { path: sentPath } = objectWith({ ...parts, body: (body) => body })(
    value,
    fieldPath,
    ctx,
  ).send;
  return objectWith({ ...parts, body: rpcReaders[sentPath].reply })(value, fieldPath, ctx);
};

const kind = objectWith({ kind: literal('timeout', 'request', 'reply', 'command') });

export const inputReader: Validator<Input> = discriminatedUnion<Input>(
  {
    timeout: objectWith({ kind: literal('timeout') }),
    request: mergeValidators(objectWith({ kind: literal('request') }), request),
    reply,
    command: objectWith({ kind: literal('command'), command: anyText }),
  },
  (...args) => kind(...args).kind,
);
