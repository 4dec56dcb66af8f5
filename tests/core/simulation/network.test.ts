import { describe, expect, it } from 'vitest';
import {
  advanceWorldOneEvent,
  advanceWorldToTime,
} from '../../../src/core/simulation/advance-world.js';
import { EXCHANGE_TIMEOUT_MS } from '../../../src/core/simulation/exchange.js';
import { findLeader, findServer, type World } from '../../../src/core/simulation/world.js';
import { TestRun } from '../../support/test-run.js';

/** Every world of a run up to a time. */
function worlds(run: TestRun, until: number): readonly World[] {
  const all: World[] = [];
  while (run.world.time < until) {
    run.next();
    all.push(run.world);
  }
  return all;
}

const seeds = Array.from({ length: 30 }, (_, seed) => seed);

const clusterWithLeader = () => new TestRun({ seed: 1 }).untilLeader().pass(150);

describe('a message', () => {
  it('has latencies that cover exactly the configured range', () => {
    const latency = [5, 20] as const;
    const latencies = new Set<number>();
    for (const { exchanges } of worlds(new TestRun({ seed: 4, settings: { latency } }), 10_000)) {
      for (const { sentAt, arrivesAt, reply } of exchanges) {
        latencies.add(arrivesAt - sentAt);
        if (reply !== null) latencies.add(reply.arrivesAt - reply.sentAt);
      }
    }
    expect([...latencies].toSorted((a, b) => a - b)).toEqual(
      Array.from({ length: 16 }, (_, i) => i + 5),
    );
  });

  it('has a latency that depends on the seed', () => {
    const times = seeds.map((seed) => {
      const run = new TestRun({ seed });
      run.do({ do: 'time-out', node: 'S1' });
      return run.world.exchanges[0]?.arrivesAt;
    });
    expect(new Set(times).size).toBeGreaterThan(5);
  });

  it('is removed from the open exchanges when its reply arrives', () => {
    const run = new TestRun({ seed: 4 });
    for (const { exchanges, time } of worlds(run, 5000)) {
      for (const { sentAt } of exchanges) expect(time - sentAt).toBeLessThanOrEqual(50);
    }
  });

  it('is never left in the open exchanges after it is due', () => {
    for (const { exchanges, time } of worlds(
      new TestRun({ seed: 4, settings: { loss: 0.2 } }),
      5000,
    )) {
      for (const { phase, arrivesAt, reply, sentAt } of exchanges) {
        const arrival = phase === 'reply' ? (reply?.arrivesAt ?? 0) : arrivesAt;
        const due = phase === 'silent' ? sentAt + EXCHANGE_TIMEOUT_MS : arrival;
        expect(due).toBeGreaterThanOrEqual(time);
      }
    }
  });

  it.each([0, 0.1, 0.5])('is lost at the configured rate of %d', { tags: 'slow' }, (loss) => {
    const run = new TestRun({ seed: 11, settings: { loss } });
    let sent = 0;
    for (const { event } of worlds(run, 60_000)) {
      // The last event of a silent exchange is its caller's timeout, not a message.
      if (event.kind === 'message' && event.exchange.phase !== 'silent') sent++;
    }
    const lossRate = run.factsOfKind('message-lost').length / sent;
    expect(Math.abs(lossRate - loss)).toBeLessThan(0.05);
    expect(run.factsOfKind('message-lost').every((fact) => fact.loss === 'chance')).toBe(true);
  });

  it('is reported as cut or dropped, according to the cause of its loss', () => {
    const cut = clusterWithLeader();
    const [one = ''] = cut.others;
    cut.do({ do: 'cut', from: cut.leader, to: one });
    cut.pass(250);
    expect([...new Set(cut.factsOfKind('message-lost').map(({ loss }) => loss))]).toEqual(['cut']);

    const dropped = clusterWithLeader().until(({ world }) => world.exchanges.length > 0);
    dropped.do({ do: 'drop', exchange: dropped.world.exchanges[0]!.id });
    dropped.pass(60);
    expect(dropped.factsOfKind('message-lost')).toMatchObject([{ loss: 'dropped' }]);
  });
});

describe('a caller', () => {
  it('gets connection-refused from a crashed node after a round trip', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [crashed = ''] = run.others;
    run.do({ do: 'kill', node: crashed });
    run.pass(300);
    const [refused] = run.factsOfKind('call-refused');
    const call = {
      exchange: refused?.exchange,
      from: leader,
      to: crashed,
      path: '/append_entries',
    };
    expect(refused).toMatchObject({ ...call, leg: 'request' });
    const [failed] = run.factsOfKind('call-failed');
    expect(failed).toMatchObject({ ...call, failure: 'connection-refused', leg: 'reply' });
    expect(failed?.at).toBeGreaterThan(refused?.at ?? Infinity);
  });

  it('keeps retrying a crashed node (§5.5)', () => {
    const run = clusterWithLeader();
    const [crashed = ''] = run.others;
    run.do({ do: 'kill', node: crashed });
    run.pass(1000);
    expect(run.factsOfKind('call-refused').length).toBeGreaterThanOrEqual(8);
  });

  it.each(['request', 'reply'] as const)(
    `times out when the %s is lost, after ${EXCHANGE_TIMEOUT_MS} ms`,
    (leg) => {
      const run = clusterWithLeader().until(({ world }) =>
        world.exchanges.some(({ phase }) => phase === leg),
      );
      const { id, sentAt, from, to } = run.world.exchanges.find(({ phase }) => phase === leg)!;
      run.do({ do: 'drop', exchange: id });
      run.pass(EXCHANGE_TIMEOUT_MS + 100);
      expect(run.factsOfKind('message-lost')).toMatchObject([{ exchange: id, leg }]);
      expect(run.factsOfKind('call-failed')).toMatchObject([
        { exchange: id, from, to, failure: 'timed-out', at: sentAt + EXCHANGE_TIMEOUT_MS },
      ]);
    },
  );

  it('gets no reply after its timeout, although its delayed request still arrives', () => {
    const run = clusterWithLeader().until(({ world }) => world.exchanges.length === 2);
    const { id, to } = run.world.exchanges[0]!;
    run.do({ do: 'delay', exchange: id, by: 1500 });
    run.pass(EXCHANGE_TIMEOUT_MS + 100);
    expect(run.factsOfKind('call-failed')).toMatchObject([{ exchange: id, failure: 'timed-out' }]);
    expect(run.world.exchanges.find((exchange) => exchange.id === id)).toMatchObject({
      abandoned: true,
    });
    run.until(({ world: { event } }) => event.kind === 'message' && event.exchange.id === id);
    expect(run.world.event.facts[0]).toMatchObject({ kind: 'append-accepted', node: to });
    expect(run.world.exchanges.find((exchange) => exchange.id === id)).toBeUndefined();
  });

  it('that crashes gets no replies, although its requests arrive', () => {
    const run = new TestRun({ seed: 1 }).until(({ world }) => world.exchanges.length > 0);
    const [{ from, to }] = run.world.exchanges as [World['exchanges'][number]];
    run.do({ do: 'kill', node: from });
    run.pass(60);
    expect(run.factsOfKind('vote-granted')).toMatchObject([
      { candidate: from },
      { candidate: from },
    ]);
    expect(run.node(to).votedFor).toBe(from);
    expect(run.factsOfKind('vote-counted').filter(({ node }) => node === from)).toEqual([]);
  });

  it('that crashes and restarts gets no replies to its earlier requests', () => {
    const run = new TestRun({ seed: 1 }).until(({ world }) => world.exchanges.length > 0);
    const [{ from }] = run.world.exchanges as [World['exchanges'][number]];
    run.do({ do: 'kill', node: from });
    run.do({ do: 'restart', node: from });
    run.pass(60);
    expect(run.factsOfKind('vote-counted')).toEqual([]);
    expect(run.factsOfKind('reply-ignored')).toEqual([]);
    expect(run.factsOfKind('became-leader')).toEqual([]);
  });
});

describe('an error in a node', () => {
  const { world, leader } = clusterWithLeader();
  const servers = world.servers.map((server) => {
    const { node } = server;
    if (node.leadership === null) return server;
    // No correct leader assumes entries past the end of its own log.
    const nextIndex = Object.fromEntries(node.peers.map((peer) => [peer, 99]));
    return { ...server, node: { ...node, leadership: { ...node.leadership, nextIndex } } };
  });
  const message = 'no position 98 in a sequence of 0';
  const hasPanicked = (current: World) => findServer(current, leader)?.panic === message;

  it('crashes its process and is reported as a panic', () => {
    let current: World = { ...world, servers };
    for (let events = 0; events < 100 && !hasPanicked(current); events++)
      current = advanceWorldOneEvent(current);
    expect(current.event.facts).toMatchObject([
      { kind: 'panicked', node: leader, message, cause: { during: 'send', nextIndex: 99 } },
    ]);
    expect(findServer(current, leader)).toMatchObject({
      status: 'down',
      node: { currentTerm: 1, votedFor: leader, electionTimer: null },
    });
  });

  it('leads the other nodes to elect a new leader', () => {
    const later = advanceWorldToTime({ ...world, servers }, world.time + 2000);
    expect(hasPanicked(later)).toBe(true);
    expect(findLeader(later)?.id).toMatch(/^S[123]$/);
    expect(findLeader(later)?.id).not.toBe(leader);
  });
});
