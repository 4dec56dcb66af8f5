import { describe, expect, it } from 'vitest';
import type { RaftNode } from '../../../src/core/raft/node.js';
import { FIGURE_2_RULES, MEMORY_ONLY_RULES } from '../../../src/core/raft/rules.js';
import { stepServer } from '../../../src/core/server/step-server.js';
import {
  crashServer,
  dropNewestEntries,
  findDiskLosses,
  isFieldKnown,
  isServerRunning,
  mayBeUp,
  removeWaitingClient,
  wipeServer,
  withServerStatus,
  wasNeverReached,
  createRaftServer,
  roleOrStatusOf,
  startRaftServer,
  type RaftServer,
  type ServerInput,
} from '../../../src/core/server/raft-server.js';
import {
  appendEntries,
  appendReply,
  AT,
  candidateWith,
  entriesFrom,
  FRESH_TIMER,
  leaderWith,
  logOf,
  nodeWith,
  requestVote,
} from '../../support/nodes.js';
import { ledByS1 } from '../../support/led-cluster.js';
import { toPlainState } from '../../../src/core/server/state-machine-state.js';
import { PersistentMap } from '../../../src/core/util/persistent-map.js';

function serverWith(node: RaftNode, changes: Partial<RaftServer> = {}): RaftServer {
  return { ...createRaftServer(node.id, node.peers), status: 'up', node, ...changes };
}

function clientCommand(call: number, command: string, forwarded = false): ServerInput {
  return { kind: 'command', call, command, forwarded };
}

const runStep = (server: RaftServer, input: ServerInput) =>
  stepServer(server, input, AT, FIGURE_2_RULES);

describe('a client’s command (§8)', () => {
  it('waits at the leader for its entry to be applied', () => {
    const { server, answers, forward, sends } = runStep(
      serverWith(leaderWith({ currentTerm: 2, log: logOf(1) })),
      clientCommand(7, 'SET x = 1'),
    );
    expect(server.waiting).toEqual([{ call: 7, index: 2, term: 2 }]);
    expect(answers).toEqual([]);
    expect(forward).toBeNull();
    expect(sends).toHaveLength(2);
  });

  it('is answered with index, term and result once a majority holds its entry', () => {
    const leader = serverWith(leaderWith());
    const first = runStep(leader, clientCommand(1, 'SET x = 5')).server;
    const second = runStep(first, clientCommand(2, 'GET x')).server;
    const entries = second.node.log.slice(1, 2);
    const confirmed = runStep(second, appendReply('S2', { term: 1, success: true }, { entries }));
    expect(confirmed.answers).toEqual([
      { call: 1, status: 200, body: { index: 1, term: 1, result: '5' } },
      { call: 2, status: 200, body: { index: 2, term: 1, result: '5' } },
    ]);
    expect(confirmed.server.waiting).toEqual([]);
    expect(confirmed.server.machine).toEqual({ x: '5' });
  });

  it('keeps waiting while only an earlier entry is applied', () => {
    const first = runStep(serverWith(leaderWith()), clientCommand(1, 'SET x = 5')).server;
    const second = runStep(first, clientCommand(2, 'GET x')).server;
    const entries = second.node.log.slice(1, 1);
    const { server, answers } = runStep(
      second,
      appendReply('S2', { term: 1, success: true }, { entries }),
    );
    expect(answers.map(({ call }) => call)).toEqual([1]);
    expect(server.waiting).toEqual([{ call: 2, index: 2, term: 1 }]);
  });

  it('is answered at once in a cluster of one', () => {
    const { answers } = runStep(
      serverWith(leaderWith({ peers: [] })),
      clientCommand(3, 'SET x = 1'),
    );
    expect(answers).toEqual([{ call: 3, status: 200, body: { index: 1, term: 1, result: '1' } }]);
  });

  it('is forwarded by a follower to its leader', () => {
    const follower = serverWith(nodeWith({ currentTerm: 1, leaderId: 'S2' }));
    const { server, answers, forward } = runStep(follower, clientCommand(4, 'GET x'));
    expect(forward).toEqual({ call: 4, to: 'S2', command: 'GET x' });
    expect(answers).toEqual([]);
    expect(server).toEqual(follower);
  });

  it.each([
    ['follower', nodeWith()],
    ['candidate', candidateWith()],
  ])('gets no-leader from a %s that knows no leader', (_, node) => {
    const { answers, forward } = runStep(serverWith(node), clientCommand(5, 'GET x'));
    expect(answers).toEqual([{ call: 5, status: 503, body: { error: 'no-leader' } }]);
    expect(forward).toBeNull();
  });

  it('gets not-leader with the leader’s name instead of being forwarded twice', () => {
    const follower = serverWith(nodeWith({ leaderId: 'S2' }));
    const { answers, forward } = runStep(follower, clientCommand(6, 'GET x', true));
    expect(answers).toEqual([
      { call: 6, status: 503, body: { error: 'not-leader', leader: 'S2' } },
    ]);
    expect(forward).toBeNull();
  });

  it('gets overwritten when an entry from another term is applied at its index (§5.3)', () => {
    const waiting = [{ call: 8, index: 2, term: 1 }];
    const deposed = serverWith(nodeWith({ currentTerm: 2, log: logOf(1, 1) }), { waiting });
    const { server, answers } = runStep(
      deposed,
      appendEntries({
        term: 2,
        prevLogIndex: 1,
        prevLogTerm: 1,
        entries: entriesFrom(2, 2),
        leaderCommit: 2,
      }),
    );
    expect(answers).toEqual([{ call: 8, status: 503, body: { error: 'overwritten' } }]);
    expect(server.waiting).toEqual([]);
  });

  it('is answered by a deposed leader too, if its entry has survived', () => {
    const waiting = [{ call: 8, index: 2, term: 1 }];
    const deposed = serverWith(nodeWith({ currentTerm: 2, log: logOf(1, 1) }), { waiting });
    const heartbeat = { term: 2, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 };
    const { answers } = runStep(deposed, appendEntries(heartbeat));
    expect(answers).toMatchObject([{ call: 8, status: 200, body: { index: 2, term: 1 } }]);
  });
});

describe('the state machine of a server (All servers 1, §5.3)', () => {
  it('applies every committed entry once, in the order of the log', () => {
    const entries = ['SET x = 1', 'SET x = 2', 'SET y = 3'].map((command) => ({
      term: 1,
      command,
    }));
    const one = runStep(serverWith(nodeWith()), appendEntries({ entries, leaderCommit: 2 }));
    expect(one.server.machine).toEqual({ x: '2' });
    const known = { ...one.server, machine: PersistentMap.of({ x: 'kept', y: '0' }) };
    const two = runStep(known, appendEntries({ entries, leaderCommit: 3 }));
    expect(two.server.machine).toEqual({ x: 'kept', y: '3' });
  });

  it('stays as it is while nothing is committed', () => {
    const before = serverWith(nodeWith());
    const { server } = runStep(before, appendEntries({ entries: entriesFrom(1, 1) }));
    expect(server.machine).toBe(before.machine);
  });
});

describe('a server’s status', () => {
  const leader = serverWith(leaderWith({ currentTerm: 3 }));

  it('is its role while it runs, and otherwise down or unreachable', () => {
    expect(roleOrStatusOf(leader)).toBe('leader');
    expect(roleOrStatusOf({ ...leader, status: 'unreachable' })).toBe('unreachable');
    expect(roleOrStatusOf(crashServer(leader, FIGURE_2_RULES))).toBe('down');
  });

  it('counts as never reached only if it is unreachable and in term 0', () => {
    const never = createRaftServer('S1', ['S2']);
    expect(wasNeverReached({ ...never, status: 'unreachable' })).toBe(true);
    expect(wasNeverReached({ ...leader, status: 'unreachable' })).toBe(false);
    expect(wasNeverReached(never)).toBe(false);
  });
});

describe('a process', () => {
  const running = serverWith(
    leaderWith({ currentTerm: 3, log: logOf(1, 3), commitIndex: 2, lastApplied: 2 }),
    { machine: PersistentMap.of({ x: '1' }), waiting: [{ call: 1, index: 3, term: 3 }] },
  );

  it('is down until it is started', () => {
    expect(createRaftServer('S1', ['S2'])).toMatchObject({
      status: 'down',
      panic: null,
      waiting: [],
    });
  });

  it('loses its state machine, waiting clients and volatile state in a crash', () => {
    const { node, ...rest } = crashServer(running, FIGURE_2_RULES);
    expect(rest).toEqual({
      id: 'S1',
      status: 'down',
      machine: {},
      sessions: {},
      waiting: [],
      panic: null,
    });
    expect(node).toMatchObject({ currentTerm: 3, votedFor: 'S1', log: running.node.log });
    expect(node).toMatchObject({ commitIndex: 0, lastApplied: 0, leadership: null });
    expect(node.electionTimer).toBeNull();
  });

  it('keeps the message of a panic until it is restarted', () => {
    const down = crashServer(running, FIGURE_2_RULES, 'no position 3');
    expect(down.panic).toBe('no position 3');
    expect(startRaftServer(down, AT, FIGURE_2_RULES).panic).toBeNull();
  });

  it('starts as a follower with a fresh election timer (§5.2)', () => {
    const { status, node } = startRaftServer(
      crashServer(running, FIGURE_2_RULES),
      AT,
      FIGURE_2_RULES,
    );
    expect(status).toBe('up');
    expect(node).toMatchObject({ currentTerm: 3, leadership: null, electionTimer: FRESH_TIMER });
  });

  it.each([
    ['keeps its vote across a restart (§5.2)', FIGURE_2_RULES, false],
    ['votes a second time in a term with the memory-only rules', MEMORY_ONLY_RULES, true],
  ])('%s', (_, rules, voteGranted) => {
    const voted = stepServer(serverWith(nodeWith()), requestVote(), AT, rules).server;
    const again = startRaftServer(crashServer(voted, rules), AT, rules);
    const { reply } = stepServer(again, requestVote({ candidateId: 'S3' }), AT, rules);
    expect(reply).toEqual({ term: 1, voteGranted });
  });
});

describe('what is known of a process', () => {
  it.each([
    ['up', 'follower', true, true],
    ['paused', 'follower', true, false],
    ['down', 'down', false, false],
    ['unreachable', 'unreachable', false, true],
  ] as const)('if it is %s: shown as %s, running: %s, may be up: %s', (status, ...expected) => {
    const server = serverWith(nodeWith(), { status });
    expect([roleOrStatusOf(server), isServerRunning(server), mayBeUp(server)]).toEqual(expected);
  });

  it('does not take a missing server to be up', () => {
    expect(mayBeUp(undefined)).toBe(false);
  });

  it.each<[Partial<RaftServer>, boolean]>([
    [{}, true],
    [{ status: 'unreachable' }, false],
    [{ unrecorded: ['votedFor'] }, false],
  ])('includes the vote of a new server with %j: %s', (changes, isKnown) => {
    expect(isFieldKnown(serverWith(nodeWith(), changes), 'votedFor')).toBe(isKnown);
  });
});

describe('the losses of a disk', () => {
  const server = serverWith(nodeWith({ currentTerm: 1, votedFor: 'S2', log: logOf(1, 1, 1) }));
  const lossesIn = ({ node }: RaftServer) => findDiskLosses(server.node, node);

  it('are none after a pause', () => {
    expect(lossesIn(withServerStatus(server, 'paused'))).toEqual([]);
  });

  it('count the entries that were not saved', () => {
    expect(lossesIn(dropNewestEntries(server, 2))).toEqual([{ newest: 2 }]);
  });

  it('include every field after a wipe', () => {
    expect(lossesIn(wipeServer(server))).toEqual(['currentTerm', 'votedFor', 'log']);
  });
});

describe('a server that starts', () => {
  it('assumes that a lease is running, unless it has never seen a term', () => {
    const rules = { ...FIGURE_2_RULES, assumesLeaderAfterRestart: () => true };
    const heardAt = (currentTerm: number) =>
      startRaftServer(serverWith(nodeWith({ currentTerm })), AT, rules).node.leaderHeardAt;
    expect([0, 1].map(heardAt)).toEqual([nodeWith().leaderHeardAt, AT.now]);
  });

  it('has no election timer if it is no voter', () => {
    const server = createRaftServer('S1', ['S2'], undefined, { voters: [['S2']], learners: [] });
    expect(startRaftServer(server, AT, FIGURE_2_RULES).node.electionTimer).toBeNull();
  });

  it('takes its values and sessions from a snapshot on disk, unless a bug skips that', () => {
    const data = { machine: { x: '1' }, sessions: { C1: { sequence: 1 } } };
    const snapshot = { lastIncludedIndex: 1, lastIncludedTerm: 1, lastConfig: null, data };
    const server = createRaftServer('S1', [], {
      currentTerm: 1,
      votedFor: null,
      log: [],
      snapshot,
    });
    expect(toPlainState(startRaftServer(server, AT, FIGURE_2_RULES))).toEqual(data);
    const buggy = { ...FIGURE_2_RULES, restoresState: () => false };
    expect(startRaftServer(server, AT, buggy).machine.size).toBe(0);
  });
});

describe('a client that stops waiting', () => {
  it.each([nodeWith(), leaderWith()])('is the only one to be removed (%#)', (node) => {
    const waiting = [1, 2].map((call) => ({ call, index: call, term: 1 }));
    expect(removeWaitingClient(serverWith(node, { waiting }), 1).waiting).toEqual([waiting[1]]);
  });

  it('has its pending read removed', () => {
    const run = ledByS1({ capabilities: ['no-op', 'read-index'] });
    for (const command of ['GET x', 'GET y']) run.do({ do: 'request', to: 'S1', command });
    const { node } = removeWaitingClient(
      run.server('S1'),
      run.factsOfKind('client-asked')[0]!.call,
    );
    expect(node.leadership?.beyond?.reads).toMatchObject([{ command: 'GET y' }]);
  });
});
