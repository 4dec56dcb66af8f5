import { createFirstMoment, nextMoment } from '../src/core/history/moment.js';
import { RUN_FILE_LIMITS } from '../src/core/history/run-file-limits.js';
import type { Entry } from '../src/core/raft/log.js';
import { FIGURE_2_RULES } from '../src/core/raft/rules.js';
import {
  createRaftServer,
  startRaftServer,
  type RaftServer,
} from '../src/core/server/raft-server.js';
import { stepServer } from '../src/core/server/step-server.js';
import { nextEventAt, type Origin } from '../src/core/simulation/world.js';
import { encodeNodeState } from '../src/node/http/event-encoding.js';
import { cpuTimeOf, medianOfRounds, type Measurement } from './measurements.js';

/**
 * Measures how CPU time grows with the number of keys and clients. Each result is relative to the same work with a
 * single key and a single client.
 */

const FULL_SIZE = { keyCounts: [10_000, 100_000], commands: RUN_FILE_LIMITS.actions as number };
const ROUNDS = 3;
const MAX_WRITES = 20_000;
const MAX_KEYS_WITH_TARGET = 10_000;
const TIME = { now: 0, electionTimeout: 200, heartbeatInterval: 100 };

/** The content of the nth write. */
type Writes = (n: number) => Omit<Entry, 'term'>;

const writesTo =
  (keys: number, hasSessions: boolean): Writes =>
  (n) => ({
    command: `SET k${n % keys} = ${n}`,
    ...(hasSessions && { session: { client: `C${n % keys}`, sequence: n } }),
  });

/** Gives a follower entries after its last one, and commits its whole log. */
function appendAndCommit(server: RaftServer, entries: readonly Entry[]): RaftServer {
  const prevLogIndex = server.node.log.length;
  const leaderCommit = prevLogIndex + entries.length;
  const body = { term: 1, leaderId: 'S2', prevLogIndex, prevLogTerm: 1, entries, leaderCommit };
  const input = { kind: 'request', from: 'S2', path: '/append_entries', body } as const;
  const next = stepServer(server, input, TIME, FIGURE_2_RULES).server;
  if (next.node.lastApplied !== leaderCommit) throw new Error('the entries were not applied');
  return next;
}

/** Returns a function that parses a log with one JSON line for each entry, starts a server from it, and applies it. */
function prepareRestart(count: number, writes: Writes): () => RaftServer {
  const lines = Array.from({ length: count }, (_, n) => JSON.stringify({ term: 1, ...writes(n) }));
  return () => {
    const log = lines.map((line) => JSON.parse(line) as Entry);
    const stopped = createRaftServer('S1', ['S2', 'S3'], { currentTerm: 1, votedFor: null, log });
    return appendAndCommit(startRaftServer(stopped, TIME, FIGURE_2_RULES), []);
  };
}

/**
 * Returns a function that applies one write per step. After each, it encodes the node's state, as a real process does
 * for its events.
 */
function prepareWrites(count: number, writes: Writes): () => void {
  const restarted = prepareRestart(count, writes)();
  return () => {
    let server = restarted;
    for (let n = count; n < count + Math.min(count, MAX_WRITES); n++) {
      server = appendAndCommit(server, [{ term: 1, ...writes(n) }]);
      encodeNodeState(server, n + 1, { paused: false, cut: [] });
    }
  };
}

/**
 * Returns a function that simulates `count` scripted writes. If they use sessions, the cluster also takes snapshots,
 * and the safety check compares the servers' states.
 */
function prepareScenario(count: number, writes: Writes): () => void {
  const agenda = Array.from({ length: count }, (_, n) => {
    const { command, session } = writes(n);
    const request = { do: 'request', to: 'leader', command, ...session } as const;
    return { at: 1000 + 20 * n, command: request };
  });
  const hasSessions = writes(0).session !== undefined;
  const origin: Origin = {
    seed: 1,
    agenda,
    capabilities: hasSessions ? ['snapshots', 'sessions'] : [],
  };
  return () => {
    let moment = createFirstMoment(origin);
    while (nextEventAt(moment.world) < 2000 + 20 * count) moment = nextMoment(moment);
    if (moment.world.servers.some(({ node }) => node.lastApplied < count))
      throw new Error('the writes were not applied');
  };
}

export function measureKeys({ keyCounts, commands } = FULL_SIZE): readonly Measurement[] {
  const cases = [
    ...keyCounts.map((count) => ['restart', prepareRestart, count] as const),
    ...keyCounts.map((count) => ['write', prepareWrites, count] as const),
    ['scenario', prepareScenario, commands] as const,
  ];
  return cases.flatMap(([name, prepare, count]) =>
    [false, true].map((hasSessions) => {
      const one = prepare(count, writesTo(1, hasSessions));
      const many = prepare(count, writesTo(count, hasSessions));
      return {
        name: `keys.${name}.${count}.${hasSessions ? 'keys_and_clients' : 'keys'}_ratio`,
        value: medianOfRounds(ROUNDS, () => cpuTimeOf(many) / cpuTimeOf(one)),
        unit: '×',
        ...(name !== 'restart' && count <= MAX_KEYS_WITH_TARGET && { atMost: 3 }),
      };
    }),
  );
}
