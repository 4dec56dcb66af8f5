import { describe, expect, it } from 'vitest';
import { CURRENT_LEADER_ALIAS } from '../../../src/core/simulation/command.js';
import { EXCHANGE_TIMEOUT_MS } from '../../../src/core/simulation/exchange.js';
import { TestRun } from '../../support/test-run.js';

/** A cluster whose followers know their leader. */
const clusterWithLeader = (nodes = 3) => new TestRun({ seed: 1, nodes }).untilLeader().pass(150);

const sendRequest = (run: TestRun, to: string, command = 'SET x = 1') =>
  run.do({ do: 'request', to, command });

const lastReply = (run: TestRun) => run.answers.at(-1);

/** The leader with only one other node, cut off from the rest, which can elect another. */
function leaderInMinority() {
  const run = clusterWithLeader(5);
  const { leader } = run;
  const [companion = '', ...rest] = run.others;
  run.setLinksBetween('cut', [leader, companion], rest);
  return { run, leader, companion, rest };
}

describe('a client’s request (§8)', () => {
  it('to the leader is answered once a majority has it, one round trip later', () => {
    const run = clusterWithLeader();
    const [asked] = sendRequest(run, run.leader, 'set x=5');
    expect(asked).toMatchObject({ kind: 'client-asked', node: run.leader, command: 'SET x = 5' });
    run.pass(100);
    const [answered] = run.factsOfKind('client-answered');
    expect(answered).toMatchObject({
      node: run.leader,
      answer: { index: 1, term: 1, result: '5' },
    });
    const took = (answered?.at ?? 0) - (asked?.at ?? 0);
    const [min, max] = run.world.settings.latency;
    expect(took).toBeGreaterThanOrEqual(2 * min);
    expect(took).toBeLessThanOrEqual(2 * max);
  });

  it('to "leader" goes to the current leader', () => {
    const run = clusterWithLeader();
    expect(sendRequest(run, CURRENT_LEADER_ALIAS)[0]).toMatchObject({
      kind: 'client-asked',
      node: run.leader,
    });
  });

  it('reads what was written before it', () => {
    const run = clusterWithLeader();
    for (const command of ['SET x = 1', 'SET x = 2', 'GET x', 'DEL x', 'GET x']) {
      sendRequest(run, CURRENT_LEADER_ALIAS, command);
      run.pass(100);
    }
    expect(run.answers).toMatchObject(
      ['1', '2', '2', '2', null].map((result, i) => ({ index: i + 1, result })),
    );
  });

  it('is eventually applied by every server, in the same order', () => {
    const run = clusterWithLeader(5);
    for (const value of [1, 2, 3]) sendRequest(run, CURRENT_LEADER_ALIAS, `SET x = ${value}`);
    run.pass(500);
    for (const { machine, node } of run.world.servers) {
      expect(machine).toEqual({ x: '3' });
      expect(node.lastApplied).toBe(3);
    }
  });

  it('to a follower is forwarded to the leader, and the reply is relayed', () => {
    const run = clusterWithLeader();
    const [follower = ''] = run.others;
    expect(sendRequest(run, follower).slice(-1)).toMatchObject([
      { kind: 'client-forwarded', node: follower, leader: run.leader, command: 'SET x = 1' },
    ]);
    run.pass(200);
    expect(run.factsOfKind('client-answered')).toMatchObject([
      { node: follower, answer: { index: 1, term: 1, result: '1' } },
    ]);
  });

  it('is answered at once in a cluster of one', () => {
    const run = new TestRun({ seed: 1, nodes: 1 }).untilLeader();
    sendRequest(run, 'S1');
    expect(run.factsOfKind('client-answered')).toMatchObject([
      { at: run.world.time, answer: { index: 1, term: 1, result: '1' } },
    ]);
  });

  it('leaves no open exchange or waiting client after the reply', () => {
    const run = clusterWithLeader();
    sendRequest(run, CURRENT_LEADER_ALIAS);
    run.pass(100);
    expect(run.world.exchanges.filter(({ path }) => path === '/request')).toEqual([]);
    expect(run.server(run.leader).waiting).toEqual([]);
  });
});

describe('a failing client request', () => {
  it('gets connection-refused from a crashed server', () => {
    const run = clusterWithLeader();
    const [node = ''] = run.others;
    run.do({ do: 'kill', node });
    sendRequest(run, node);
    expect(run.answers).toEqual([{ failure: 'connection-refused' }]);
    expect(run.world.exchanges.every(({ from }) => from !== 'client')).toBe(true);
  });

  it('gets no-leader when the node knows no leader', () => {
    const run = new TestRun({ seed: 1 });
    sendRequest(run, 'S2');
    expect(run.answers).toEqual([{ error: 'no-leader' }]);
  });

  it('gets not-leader when it is forwarded to a node that has stepped down', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [follower = '', other = ''] = run.others;
    // The follower still trusts the old leader, which steps down before the command arrives.
    run.do({ do: 'cut', from: other, to: follower });
    run.do({ do: 'time-out', node: other });
    sendRequest(run, follower);
    const forwarded = run.world.exchanges.find(
      ({ path, from }) => path === '/request' && from === follower,
    );
    run.do({ do: 'delay', exchange: forwarded?.id ?? 0, by: 100 });
    run.pass(250);
    expect(lastReply(run)).toEqual({ error: 'not-leader', leader: other });
    expect(run.node(leader).leaderId).toBe(other);
  });

  it('gets unreachable when it is forwarded to a crashed leader', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [follower = ''] = run.others;
    run.do({ do: 'kill', node: leader });
    sendRequest(run, follower);
    run.pass(100);
    expect(lastReply(run)).toEqual({ error: 'unreachable', leader });
  });

  it('gets unreachable when the leader crashes before it replies to the follower', () => {
    const { run, leader, companion } = leaderInMinority();
    sendRequest(run, companion);
    run.pass(60);
    run.do({ do: 'kill', node: leader });
    run.pass(60);
    expect(lastReply(run)).toEqual({ error: 'unreachable', leader });
    expect(run.factsOfKind('call-failed').at(-1)).toMatchObject({
      failure: 'connection-reset',
      from: companion,
      to: leader,
      path: '/request',
    });
  });

  it('times out when it is forwarded across a partition', () => {
    const { run, rest } = leaderInMinority();
    const [follower = ''] = rest;
    const [asked] = sendRequest(run, follower);
    run.pass(EXCHANGE_TIMEOUT_MS);
    expect(run.factsOfKind('client-forwarded')).toHaveLength(1);
    expect(run.factsOfKind('client-answered')).toMatchObject([
      {
        node: follower,
        at: (asked?.at ?? 0) + EXCHANGE_TIMEOUT_MS,
        answer: { failure: 'timed-out' },
      },
    ]);
  });

  it('times out when the leader has no majority', () => {
    const { run, leader } = leaderInMinority();
    const [asked] = sendRequest(run, leader);
    run.pass(EXCHANGE_TIMEOUT_MS - 1);
    expect(run.answers).toEqual([]);
    run.pass(1);
    expect(run.factsOfKind('client-answered')).toMatchObject([
      {
        node: leader,
        at: (asked?.at ?? 0) + EXCHANGE_TIMEOUT_MS,
        answer: { failure: 'timed-out' },
      },
    ]);
  });

  it('gets overwritten when a later leader replaces its entry (§5.3)', () => {
    const { run, leader, companion, rest } = leaderInMinority();
    sendRequest(run, leader, 'SET x = lost');
    run.until(() => rest.includes(run.leader));
    sendRequest(run, run.leader, 'SET x = kept');
    run.pass(100);
    run.setLinksBetween('heal', [leader, companion], rest);
    run.pass(300);
    const answer = run
      .factsOfKind('client-answered')
      .find(({ command }) => command === 'SET x = lost');
    expect(answer?.answer).toEqual({ error: 'overwritten' });
    for (const { machine } of run.world.servers) expect(machine).toEqual({ x: 'kept' });
  });

  it('gets connection-reset when its node crashes', () => {
    const { run, leader } = leaderInMinority();
    sendRequest(run, leader);
    run.do({ do: 'kill', node: leader });
    expect(run.factsOfKind('client-answered')).toMatchObject([
      { node: leader, answer: { failure: 'connection-reset' } },
    ]);
  });

  it('gets only one reply, even if the network heals after the timeout', () => {
    const { run, leader, rest } = leaderInMinority();
    sendRequest(run, leader);
    run.pass(EXCHANGE_TIMEOUT_MS + 500);
    run.setLinksBetween(
      'heal',
      run.world.servers.map(({ id }) => id),
      rest,
    );
    run.pass(2000);
    expect(run.answers).toEqual([{ failure: 'timed-out' }]);
  });
});
