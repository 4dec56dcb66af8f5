import { describe, expect, it } from 'vitest';
import { applyUserCommand } from '../../../src/core/simulation/apply-command.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
} from '../../../src/core/simulation/command.js';
import { CLIENT_SENDER_ID } from '../../../src/core/simulation/exchange.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { createWorld, nextEventAt } from '../../../src/core/simulation/world.js';
import { TestRun } from '../../support/test-run.js';

describe('a command', () => {
  it('happens between the last event and the next one', () => {
    const world = createWorld({ seed: 1 });
    const command: SimulationCommand = { do: 'kill', node: 'S1' };
    expect(applyUserCommand(world, { at: 12.7, command }).time).toBe(12);
    expect(applyUserCommand(world, { at: -5, command }).time).toBe(0);
    expect(applyUserCommand(world, { at: 99_999, command }).time).toBe(nextEventAt(world));
  });

  it('is an event that names the command', () => {
    const command: SimulationCommand = { do: 'kill', node: 'S1' };
    const { event, events } = applyUserCommand(createWorld({ seed: 1 }), { at: 0, command });
    expect(events).toBe(1);
    expect(event).toMatchObject({ kind: 'command', command });
  });
});

describe('a client’s command', () => {
  it('is stored unchanged if it is for another state machine', () => {
    const { world } = new TestRun({ seed: 1 }).untilLeader();
    const command: SimulationCommand = {
      do: 'request',
      to: CURRENT_LEADER_ALIAS,
      command: 'PUT x',
      foreign: true,
    };
    const { event } = applyUserCommand(world, { at: world.time, command });
    expect(event.facts).toContainEqual(
      expect.objectContaining({ kind: 'entry-stored', command: 'PUT x' }),
    );
  });
});

describe('a refused command', () => {
  const withLeader = new TestRun({ seed: 1 }).untilLeader();
  const withCrashedNode = new TestRun({ seed: 1 });
  withCrashedNode.do({ do: 'kill', node: 'S2' });

  it.each<readonly [string, TestRun, SimulationCommand, string | null]>([
    ['no-such-node', withLeader, { do: 'kill', node: 'S9' }, 'S9'],
    ['no-such-node', withLeader, { do: 'restart', node: 'S9' }, 'S9'],
    ['no-such-node', withLeader, { do: 'time-out', node: 'S9' }, 'S9'],
    ['no-such-node', withLeader, { do: 'request', to: 'S9', command: 'GET x' }, 'S9'],
    ['no-such-node', withLeader, { do: 'cut', from: 'S1', to: 'S9' }, 'S9'],
    ['no-such-node', withLeader, { do: 'heal', from: 'S9', to: 'S1' }, 'S9'],
    ['node-down', withCrashedNode, { do: 'kill', node: 'S2' }, 'S2'],
    ['node-down', withCrashedNode, { do: 'time-out', node: 'S2' }, 'S2'],
    ['node-up', withLeader, { do: 'restart', node: 'S2' }, 'S2'],
    [
      'no-leader',
      withCrashedNode,
      { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'GET x' },
      null,
    ],
    [
      'leader-has-no-election-timer',
      withLeader,
      { do: 'time-out', node: withLeader.leader },
      withLeader.leader,
    ],
    ['not-a-command', withLeader, { do: 'request', to: 'S1', command: 'PUT x' }, null],
    ['no-such-message', withLeader, { do: 'drop', exchange: 999 }, null],
    ['no-such-message', withLeader, { do: 'delay', exchange: 999, by: 5 }, null],
    ['no-such-message', withLeader, { do: 'duplicate', exchange: 999 }, null],
    ['wrong-setting', withLeader, { do: 'configure', settings: { loss: 2 } }, null],
  ])('is reported with the reason %s', (reason, run, command, node) => {
    const { time } = run.world;
    const after = applyUserCommand(run.world, { at: time, command });
    expect(after.event.facts).toEqual([{ kind: 'command-refused', reason, node }]);
  });

  it('changes nothing but the number of events', () => {
    const { world } = withLeader;
    const after = applyUserCommand(world, { at: world.time, command: { do: 'kill', node: 'S9' } });
    expect({ ...after, events: 0, event: null }).toEqual({ ...world, events: 0, event: null });
  });
});

describe('kill and restart', () => {
  it('stop a process and bring it back with the contents of its disk', () => {
    const run = new TestRun({ seed: 2 }).untilLeader();
    const { leader } = run;
    run.do({ do: 'request', to: leader, command: 'SET x = 1' });
    run.pass(300);
    const { currentTerm, log } = run.node(leader);
    expect(run.do({ do: 'kill', node: leader })).toMatchObject([
      { kind: 'killed', node: leader, loses: [] },
    ]);
    expect(run.server(leader)).toMatchObject({ status: 'down', machine: {} });
    run.pass(1000);
    expect(run.do({ do: 'restart', node: leader })).toMatchObject([
      { kind: 'restarted', node: leader, entries: 1 },
    ]);
    expect(run.node(leader)).toMatchObject({ currentTerm, log, commitIndex: 0 });
    run.pass(500);
    expect(run.server(leader).machine).toEqual({ x: '1' });
  });

  it('lose exactly the given number of unsynced entries', () => {
    const run = new TestRun({ seed: 2 }).untilLeader();
    for (const value of [1, 2, 3]) {
      run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET x = ${value}` });
    }
    run.pass(300);
    const { leader } = run;
    const { currentTerm, votedFor, log } = run.node(leader);
    expect(run.do({ do: 'kill', node: leader, loses: 2 })[0]).toMatchObject({
      kind: 'killed',
      loses: [{ newest: 2 }],
    });
    expect(run.node(leader)).toMatchObject({ currentTerm, votedFor });
    expect([...run.node(leader).log]).toEqual([log.at(1)]);
    expect(run.do({ do: 'restart', node: leader })[0]).toMatchObject({ entries: 1 });
    expect(run.do({ do: 'kill', node: leader, loses: 9 })[0]).toMatchObject({ loses: ['log'] });
  });

  it('report which fields a buggy node loses', () => {
    const run = new TestRun({ seed: 2 }).untilLeader();
    run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
    run.pass(300);
    const [follower = '', other = ''] = run.others;
    run.do({ do: 'mistake', mistake: 'log-forgotten', node: follower });
    run.do({ do: 'mistake', mistake: 'vote-forgotten', node: other });
    expect(run.do({ do: 'kill', node: follower })[0]).toMatchObject({ loses: ['log'] });
    expect(run.do({ do: 'kill', node: other })[0]).toMatchObject({ loses: ['votedFor'] });
  });

  it('lose everything with the memory-only preset', () => {
    const run = new TestRun({ seed: 2, preset: 'memory-only' }).untilLeader();
    run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
    run.pass(300);
    const [follower = ''] = run.others;
    expect(run.do({ do: 'kill', node: follower })[0]).toMatchObject({
      loses: ['currentTerm', 'votedFor', 'log'],
    });
    expect(run.do({ do: 'restart', node: follower })[0]).toMatchObject({ entries: 0 });
    expect(run.node(follower)).toMatchObject({ currentTerm: 0, votedFor: null });
  });

  it('let a memory-only node get its log back from the leader (§5.3)', () => {
    const run = new TestRun({ seed: 2, preset: 'memory-only' }).untilLeader();
    for (const value of [1, 2, 3]) {
      run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: `SET x = ${value}` });
      run.pass(200);
    }
    const [follower = ''] = run.others;
    run.do({ do: 'kill', node: follower });
    run.do({ do: 'restart', node: follower });
    run.pass(1000);
    expect(run.node(follower).log.length).toBe(3);
    expect(run.server(follower).machine).toEqual({ x: '3' });
  });
});

describe('time-out', () => {
  it('makes a node’s election timer expire at once (§5.2)', () => {
    const run = new TestRun({ seed: 1 }).pass(20);
    const facts = run.do({ do: 'time-out', node: 'S2' });
    expect(facts).toMatchObject([
      { kind: 'timed-out-by-hand', node: 'S2', at: 20 },
      { kind: 'election-started', node: 'S2', term: 1, at: 20 },
    ]);
    run.untilLeader();
    expect(run.leader).toBe('S2');
  });

  it('starts another election on a candidate', () => {
    const run = new TestRun({ seed: 1 }).pass(20);
    run.do({ do: 'time-out', node: 'S2' });
    run.do({ do: 'time-out', node: 'S2' });
    expect(run.node('S2').currentTerm).toBe(2);
  });
});

describe('configure', () => {
  it('changes what is given and keeps the rest', () => {
    const run = new TestRun({ seed: 1 });
    const settings = { ...DEFAULT_SETTINGS, latency: [1, 2] as const };
    expect(run.do({ do: 'configure', settings: { latency: [1, 2] } })).toMatchObject([
      { kind: 'settings-changed', settings },
    ]);
    expect(run.world.settings).toEqual(settings);
  });

  it('applies to new messages and timers, not to those in progress', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const before = run.world.exchanges.map(({ id, arrivesAt }) => [id, arrivesAt]);
    const { heartbeatTimer } = run.node(run.leader).leadership!;
    run.do({ do: 'configure', settings: { latency: [300, 300], heartbeatInterval: 50 } });
    expect(run.world.exchanges.map(({ id, arrivesAt }) => [id, arrivesAt])).toEqual(before);
    expect(run.node(run.leader).leadership?.heartbeatTimer).toEqual(heartbeatTimer);
    run.until(({ world }) => world.time === heartbeatTimer.deadline);
    const sent = run.world.exchanges.filter(({ sentAt }) => sentAt === heartbeatTimer.deadline);
    expect(sent.map(({ arrivesAt, sentAt }) => arrivesAt - sentAt)).toEqual([300, 300]);
    expect(run.node(run.leader).leadership?.heartbeatTimer.duration).toBe(50);
  });
});

/** The links on which messages were lost. */
function lostOn(run: TestRun): readonly string[] {
  const links = run
    .factsOfKind('message-lost')
    .map(({ from, to, leg }) => (leg === 'reply' ? `${to}>${from}` : `${from}>${to}`));
  return [...new Set(links)];
}

describe('cut and heal', () => {
  it('lose the messages in flight and later ones, in that direction only', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const { leader } = run;
    const [one = '', other = ''] = run.others;
    const inFlight = run.world.exchanges.filter(({ to }) => to === one).length;
    expect(inFlight).toBeGreaterThan(0);
    run.do({ do: 'cut', from: leader, to: one });
    expect(run.world.cuts).toEqual([`${leader}>${one}`]);
    run.pass(130);
    expect(run.factsOfKind('message-lost').length).toBeGreaterThan(inFlight);
    expect(lostOn(run)).toEqual([`${leader}>${one}`]);
    expect(run.node(other).leaderId).toBe(leader);
  });

  it.each([
    ['from the replier', 'cut'],
    ['to the replier', null],
  ])('lose a reply in flight only if its own direction is cut: link %s', (_, lost) => {
    const run = new TestRun({ seed: 1 }).until(({ world }) =>
      world.exchanges.some(({ phase }) => phase === 'reply'),
    );
    const { id, from, to } = run.world.exchanges.find(({ phase }) => phase === 'reply')!;
    run.do(lost === 'cut' ? { do: 'cut', from: to, to: from } : { do: 'cut', from, to });
    expect(run.world.exchanges.find((exchange) => exchange.id === id)?.lost).toBe(lost);
  });

  it('lose only replies when the link back to the leader is cut', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const { leader } = run;
    const [one = ''] = run.others;
    run.do({ do: 'cut', from: one, to: leader });
    run.pass(150);
    expect(lostOn(run)).toEqual([`${one}>${leader}`]);
    expect(run.node(one).leaderId).toBe(leader);
  });

  it('record a link once, even if it is cut twice', () => {
    const run = new TestRun({ seed: 1 });
    const [cut] = run.do({ do: 'cut', from: 'S1', to: 'S2' });
    run.do({ do: 'cut', from: 'S1', to: 'S2' });
    expect(cut).toMatchObject({ kind: 'link-cut', from: 'S1', to: 'S2' });
    expect(run.world.cuts).toEqual(['S1>S2']);
    const [healed] = run.do({ do: 'heal', from: 'S1', to: 'S2' });
    expect(healed).toMatchObject({ kind: 'link-healed', from: 'S1', to: 'S2' });
    expect(run.world.cuts).toEqual([]);
  });

  it('let messages through again once the link is healed', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    const [one = ''] = run.others;
    run.do({ do: 'cut', from: run.leader, to: one });
    run.do({ do: 'heal', from: run.leader, to: one });
    run.pass(100);
    const lost = run.factsOfKind('message-lost').length;
    run.pass(1000);
    expect(run.factsOfKind('message-lost').length).toBe(lost);
  });
});

/** A run with the first candidate's two requests in flight. */
function withVoteRequestsInFlight(): TestRun {
  return new TestRun({ seed: 1 }).until(({ world }) => world.exchanges.length > 0);
}

describe('drop, delay and duplicate', () => {
  it('drop reports the loss at the time when the message would have arrived', () => {
    const run = withVoteRequestsInFlight();
    const { id, from, to, path, arrivesAt } = run.world.exchanges[0]!;
    const message = { exchange: id, from, to, path, leg: 'request' };
    expect(run.do({ do: 'drop', exchange: id })).toMatchObject([
      { kind: 'message-dropped', ...message },
    ]);
    run.pass(50);
    expect(run.factsOfKind('message-lost')).toMatchObject([{ ...message, at: arrivesAt }]);
  });

  it('delay postpones the arrival by the given time', () => {
    const run = withVoteRequestsInFlight();
    const { id, to, arrivesAt } = run.world.exchanges[0]!;
    expect(run.do({ do: 'delay', exchange: id, by: 500 })).toMatchObject([
      { kind: 'message-delayed', exchange: id, ms: 500 },
    ]);
    expect(run.world.exchanges.find((exchange) => exchange.id === id)?.arrivesAt).toBe(
      arrivesAt + 500,
    );
    run.until(({ world: { event } }) => event.kind === 'message' && event.exchange.id === id);
    expect(run.world.time).toBe(arrivesAt + 500);
    expect(run.world.event).toMatchObject({ exchange: { id, to } });
  });

  it('delay ignores a negative time', () => {
    const run = withVoteRequestsInFlight();
    const { id, arrivesAt } = run.world.exchanges[0]!;
    run.do({ do: 'delay', exchange: id, by: -500 });
    expect(run.world.exchanges.find((exchange) => exchange.id === id)?.arrivesAt).toBe(arrivesAt);
  });

  it('duplicate delivers a request twice, and the vote still counts once (§5.2)', () => {
    const run = withVoteRequestsInFlight();
    const { id, to, request } = run.world.exchanges[0]!;
    expect(run.do({ do: 'duplicate', exchange: id })).toMatchObject([
      { kind: 'message-duplicated', exchange: id },
    ]);
    const copies = run.world.exchanges.filter((exchange) => exchange.to === to);
    expect(copies.map((copy) => copy.request)).toEqual([request, request]);
    expect(new Set(copies.map((copy) => copy.id)).size).toBe(2);
    run.pass(100);
    const granted = run.factsOfKind('vote-granted').filter(({ node }) => node === to);
    expect(granted).toHaveLength(2);
    expect(run.factsOfKind('became-leader')).toMatchObject([{ votes: 2 }]);
  });

  it('delay also works on a reply', () => {
    const run = withVoteRequestsInFlight().until(({ world }) =>
      world.exchanges.some(({ phase }) => phase === 'reply'),
    );
    const { id, reply } = run.world.exchanges.find(({ phase }) => phase === 'reply')!;
    run.do({ do: 'delay', exchange: id, by: 40 });
    const later = run.world.exchanges.find((exchange) => exchange.id === id);
    expect(later?.reply?.arrivesAt).toBe((reply?.arrivesAt ?? 0) + 40);
  });

  it('drop is refused while the request is being served', () => {
    const run = new TestRun({ seed: 1 }).untilLeader();
    run.do({ do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' });
    const served = run.world.exchanges.find(({ from }) => from === CLIENT_SENDER_ID)!;
    expect(served.phase).toBe('served');
    expect(run.do({ do: 'drop', exchange: served.id })).toMatchObject([
      { kind: 'command-refused', reason: 'no-such-message' },
    ]);
  });
});
