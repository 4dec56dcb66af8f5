import type { TrackedClientRequest } from '../../../../core/history/tracked-client-requests.js';
import {
  createEmptyNode,
  type Entry,
  type NodeId,
  type RaftNode,
} from '../../../../core/raft/node.js';
import { Log } from '../../../../core/raft/log.js';
import { asUnreachableServer } from '../../../../external/observed/unreachable-servers.js';
import { createRaftServer, type RaftServer } from '../../../../core/server/raft-server.js';
import type {
  AppendExchange,
  ClientExchange,
  VoteExchange,
} from '../../../../core/simulation/exchange.js';

/** Nodes and messages for the legend, as they occur in real runs. */

/** The Raft term of all sample servers and messages. Some sample log entries are from earlier terms. */
const TERM = 3;

const entries: readonly Entry[] = [
  { term: 1, command: 'SET x = 1' },
  { term: 1, command: 'SET y = 2' },
  { term: 2, command: 'SET x = 3' },
  { term: 2, command: 'SET z = 8' },
  { term: 3, command: 'SET x = 5' },
];

function sampleServer(id: NodeId, changes: Partial<RaftNode>): RaftServer {
  const node = { ...createEmptyNode(id, []), currentTerm: TERM, ...changes };
  return { ...createRaftServer(id, []), status: 'up', node };
}

/** A timer with this much time left at time 0, in ms. */
const timerWith = (deadline: number, duration: number) => ({ deadline, duration });

const followerWithTimer = (ms: number): RaftServer =>
  sampleServer('S2', { electionTimer: timerWith(ms, 240) });

function leaderWithTimer(ms: number): RaftServer {
  const heartbeatTimer = timerWith(ms, 100);
  return sampleServer('S2', {
    leadership: { nextIndex: {}, matchIndex: {}, heartbeatTimer, sent: {}, beyond: null },
  });
}

/** S2 in each role, with its timer at time 0. */
export const SAMPLE_SERVERS_BY_ROLE = {
  follower: followerWithTimer(175),
  candidate: sampleServer('S2', {
    electionTimer: timerWith(204, 240),
    candidacy: { term: 1, granted: ['S2'], refused: [], retryTimer: timerWith(100, 100) },
  }),
  leader: leaderWithTimer(60),
  frozen: { ...followerWithTimer(175), status: 'paused' },
  unreachable: asUnreachableServer(followerWithTimer(175)),
  down: {
    ...createRaftServer('S2', []),
    node: { ...createEmptyNode('S2', []), currentTerm: TERM },
  },
} as const;

/** Both timers with much, some and little time left. */
export const SAMPLE_TIMER_SERVERS = {
  election: [followerWithTimer(204), followerWithTimer(84), followerWithTimer(19)],
  heartbeat: [leaderWithTimer(90), leaderWithTimer(50), leaderWithTimer(10)],
} as const;

/**
 * A leader, a follower without the newest entry, and a node that is down. The committed entries were committed in
 * term 2.
 */
export const SAMPLE_LOG_SERVERS: readonly RaftServer[] = [
  sampleServer('S1', {
    votedFor: 'S1',
    log: Log.of(entries),
    commitIndex: 4,
    lastApplied: 3,
    leadership: {
      nextIndex: { S2: 5, S3: 3 },
      matchIndex: { S2: 4, S3: 2 },
      heartbeatTimer: timerWith(60, 100),
      sent: {},
      beyond: null,
    },
  }),
  sampleServer('S2', {
    votedFor: 'S1',
    log: Log.of(entries.slice(0, 4)),
    commitIndex: 2,
    lastApplied: 2,
  }),
  {
    ...createRaftServer('S3', []),
    node: { ...createEmptyNode('S3', []), currentTerm: 2, log: Log.of(entries.slice(0, 2)) },
  },
];

const waitingClient: TrackedClientRequest = {
  number: 0,
  call: 0,
  node: 'S2',
  command: 'SET x = 5',
  askedAt: 0,
  tries: 1,
  end: null,
};

export const SAMPLE_CLIENTS = {
  waits: waitingClient,
  done: { ...waitingClient, end: { at: 0, event: 0, answer: 'done' } },
  stale: {
    ...waitingClient,
    command: 'GET x',
    end: { at: 0, event: 0, answer: 'done', result: '3', isStale: true },
  },
  refused: { ...waitingClient, end: { at: 0, event: 0, answer: { error: 'no-leader' } } },
  gone: { ...waitingClient, end: { at: 0, event: 0, answer: { failure: 'timed-out' } } },
} as const;

const baseExchange = {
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
const replyTimes = { sentAt: 20, arrivesAt: 40 } as const;

function repliedWith<Body>(body: Body) {
  return { phase: 'reply', reply: { ...replyTimes, status: 200, body, failure: null } } as const;
}

const vote: VoteExchange = {
  ...baseExchange,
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
  return { ...baseExchange, path: '/append_entries', request };
}

const command: ClientExchange = {
  ...baseExchange,
  path: '/request',
  request: { command: 'SET x = 5' },
};

const newestEntry = entries.slice(-1);

/** Each kind of message, with its possible results. */
export const SAMPLE_MESSAGES = {
  vote,
  granted: { ...vote, ...repliedWith({ term: TERM, voteGranted: true }) },
  denied: { ...vote, ...repliedWith({ term: TERM, voteGranted: false }) },
  lost: { ...vote, lost: 'chance' },
  heartbeat: append(),
  heard: { ...append(), ...repliedWith({ term: TERM, success: true, matchIndex: 4 }) },
  entry: append(...newestEntry),
  entries: append(...entries.slice(-2)),
  stored: {
    ...append(...newestEntry),
    ...repliedWith({ term: TERM, success: true, matchIndex: 5 }),
  },
  mismatch: {
    ...append(...newestEntry),
    ...repliedWith({ term: TERM, success: false, matchIndex: 0 }),
  },
  forwarded: command,
} as const;

export const SAMPLE_SNAPSHOT = {
  lastIncludedIndex: 2,
  lastIncludedTerm: 1,
  lastConfig: null,
  data: { machine: { x: '1', y: '2' }, sessions: {} },
};

export const SAMPLE_CAPABILITY_MESSAGES = {
  preVote: { ...vote, path: '/pre_vote' },
  timeoutNow: { ...baseExchange, path: '/timeout_now', request: { term: TERM, leaderId: 'S1' } },
  install: {
    ...baseExchange,
    path: '/install_snapshot',
    request: { term: TERM, leaderId: 'S1', ...SAMPLE_SNAPSHOT },
  },
  numbered: { ...command, request: { ...command.request, client: 'A', sequence: 2 } },
} as const;

/**
 * The sample server that the legend draws for both a learner and a server outside the cluster. It has no election
 * timer, because these servers do not start elections.
 */
export const SAMPLE_NON_VOTER = sampleServer('S4', {});
