import type { Client } from '../../../core/history/clients.js';
import { emptyNode, type Entry, type NodeId, type RaftNode } from '../../../core/raft/node.js';
import { Log } from '../../../core/raft/log.js';
import { outOfReach } from '../../../external/observed/processes.js';
import { newServer, type Server } from '../../../core/server/server.js';
import type {
  AppendExchange,
  ClientExchange,
  VoteExchange,
} from '../../../core/simulation/exchange.js';

/** Nodes and messages for the legend, as they occur in real runs. */

/** The term of everything here, except for some entries. */
const TERM = 3;

const entries: readonly Entry[] = [
  { term: 1, command: 'SET x = 1' },
  { term: 1, command: 'SET y = 2' },
  { term: 2, command: 'SET x = 3' },
  { term: 2, command: 'SET z = 8' },
  { term: 3, command: 'SET x = 5' },
];

function server(id: NodeId, changes: Partial<RaftNode>): Server {
  const node = { ...emptyNode(id, []), currentTerm: TERM, ...changes };
  return { ...newServer(id, []), status: 'up', node };
}

/** A timer with this much time left at time 0, in ms. */
function left(ms: number, duration: number) {
  return { deadline: ms, duration };
}

function elects(ms: number): Server {
  return server('S2', { electionTimer: left(ms, 240) });
}

function leads(ms: number): Server {
  const heartbeatTimer = left(ms, 100);
  return server('S2', {
    leadership: { nextIndex: {}, matchIndex: {}, heartbeatTimer, sent: {}, beyond: null },
  });
}

/** S2 in each role, with its timer at time 0. */
export const roles = {
  follower: elects(175),
  candidate: server('S2', {
    electionTimer: left(204, 240),
    candidacy: { term: 1, granted: ['S2'], refused: [], retryTimer: left(100, 100) },
  }),
  leader: leads(60),
  frozen: { ...elects(175), status: 'paused' },
  unreachable: outOfReach(elects(175)),
  down: { ...newServer('S2', []), node: { ...emptyNode('S2', []), currentTerm: TERM } },
} as const;

/** Both timers with much, some and little time left. */
export const timers = {
  election: [elects(204), elects(84), elects(19)],
  heartbeat: [leads(90), leads(50), leads(10)],
} as const;

/**
 * A leader, a follower without the newest entry, and a node that is down. The committed entries were committed in
 * term 2.
 */
export const logs: readonly Server[] = [
  server('S1', {
    log: Log.of(entries),
    commitIndex: 4,
    lastApplied: 3,
    leadership: {
      nextIndex: { S2: 5, S3: 3 },
      matchIndex: { S2: 4, S3: 2 },
      heartbeatTimer: left(60, 100),
      sent: {},
      beyond: null,
    },
  }),
  server('S2', { log: Log.of(entries.slice(0, 4)), commitIndex: 2, lastApplied: 2 }),
  {
    ...newServer('S3', []),
    node: { ...emptyNode('S3', []), currentTerm: 2, log: Log.of(entries.slice(0, 2)) },
  },
];

const asks: Client = {
  number: 0,
  call: 0,
  node: 'S2',
  command: 'SET x = 5',
  askedAt: 0,
  tries: 1,
  end: null,
};

export const clients = {
  waits: asks,
  done: { ...asks, end: { at: 0, answer: 'done' } },
  refused: { ...asks, end: { at: 0, answer: { error: 'no-leader' } } },
  gone: { ...asks, end: { at: 0, answer: { failure: 'timed-out' } } },
} as const;

const wire = {
  id: 0,
  from: 'S1',
  to: 'S2',
  sentAt: 0,
  arrivesAt: 20,
  reply: null,
  phase: 'request',
  lost: null,
  abandoned: false,
  held: false,
  onBehalfOf: null,
} as const;
const back = { sentAt: 20, arrivesAt: 40 } as const;

function answered<Body>(body: Body) {
  return { phase: 'reply', reply: { ...back, status: 200, body, failure: null } } as const;
}

const vote: VoteExchange = {
  ...wire,
  path: '/request_vote',
  request: { term: TERM, candidateId: 'S1', lastLogIndex: 4, lastLogTerm: 2 },
};

function append(...carried: readonly Entry[]): AppendExchange {
  const request = {
    term: TERM,
    leaderId: 'S1',
    prevLogIndex: 4,
    prevLogTerm: 2,
    entries: carried,
    leaderCommit: 4,
  };
  return { ...wire, path: '/append_entries', request };
}

const command: ClientExchange = {
  ...wire,
  path: '/request',
  request: { command: 'SET x = 5' },
};

const newest = entries.slice(-1);

/** Each kind of message, with its possible results. */
export const messages = {
  vote,
  granted: { ...vote, ...answered({ term: TERM, voteGranted: true }) },
  denied: { ...vote, ...answered({ term: TERM, voteGranted: false }) },
  lost: { ...vote, lost: 'chance' },
  failed: {
    ...vote,
    phase: 'reply',
    reply: { ...back, status: null, body: null, failure: 'connection-refused' },
  },
  heartbeat: append(),
  heard: { ...append(), ...answered({ term: TERM, success: true, matchIndex: 4 }) },
  entry: append(...newest),
  entries: append(...entries.slice(-2)),
  stored: { ...append(...newest), ...answered({ term: TERM, success: true, matchIndex: 5 }) },
  mismatch: { ...append(...newest), ...answered({ term: TERM, success: false, matchIndex: 0 }) },
  forwarded: command,
} as const;

export const snapshot = {
  lastIncludedIndex: 2,
  lastIncludedTerm: 1,
  lastConfig: null,
  data: { machine: { x: '1', y: '2' }, sessions: {} },
};

export const calls = {
  preVote: { ...vote, path: '/pre_vote' },
  timeoutNow: { ...wire, path: '/timeout_now', request: { term: TERM, leaderId: 'S1' } },
  install: {
    ...wire,
    path: '/install_snapshot',
    request: { term: TERM, leaderId: 'S1', ...snapshot },
  },
  numbered: { ...command, request: { ...command.request, client: 'A', sequence: 2 } },
} as const;

/** A learner or an outsider, which has no timer. */
export const nonVoter = server('S4', {});
