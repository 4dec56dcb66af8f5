import { describe, expect, it } from 'vitest';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
} from '../../../src/core/simulation/command.js';
import { EXCHANGE_TIMEOUT_MS, CLIENT_SENDER_ID } from '../../../src/core/simulation/exchange.js';
import { TestRun } from '../../support/test-run.js';

/** A cluster whose followers know their leader. */
const clusterWithLeader = (nodes = 3, seed = 1) =>
  new TestRun({ seed, nodes }).untilLeader().pass(150);

const sendRequest = (run: TestRun, to: string, command = 'SET x = 1') =>
  run.do({ do: 'request', to, command });

describe('a command that cannot be carried out', () => {
  const run = clusterWithLeader();
  const [follower = '', frozen = ''] = run.others;
  run.do({ do: 'freeze', node: frozen });
  const allDown = new TestRun({ seed: 1 });
  for (const node of ['S1', 'S2', 'S3']) allDown.do({ do: 'kill', node });

  it.each<readonly [string, TestRun, SimulationCommand, string | null]>([
    ['no-such-node', run, { do: 'wipe', node: 'S9' }, 'S9'],
    ['no-such-node', run, { do: 'freeze', node: 'S9' }, 'S9'],
    ['no-such-node', run, { do: 'thaw', node: 'S9' }, 'S9'],
    ['no-such-node', run, { do: 'beat', node: 'S9' }, 'S9'],
    ['no-such-node', run, { do: 'clock', node: 'S9', rate: 2 }, 'S9'],
    ['no-such-node', run, { do: 'stream', to: 'S9', every: 100 }, 'S9'],
    ['no-such-node', run, { do: 'mistake', mistake: null, node: 'S9' }, 'S9'],
    ['no-such-node', run, { do: 'partition', groups: [['S1', 'S9']] }, 'S9'],
    ['no-such-node', run, { do: 'link', from: 'S9', to: 'S1', latency: null, loss: 0.5 }, 'S9'],
    ['node-down', allDown, { do: 'freeze', node: 'S1' }, 'S1'],
    ['node-down', allDown, { do: 'beat', node: 'S1' }, 'S1'],
    ['node-paused', run, { do: 'freeze', node: frozen }, frozen],
    ['node-paused', run, { do: 'time-out', node: frozen }, frozen],
    ['node-paused', run, { do: 'beat', node: frozen }, frozen],
    ['node-up', run, { do: 'restart', node: frozen }, frozen],
    ['node-not-paused', run, { do: 'thaw', node: follower }, follower],
    ['node-not-paused', allDown, { do: 'thaw', node: 'S1' }, 'S1'],
    ['no-heartbeat-timer', run, { do: 'beat', node: follower }, follower],
    ['no-election-timers', allDown, { do: 'meet' }, null],
    ['no-election-timers', allDown, { do: 'spread' }, null],
    ['no-such-message', run, { do: 'deliver', exchange: 999 }, null],
    ['no-such-link', run, { do: 'cut', from: 'S1', to: 'S1' }, 'S1'],
    ['no-such-link', run, { do: 'heal', from: 'S1', to: 'S1' }, 'S1'],
    ['no-such-link', run, { do: 'reconnect', node: 'S1', peers: [] }, 'S1'],
    ['no-such-node', run, { do: 'isolate', node: 'S9' }, 'S9'],
    ['no-such-link', run, { do: 'link', from: 'S1', to: 'S1', latency: null, loss: 0.5 }, 'S1'],
    ['node-in-two-groups', run, { do: 'partition', groups: [['S1'], ['S2', 'S1']] }, 'S1'],
    ['node-in-two-groups', run, { do: 'partition', groups: [['S1', 'S1']] }, 'S1'],
    ['no-such-mistake', run, { do: 'mistake', mistake: 'no' as never, node: null }, null],
    ['wrong-setting', run, { do: 'clock', node: 'S1', rate: 0.05 }, null],
    ['wrong-setting', run, { do: 'clock', node: 'S1', rate: 11 }, null],
    ['wrong-setting', run, { do: 'stream', to: CURRENT_LEADER_ALIAS, every: 0 }, null],
    ['wrong-setting', run, { do: 'stream', to: CURRENT_LEADER_ALIAS, every: 2.5 }, null],
    ['wrong-setting', run, { do: 'weather', strength: 1.1 }, null],
    ['wrong-setting', run, { do: 'link', from: 'S1', to: 'S2', latency: [9, 8], loss: null }, null],
    ['wrong-setting', run, { do: 'link', from: 'S1', to: 'S2', latency: null, loss: 2 }, null],
  ])('is refused with %s, and changes nothing', (reason, { world }, command, node) => {
    const after = applyUserCommand(world, { at: world.time, command });
    expect(after.event.facts).toEqual([{ kind: 'command-refused', reason, node }]);
    expect({ ...after, events: 0, event: null }).toEqual({ ...world, events: 0, event: null });
  });
});

describe('wipe', () => {
  it('stops the process and deletes its term, vote and log', () => {
    const run = clusterWithLeader();
    const [node = ''] = run.others;
    sendRequest(run, CURRENT_LEADER_ALIAS);
    run.pass(300);
    expect(run.node(node).log.length).toBe(1);
    expect(run.do({ do: 'wipe', node })).toMatchObject([{ kind: 'wiped', by: 'you', node }]);
    expect(run.server(node)).toMatchObject({
      status: 'down',
      machine: {},
      node: { currentTerm: 0, votedFor: null, commitIndex: 0 },
    });
    expect(run.node(node).log.length).toBe(0);
    expect(run.do({ do: 'restart', node })).toMatchObject([{ kind: 'restarted', entries: 0 }]);
  });

  it('makes the leader resend entries that the node had confirmed (§5.3)', () => {
    const run = clusterWithLeader();
    const [node = ''] = run.others;
    sendRequest(run, CURRENT_LEADER_ALIAS);
    run.pass(300);
    run.do({ do: 'wipe', node });
    run.do({ do: 'restart', node });
    const { leader } = run;
    run.pass(300);
    expect(run.leader).toBe(leader);
    expect(run.node(node).log.length).toBe(1);
  });

  it('deletes the disk of a process that has already crashed', () => {
    const run = clusterWithLeader();
    const [node = ''] = run.others;
    sendRequest(run, CURRENT_LEADER_ALIAS);
    run.pass(300);
    run.do({ do: 'kill', node });
    run.do({ do: 'wipe', node });
    expect(run.node(node).log.length).toBe(0);
  });

  it('resets the connections of the process', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    sendRequest(run, leader);
    run.do({ do: 'wipe', node: leader });
    expect(run.answers).toEqual([{ failure: 'connection-reset' }]);
  });
});

/** Requests and replies that a node received, in order. */
function receivedBy(run: TestRun, node: string, since: number): readonly string[] {
  const received: string[] = [];
  run.until(({ world: { event, time } }) => {
    if (event.kind === 'message' && time >= since) {
      const { id, from, to, phase } = event.exchange;
      if ((phase === 'reply' ? from : to) === node) received.push(`${id} ${phase}`);
    }
    return run.world.exchanges.every(({ held }) => !held) && time > since;
  });
  return received;
}

describe('a frozen process (as by SIGSTOP)', () => {
  it('keeps its state and sends nothing', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const before = run.node(leader);
    expect(run.do({ do: 'freeze', node: leader })).toMatchObject([
      { kind: 'frozen', by: 'you', node: leader },
    ]);
    const sent = run.factsOfKind('heartbeat-sent').filter(({ node }) => node === leader).length;
    run.pass(2000);
    expect(run.server(leader).status).toBe('paused');
    expect(run.node(leader)).toBe(before);
    expect(run.factsOfKind('heartbeat-sent').filter(({ node }) => node === leader)).toHaveLength(
      sent,
    );
  });

  it('is replaced as leader, and follows the new one after it resumes (§5.2)', () => {
    const run = clusterWithLeader();
    const { leader: old } = run;
    run.do({ do: 'freeze', node: old });
    run.until(() => run.leader !== old);
    run.pass(200);
    run.do({ do: 'thaw', node: old });
    run.pass(50);
    expect(run.node(old)).toMatchObject({ leadership: null, leaderId: run.leader });
  });

  it('queues incoming messages instead of refusing them, until their callers time out', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [node = ''] = run.others;
    run.do({ do: 'freeze', node });
    run.pass(450);
    const held = run.factsOfKind('message-held');
    expect(held.length).toBeGreaterThanOrEqual(4);
    for (const one of held) expect(one).toMatchObject({ from: leader, to: node, leg: 'request' });
    expect(run.factsOfKind('call-refused')).toEqual([]);
    expect(run.world.exchanges.filter((one) => one.held)).toHaveLength(held.length);
    run.pass(EXCHANGE_TIMEOUT_MS);
    expect(run.factsOfKind('call-failed')[0]).toMatchObject({ failure: 'timed-out', to: node });
  });

  it('handles its queued messages in order of arrival when it resumes', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= 10; seed++) {
      const run = new TestRun({ seed, nodes: 5, settings: { latency: [1, 120] } }).untilLeader(
        5000,
      );
      const { leader } = run;
      run.pass(60);
      run.do({ do: 'freeze', node: leader });
      // Some callers give up in the meantime, which does not affect messages in the queue.
      run.pass(EXCHANGE_TIMEOUT_MS + 400);
      const arrivalOrder = run
        .factsOfKind('message-held')
        .map(({ exchange, leg }) => `${exchange} ${leg}`);
      const [thawed] = run.do({ do: 'thaw', node: leader });
      expect(thawed).toMatchObject({ kind: 'thawed', by: 'you', waiting: arrivalOrder.length });
      expect(arrivalOrder.length).toBeGreaterThan(3);
      const since = run.world.time;
      expect(receivedBy(run, leader, since)).toEqual(arrivalOrder);
    }
  });

  it('starts an overdue election only when it resumes', () => {
    const run = new TestRun({ seed: 1 });
    const { deadline } = run.node('S1').electionTimer!;
    for (const node of ['S2', 'S3']) run.do({ do: 'kill', node });
    run.do({ do: 'freeze', node: 'S1' });
    run.pass(deadline + 500);
    expect(run.factsOfKind('election-started')).toEqual([]);
    run.do({ do: 'thaw', node: 'S1' });
    run.next();
    expect(run.factsOfKind('election-started')).toMatchObject([{ node: 'S1', at: deadline + 500 }]);
  });

  it('sends an overdue heartbeat when it resumes as leader', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    for (const node of run.others) run.do({ do: 'kill', node });
    run.do({ do: 'freeze', node: leader });
    run.pass(700);
    const { time } = run.world;
    run.do({ do: 'thaw', node: leader });
    run.until(() => run.factsOfKind('heartbeat-sent').some(({ at }) => at >= time));
    expect(run.factsOfKind('heartbeat-sent').at(-1)).toMatchObject({
      node: leader,
      at: run.world.time,
    });
    expect(run.world.time - time).toBeLessThanOrEqual(700);
  });

  it('queues a client’s request, and replies after it resumes', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    run.do({ do: 'freeze', node: leader });
    sendRequest(run, leader);
    expect(run.world.exchanges.find(({ from }) => from === CLIENT_SENDER_ID)).toMatchObject({
      held: true,
    });
    run.pass(60);
    expect(run.answers).toEqual([]);
    run.do({ do: 'thaw', node: leader });
    run.pass(60);
    expect(run.answers).toMatchObject([{ index: 1, result: '1' }]);
  });

  it('still stores a queued request whose client has timed out', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    for (const node of run.others) run.do({ do: 'kill', node });
    run.do({ do: 'freeze', node: leader });
    sendRequest(run, leader);
    run.pass(EXCHANGE_TIMEOUT_MS + 100);
    expect(run.answers).toEqual([{ failure: 'timed-out' }]);
    run.do({ do: 'thaw', node: leader });
    run.pass(20);
    expect(run.factsOfKind('entry-stored')).toMatchObject([{ node: leader, command: 'SET x = 1' }]);
    expect(run.answers).toHaveLength(1);
  });

  it('still receives a queued reply whose sender has crashed', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [node = ''] = run.others;
    run.until(() => run.world.exchanges.some(({ to, phase }) => to === node && phase === 'reply'));
    run.do({ do: 'freeze', node: leader });
    run.until(() =>
      run.factsOfKind('message-held').some(({ to, leg }) => to === node && leg === 'reply'),
    );
    run.do({ do: 'kill', node });
    run.pass(50);
    expect(run.factsOfKind('call-failed')).toEqual([]);
    const countAcknowledgements = () =>
      run.factsOfKind('append-acknowledged').filter(({ follower }) => follower === node).length;
    const before = countAcknowledgements();
    run.do({ do: 'thaw', node: leader });
    run.next();
    expect(countAcknowledgements()).toBe(before + 1);
  });

  it('resets the connections of queued requests when it is killed', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const [node = ''] = run.others;
    run.do({ do: 'freeze', node });
    run.pass(150);
    run.do({ do: 'kill', node });
    run.pass(50);
    expect(run.factsOfKind('call-failed')[0]).toMatchObject({
      from: leader,
      to: node,
      failure: 'connection-reset',
    });
    expect(run.world.exchanges.some(({ held }) => held)).toBe(false);
  });

  it('queues a message that the command "deliver" brings', () => {
    const run = clusterWithLeader().until(({ world }) => world.exchanges.length > 0);
    const { id, to } = run.world.exchanges[0]!;
    run.do({ do: 'freeze', node: to });
    const [delivered, held] = run.do({ do: 'deliver', exchange: id });
    expect(delivered).toMatchObject({ kind: 'message-delivered', exchange: id });
    expect(held).toMatchObject({ kind: 'message-held', exchange: id });
    const [refused] = run.do({ do: 'deliver', exchange: id });
    expect(refused).toMatchObject({ kind: 'command-refused', reason: 'no-such-message' });
  });
});

describe('a clock', () => {
  it('that runs fast shortens new timers, but not running ones', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const { heartbeatTimer } = run.node(leader).leadership!;
    expect(run.do({ do: 'clock', node: leader, rate: 4 })).toMatchObject([
      { kind: 'clock-set', by: 'you', node: leader, rate: 4 },
    ]);
    expect(run.node(leader).leadership?.heartbeatTimer).toEqual(heartbeatTimer);
    run.until(({ world }) => world.time === heartbeatTimer.deadline);
    run.pass(1000);
    const heartbeats = run
      .factsOfKind('heartbeat-sent')
      .filter(({ at }) => at > heartbeatTimer.deadline);
    expect(heartbeats).toHaveLength(40);
    expect(run.node(leader).leadership?.heartbeatTimer.duration).toBe(25);
  });

  it('that runs slowly delays a leader’s heartbeats until it is replaced (§5.6)', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    run.do({ do: 'clock', node: leader, rate: 0.1 });
    run.pass(1500);
    expect(run.factsOfKind('became-leader').length).toBeGreaterThan(1);
  });

  it('that runs fast makes a follower start an election despite a healthy leader', () => {
    const run = clusterWithLeader();
    const [node = ''] = run.others;
    run.do({ do: 'clock', node, rate: 4 });
    run.pass(400);
    const elections = run.factsOfKind('election-started').filter(({ term }) => term > 1);
    expect(elections[0]).toMatchObject({ node });
    expect(run.factsOfKind('election-started').at(-1)?.waited).toBeLessThanOrEqual(75);
  });

  it('has no override after its rate is set back to 1', () => {
    const run = clusterWithLeader();
    run.do({ do: 'clock', node: 'S1', rate: 2 });
    expect(run.world.oddities.clocks).toEqual({ S1: 2 });
    run.do({ do: 'clock', node: 'S1', rate: 1 });
    expect(run.world.oddities.clocks).toEqual({});
  });
});

describe('the "beat" command', () => {
  it('makes a leader send its heartbeats now, and the next an interval later', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    const facts = run.do({ do: 'beat', node: leader });
    expect(facts).toMatchObject([
      { kind: 'beat-by-hand', by: 'you', node: leader },
      { kind: 'heartbeat-sent', node: leader },
    ]);
    const sent = run.world.exchanges.filter(({ sentAt }) => sentAt === facts[0]?.at);
    expect(sent.map(({ to }) => to).toSorted()).toEqual(run.others);
    expect(run.node(leader).leadership?.heartbeatTimer.deadline).toBe((facts[0]?.at ?? 0) + 100);
  });

  it('makes a candidate retry the voters that have not replied (§5.1)', () => {
    const run = new TestRun({ seed: 1 });
    run.do({ do: 'time-out', node: 'S2' });
    expect(run.do({ do: 'beat', node: 'S2' })).toMatchObject([
      { kind: 'beat-by-hand', node: 'S2' },
      { kind: 'votes-requested-again', node: 'S2', from: ['S1', 'S3'] },
    ]);
  });
});

/** The leader has three entries, and the requests that carried them were lost. */
function leaderAhead() {
  const run = clusterWithLeader();
  const { leader: from } = run;
  const [to = ''] = run.others;
  run.do({ do: 'partition', groups: [[from]] });
  for (const value of [1, 2, 3]) sendRequest(run, from, `SET x = ${value}`);
  run.do({ do: 'heal-all' });
  return { run, from, to };
}

describe('the "send" command', () => {
  it('makes a leader send only the entries up to an index', () => {
    const { run, from, to } = leaderAhead();
    run.do({ do: 'send', from, to, upTo: 2 });
    run.do({ do: 'deliver', exchange: run.world.nextExchangeId - 1 });
    expect(run.node(to).log.length).toBe(2);
  });

  it('is refused for a follower, and for entries that the leader lacks', () => {
    const { run, from, to } = leaderAhead();
    const refusal = [{ kind: 'command-refused', reason: 'cannot-send' }];
    expect(run.do({ do: 'send', from: to, to: from, upTo: 1 })).toMatchObject(refusal);
    expect(run.do({ do: 'send', from, to, upTo: 4 })).toMatchObject(refusal);
    expect(run.do({ do: 'send', from, to: from, upTo: 1 })).toMatchObject(refusal);
  });
});

describe('the "meet" command', () => {
  it('makes all nodes start an election at once, which splits the vote (§5.2)', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const run = new TestRun({ seed }).pass(20);
      const first = Math.min(...run.world.servers.map(({ node }) => node.electionTimer!.deadline));
      expect(run.do({ do: 'meet' })).toMatchObject([
        { kind: 'timers-met', by: 'you', nodes: ['S1', 'S2', 'S3'] },
      ]);
      run.pass(first - 20 + 60);
      const elections = run.factsOfKind('election-started');
      expect(elections.map(({ node, at }) => [node, at])).toEqual([
        ['S1', first],
        ['S2', first],
        ['S3', first],
      ]);
      expect(run.factsOfKind('became-leader')).toEqual([]);
      expect(
        run.factsOfKind('vote-refused').every(({ reason }) => reason === 'already-voted'),
      ).toBe(true);
    }
  });

  it('reports the common deadline, which equals each node’s waiting time', () => {
    const run = new TestRun({ seed: 1 }).pass(20);
    run.do({ do: 'meet' });
    const [met] = run.world.event.facts;
    const at = met?.kind === 'timers-met' ? met.at : Number.NaN;
    run.pass(400);
    for (const { waited } of run.factsOfKind('election-started').slice(0, 3))
      expect(waited).toBe(at);
  });

  it('causes no election if a heartbeat arrives first', () => {
    const run = clusterWithLeader();
    expect(run.do({ do: 'meet' })).toMatchObject([{ kind: 'timers-met', nodes: run.others }]);
    run.pass(1000);
    expect(run.factsOfKind('election-started')).toHaveLength(1);
  });
});

describe('the "spread" command', () => {
  it('spaces the election timers evenly over the range of timeouts', () => {
    const run = new TestRun({ seed: 1, nodes: 4 }).pass(20);
    expect(run.do({ do: 'spread' })).toMatchObject([
      { kind: 'timers-spread', by: 'you', nodes: ['S1', 'S2', 'S3', 'S4'] },
    ]);
    expect(run.world.servers.map(({ node }) => node.electionTimer?.deadline)).toEqual([
      170, 220, 270, 320,
    ]);
  });

  it('prevents the split vote that "meet" would cause', () => {
    for (let seed = 1; seed <= 20; seed++) {
      const run = new TestRun({ seed }).pass(20);
      run.do({ do: 'meet' });
      run.do({ do: 'spread' });
      run.pass(400);
      expect(run.factsOfKind('became-leader')).toMatchObject([{ node: 'S1', term: 1 }]);
    }
  });

  it('leaves the timers of leaders and of frozen or crashed nodes alone', () => {
    const run = clusterWithLeader(5);
    const [down = '', frozen = '', ...rest] = run.others;
    run.do({ do: 'kill', node: down });
    run.do({ do: 'freeze', node: frozen });
    const before = run.node(frozen);
    expect(run.do({ do: 'spread' })).toMatchObject([{ nodes: rest }]);
    expect(run.node(frozen)).toBe(before);
    expect(run.node(run.leader).electionTimer).toBeNull();
  });
});

describe('the "deliver" command', () => {
  it('makes a message arrive now, before anything else happens', () => {
    const run = new TestRun({ seed: 1 }).until(({ world }) => world.exchanges.length === 2);
    const { time } = run.world;
    const { id, from, to } = run.world.exchanges[1]!;
    const facts = run.do({ do: 'deliver', exchange: id });
    expect(facts).toMatchObject([
      { kind: 'message-delivered', by: 'you', exchange: id, from, to, leg: 'request', at: time },
      { kind: 'term-adopted', node: to },
      { kind: 'vote-granted', node: to, candidate: from },
    ]);
    expect(run.world.exchanges.find((one) => one.id === id)).toMatchObject({ phase: 'reply' });
  });

  it('also delivers replies, so an election can finish without time passing', () => {
    const run = new TestRun({ seed: 1 });
    run.do({ do: 'time-out', node: 'S3' });
    const { id } = run.world.exchanges[0]!;
    run.do({ do: 'deliver', exchange: id });
    expect(run.do({ do: 'deliver', exchange: id })).toMatchObject([
      { kind: 'message-delivered', leg: 'reply' },
      { kind: 'vote-counted' },
      { kind: 'became-leader', node: 'S3' },
    ]);
    expect(run.world.time).toBe(0);
    expect(run.leader).toBe('S3');
  });

  it('delivers a message that was marked as lost', () => {
    const run = new TestRun({ seed: 1 }).until(({ world }) => world.exchanges.length === 2);
    const { id, to } = run.world.exchanges[0]!;
    run.do({ do: 'drop', exchange: id });
    run.do({ do: 'deliver', exchange: id });
    expect(run.factsOfKind('vote-granted')).toMatchObject([{ node: to }]);
    expect(run.factsOfKind('message-lost')).toEqual([]);
  });
});

describe('a stream of requests', () => {
  it('sends one request per interval with rising values, until it is stopped', () => {
    const run = clusterWithLeader();
    const { time } = run.world;
    expect(run.do({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: 50 })).toMatchObject([
      { kind: 'stream-set', by: 'you', to: CURRENT_LEADER_ALIAS, every: 50 },
    ]);
    run.pass(200);
    const asked = run.factsOfKind('client-asked');
    expect(asked.map(({ command }) => command)).toEqual([
      'SET x = 1',
      'SET x = 2',
      'SET x = 3',
      'SET x = 4',
    ]);
    expect(asked.map(({ at }) => at - asked[0]!.at)).toEqual([0, 50, 100, 150]);
    expect(asked[0]!.at - time).toBeGreaterThanOrEqual(50);
    run.do({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: null });
    expect(run.world.stream).toBeNull();
    run.pass(500);
    expect(run.factsOfKind('client-asked')).toHaveLength(4);
    expect(run.answers).toHaveLength(4);
  });

  it('keeps going to a named leader in a minority, where nothing commits (§8)', () => {
    const run = clusterWithLeader();
    const { leader } = run;
    run.do({ do: 'partition', groups: [[leader]] });
    run.do({ do: 'stream', to: leader, every: 100 });
    run.pass(1000);
    expect(run.factsOfKind('client-asked').length).toBeGreaterThan(8);
    expect(run.factsOfKind('committed')).toEqual([]);
  });

  it('is refused during an election, and continues after it', () => {
    const run = clusterWithLeader();
    run.do({ do: 'stream', to: CURRENT_LEADER_ALIAS, every: 50 });
    run.do({ do: 'kill', node: run.leader });
    run.pass(1000);
    expect(run.factsOfKind('command-refused').map(({ reason }) => reason)).toContain('no-leader');
    expect(run.factsOfKind('committed').length).toBeGreaterThan(3);
  });

  it('does not cancel the rest of the script', () => {
    const run = new TestRun({
      seed: 1,
      agenda: [
        { at: 5, command: { do: 'stream', to: CURRENT_LEADER_ALIAS, every: 10 } },
        { at: 100, command: { do: 'kill', node: 'S1' } },
      ],
    });
    run.pass(200);
    expect(run.factsOfKind('killed')).toMatchObject([{ node: 'S1', by: 'script' }]);
  });
});
