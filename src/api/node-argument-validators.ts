import {
  booleanValidator,
  listValidator,
  numberRangeValidator,
  objectValidator,
  unionValidator,
  nullableValidator,
  optionalFieldsValidator,
  boundedStringValidator,
  mergeValidators,
  validatorWithDefault,
  integerRangeValidator,
} from '../core/history/json-validators.js';
import type { Validator } from '../core/history/validation.js';
import { MAX_TERM } from '../core/raft/term-and-role-changes.js';
import { rejectUnknownFields } from './parse-argument.js';
import type { Input, NodeOptions, Reply, Request, Send, Time } from './node-input.js';

const anyText = boundedStringValidator(Infinity);
const anyTexts = listValidator(Infinity, anyText);
const index = integerRangeValidator(0, Number.MAX_SAFE_INTEGER);
const term = integerRangeValidator(0, MAX_TERM);
const log = listValidator(
  Infinity,
  objectValidator({ term: integerRangeValidator(1, MAX_TERM), command: anyText }),
);
const ms = numberRangeValidator(0, Number.MAX_SAFE_INTEGER);

export const nodeOptionsValidator: Validator<Required<NodeOptions>> = rejectUnknownFields(
  objectValidator({
    id: anyText,
    peers: anyTexts,
    currentTerm: validatorWithDefault(0, term),
    votedFor: validatorWithDefault(null, nullableValidator(anyText)),
    log: validatorWithDefault([], log),
  }),
);

export const timeValidator: Validator<Time> = mergeValidators(
  objectValidator({ now: ms, electionTimeout: ms }),
  optionalFieldsValidator({ heartbeatInterval: ms }),
);

/** Accepts only the given strings, such as the values of a `kind` field. */
const literal =
  <T extends string>(...allowed: readonly T[]): Validator<T> =>
  (value, path) => {
    const match = allowed.find((candidate) => candidate === value);
    if (match !== undefined) return match;
    throw new TypeError(`${path}: one of "${allowed.join('", "')}" is needed here.`);
  };

/** Validators for the request and reply bodies of each RPC. */
const rpcValidators: {
  readonly [Path in Request['path']]: {
    readonly request: Validator<Extract<Request, { path: Path }>['body']>;
    readonly reply: Validator<Reply>;
  };
} = {
  '/request_vote': {
    request: objectValidator({
      term,
      candidateId: anyText,
      lastLogIndex: index,
      lastLogTerm: term,
    }),
    reply: objectValidator({ term, voteGranted: booleanValidator }),
  },
  '/append_entries': {
    request: objectValidator({
      term,
      leaderId: anyText,
      prevLogIndex: index,
      prevLogTerm: term,
      entries: log,
      leaderCommit: index,
    }),
    reply: objectValidator({ term, success: booleanValidator, matchIndex: index }),
  },
};

const paths = Object.keys(rpcValidators) as Request['path'][];
const path = objectValidator({ path: literal(...paths) });

const request = unionValidator<Request>(
  Object.fromEntries(
    paths.map((candidate) => [
      candidate,
      objectValidator({
        path: literal(candidate),
        body: rpcValidators[candidate].request,
      }) as Validator<Request>,
    ]),
  ),
  (...args) => path(...args).path,
);

const send: Validator<Send> = mergeValidators(
  objectValidator({ to: anyText, sentAt: ms }),
  request,
);

const reply: Validator<Input> = (value, fieldPath, ctx) => {
  const parts = { kind: literal('reply'), send };
  const { path: sentPath } = objectValidator({ ...parts, body: (body) => body })(
    value,
    fieldPath,
    ctx,
  ).send;
  return objectValidator({ ...parts, body: rpcValidators[sentPath].reply })(value, fieldPath, ctx);
};

const kind = objectValidator({ kind: literal('timeout', 'request', 'reply', 'command') });

export const inputValidator: Validator<Input> = unionValidator<Input>(
  {
    timeout: objectValidator({ kind: literal('timeout') }),
    request: mergeValidators(objectValidator({ kind: literal('request') }), request),
    reply,
    command: objectValidator({ kind: literal('command'), command: anyText }),
  },
  (...args) => kind(...args).kind,
);
