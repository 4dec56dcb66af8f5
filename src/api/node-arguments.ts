import {
  flag,
  list,
  number,
  object,
  oneOfThese,
  orNull,
  some,
  text,
  together,
  usually,
  whole,
  type Reader,
} from '../core/history/schema.js';
import { LATEST_TERM } from '../core/raft/terms.js';
import { exactly } from './given.js';
import type { Input, NodeOptions, Reply, Request, Send, Time } from './node-input.js';

const anyText = text(Infinity);
const anyTexts = list(Infinity, anyText);
const index = whole(0, Number.MAX_SAFE_INTEGER);
const term = whole(0, LATEST_TERM);
const log = list(Infinity, object({ term: whole(1, LATEST_TERM), command: anyText }));
const ms = number(0, Number.MAX_SAFE_INTEGER);

export const nodeOptions: Reader<Required<NodeOptions>> = exactly(
  object({
    id: anyText,
    peers: anyTexts,
    currentTerm: usually(0, term),
    votedFor: usually(null, orNull(anyText)),
    log: usually([], log),
  }),
);

export const time: Reader<Time> = together(
  object({ now: ms, electionTimeout: ms }),
  some({ heartbeatInterval: ms }),
);

/** Accepts only the given strings, such as the values of a `kind` field. */
const word =
  <T extends string>(...words: readonly T[]): Reader<T> =>
  (value, path) => {
    const known = words.find((one) => one === value);
    if (known !== undefined) return known;
    throw new TypeError(`${path}: one of "${words.join('", "')}" is needed here.`);
  };

/** The bodies of each RPC. */
const rpcs: {
  readonly [Path in Request['path']]: {
    readonly request: Reader<Extract<Request, { path: Path }>['body']>;
    readonly reply: Reader<Reply>;
  };
} = {
  '/request_vote': {
    request: object({ term, candidateId: anyText, lastLogIndex: index, lastLogTerm: term }),
    reply: object({ term, voteGranted: flag }),
  },
  '/append_entries': {
    request: object({
      term,
      leaderId: anyText,
      prevLogIndex: index,
      prevLogTerm: term,
      entries: log,
      leaderCommit: index,
    }),
    reply: object({ term, success: flag, matchIndex: index }),
  },
};

const paths = Object.keys(rpcs) as Request['path'][];
const path = object({ path: word(...paths) });

const request = oneOfThese<Request>(
  Object.fromEntries(
    paths.map((one) => [
      one,
      object({ path: word(one), body: rpcs[one].request }) as Reader<Request>,
    ]),
  ),
  (...given) => path(...given).path,
);

const send: Reader<Send> = together(object({ to: anyText, sentAt: ms }), request);

const reply: Reader<Input> = (value, at, ctx) => {
  const parts = { kind: word('reply'), send };
  const { path: asks } = object({ ...parts, body: (body) => body })(value, at, ctx).send;
  return object({ ...parts, body: rpcs[asks].reply })(value, at, ctx);
};

const kind = object({ kind: word('timeout', 'request', 'reply', 'command') });

export const input: Reader<Input> = oneOfThese<Input>(
  {
    timeout: object({ kind: word('timeout') }),
    request: together(object({ kind: word('request') }), request),
    reply,
    command: object({ kind: word('command'), command: anyText }),
  },
  (...given) => kind(...given).kind,
);
