import type { Configuration } from '../../core/raft/configuration.js';
import type { RequestVote, RequestVoteReply } from '../../core/raft/messages.js';
import type { NodeId } from '../../core/raft/node.js';
import { READ_WAYS } from '../../core/server/reads.js';
import type { Answered, Observation, Observed, Sent } from '../../core/server/event-stream.js';
import type { CallPath, Calls } from '../../core/simulation/exchange.js';
import {
  anyOf,
  byWord,
  isCount,
  isFlag,
  isNumber,
  isObject,
  isText,
  isTrue,
  listOf,
  oneOf,
  orNothing,
  orNull,
  recordOf,
  shaped,
  type Check,
} from './checks.js';
import { isFact } from './facts.js';
import { isConfiguration, isEntries, isMembers, SNAPSHOT } from './reading-log.js';
import { isState } from './reading-state.js';

/** The parts of `GET /state` besides the node's own state. */
export interface Introduction {
  readonly id: NodeId;
  /** Identifies this run of the process. */
  readonly boot: string;
  /** Its clock, in ms. */
  readonly now: number;
  /** Its peers' origins. */
  readonly peers: Readonly<Record<NodeId, string>>;
  readonly heartbeatInterval: number;
  readonly electionTimeout: readonly [number, number];
  readonly allowsFaults: boolean;
  /** Missing in the first release. Later ones may have names that are unknown here. */
  readonly capabilities?: readonly string[];
  /** Identifies its disk; null if it keeps everything in memory. */
  readonly disk?: string | null;
  readonly snapshotAfter?: number;
  /** Missing if the members cannot change. */
  readonly configuration?: Configuration;
  /** For a member of etcd: its version, its ID, and the address for its clients. */
  readonly etcd?: Etcd;
}

export interface Etcd {
  readonly version: string;
  readonly member: string;
  readonly client: string;
  /** Range of the time in ms that messages between the members take. */
  readonly latency?: readonly [number, number];
}

/** Reads a process's reply to `GET /state`; null if it is something else. */
export function readIntroduction(value: unknown): Introduction | null {
  return isIntroduction(value) ? value : null;
}

/** Reads a step from `GET /events`; null if it is invalid. Unknown facts are left out. */
export function readObservation(data: string): Observation | null {
  try {
    const value: unknown = JSON.parse(data);
    if (!isObservation(value)) return null;
    const facts = value.facts.filter((fact) => isFact(fact));
    return facts.length === value.facts.length ? value : { ...value, facts };
  } catch {
    return null;
  }
}

/** Reads a process's reply to a client; null if it is invalid. */
export function readAnswer(value: unknown): Answered['body'] | null {
  return isReply(value) ? value : null;
}

const isPair: Check<readonly [number, number]> = (value): value is readonly [number, number] =>
  Array.isArray(value) && value.length === 2 && value.every(isNumber);

const isIntroduction: Check<Introduction> = shaped({
  id: isText,
  boot: isText,
  now: isNumber,
  peers: recordOf(isText),
  heartbeatInterval: isNumber,
  electionTimeout: isPair,
  allowsFaults: isFlag,
  capabilities: orNothing(listOf(isText)),
  disk: orNothing(orNull(isText)),
  snapshotAfter: orNothing(isCount),
  configuration: orNothing(isConfiguration),
  etcd: orNothing(
    shaped<Etcd>({
      version: isText,
      member: isText,
      client: isText,
      latency: orNothing(isPair),
    }),
  ),
});

// Input and output

type Body = Answered['body'];

const isVoteRequest: Check<RequestVote> = shaped({
  term: isCount,
  candidateId: isText,
  lastLogIndex: isCount,
  lastLogTerm: isCount,
  transfer: orNothing(isTrue),
});
const isVoteReply: Check<RequestVoteReply> = shaped({ term: isCount, voteGranted: isFlag });

const ASKED = {
  command: isText,
  read: orNothing(oneOf(...READ_WAYS)),
  client: orNothing(isText),
  sequence: orNothing(isCount),
};

/** The bodies of each call by its path. */
const CALLS: {
  readonly [Path in CallPath]: {
    readonly request: Check<Calls[Path]['request']>;
    readonly reply: Check<Path extends '/request' ? Body : Calls[Path]['reply']>;
  };
} = {
  '/request_vote': {
    request: isVoteRequest,
    reply: isVoteReply,
  },
  '/pre_vote': { request: isVoteRequest, reply: isVoteReply },
  '/timeout_now': {
    request: shaped({ term: isCount, leaderId: isText }),
    reply: shaped({ term: isCount }),
  },
  '/install_snapshot': {
    request: shaped({ term: isCount, leaderId: isText, ...SNAPSHOT }),
    reply: shaped({ term: isCount }),
  },
  '/append_entries': {
    request: shaped({
      term: isCount,
      leaderId: isText,
      prevLogIndex: isCount,
      prevLogTerm: isCount,
      entries: isEntries,
      leaderCommit: isCount,
    }),
    reply: shaped({
      term: isCount,
      success: isFlag,
      matchIndex: isCount,
      lastLogIndex: orNothing(isCount),
      conflictTerm: orNothing(isCount),
      conflictIndex: orNothing(isCount),
    }),
  },
  '/request': {
    request: shaped(ASKED),
    reply: anyOf<Body>(
      shaped<Extract<Body, { index: unknown }>>({
        index: isCount,
        term: isCount,
        result: orNull(isText),
      }),
      shaped<{ readonly error: string; readonly leader?: NodeId }>({
        error: isText,
        leader: orNothing(isText),
      }),
    ),
  },
};

type Request = Pick<Sent, 'path' | 'body'>;

const isPath: Check<CallPath> = oneOf(...(Object.keys(CALLS) as CallPath[]));
const isRequest: Check<Request> = (value): value is Request =>
  isObject(value) && isPath(value['path']) && CALLS[value['path']].request(value['body']);
const isReply = anyOf<Body>(...Object.values(CALLS).map(({ reply }) => reply));

type In<Kind extends Observed['kind']> = Omit<Extract<Observed, { kind: Kind }>, 'kind'>;

const isCall: Check<{ readonly exchange: string; readonly from: NodeId }> = shaped({
  exchange: isText,
  from: isText,
});

/** Inputs by kind. */
const INPUTS: { readonly [Kind in Observed['kind']]: Check<In<Kind>> } = {
  start: isObject,
  snapshot: isObject,
  deadline: isObject,
  request: (value): value is In<'request'> =>
    isCall(value) && isRequest(value) && value.path !== '/request',
  command: shaped({ exchange: isText, from: isText, ...ASKED }),
  transfer: shaped({ to: isText }),
  compact: shaped({ index: orNothing(isCount) }),
  reconfigure: shaped({ members: isMembers, catchUp: orNothing(isFlag) }),
  reply: shaped({ exchange: isText, from: isText, status: isCount, body: isReply }),
  failure: shaped({
    exchange: isText,
    from: isText,
    failure: oneOf('connection-refused', 'connection-reset', 'timed-out', 'bad-answer'),
  }),
  fault: shaped({
    fault: oneOf('pause', 'resume', 'cut', 'heal', 'stop', 'start'),
    peer: orNull(isText),
  }),
};
const isInput = byWord<object>('kind', INPUTS) as Check<Observed>;

const isAddressed: Check<Pick<Sent, 'exchange' | 'to' | 'arrives'>> = shaped({
  exchange: isText,
  to: isText,
  arrives: orNothing(isNumber),
});
const isSent: Check<Sent> = (value): value is Sent => isAddressed(value) && isRequest(value);
const isAnswered: Check<Answered> = shaped({
  exchange: isText,
  status: isCount,
  body: isReply,
  arrives: orNothing(isNumber),
});

/** A step whose facts have not been checked yet. */
const isObservation: Check<Observation> = shaped({
  seq: isCount,
  boot: isText,
  node: isText,
  at: isNumber,
  input: isInput,
  sends: listOf(isSent),
  answers: listOf(isAnswered),
  facts: Array.isArray as Check<Observation['facts']>,
  state: isState,
});
