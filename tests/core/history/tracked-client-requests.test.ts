import { describe, expect, it } from 'vitest';
import {
  visibleClientRequests,
  findUnansweredSession,
  nextClientSequence,
} from '../../../src/core/history/tracked-client-requests.js';
import { createFirstMoment, type Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { withRequiredCapabilities } from '../../../src/core/raft/capabilities.js';
import { CURRENT_LEADER_ALIAS } from '../../../src/core/simulation/command.js';
import { EXCHANGE_TIMEOUT_MS, CLIENT_SENDER_ID } from '../../../src/core/simulation/exchange.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { applyUserCommand, firstLeaderMoment, playFor, playUntil } from '../../support/moments.js';

const sendRequest = (moment: Moment, text = 'SET x = 5', to = CURRENT_LEADER_ALIAS) =>
  applyUserCommand(moment, { do: 'request', to, command: text });

const leaderIn = ({ world }: Moment) => findLeader(world)?.id ?? '';
const otherThan = ({ world }: Moment, id: string) =>
  world.servers.find((server) => server.id !== id)?.id ?? '';

/** True if no calls are open. */
const untilAllReplied = (moment: Moment) =>
  playUntil(moment, ({ world }) => !world.exchanges.some(({ from }) => from === CLIENT_SENDER_ID));

/** A client waits at a leader that cannot reach the others. */
function clientAtIsolatedLeader(): Moment {
  const moment = playFor(firstLeaderMoment(), 50);
  const leader = leaderIn(moment);
  const others = moment.world.servers.map(({ id }) => id).filter((id) => id !== leader);
  return sendRequest(
    applyUserCommand(moment, { do: 'partition', groups: [[leader], others] }),
    'SET x = 5',
    leader,
  );
}

const sendAsA = (moment: Moment, sequence: number) =>
  applyUserCommand(untilAllReplied(moment), {
    do: 'request',
    to: CURRENT_LEADER_ALIAS,
    command: `SET x = ${sequence}`,
    client: 'A',
    sequence,
  });

describe('A client', () => {
  it('is shown as waiting at the node that it called', () => {
    const moment = sendRequest(playFor(firstLeaderMoment(), 50));
    const leader = leaderIn(moment);
    const waiting = {
      number: 0,
      node: leader,
      command: 'SET x = 5',
      askedAt: moment.world.time,
      tries: 1,
      end: null,
    };
    expect(visibleClientRequests(moment)).toMatchObject([waiting]);
    expect(visibleClientRequests(playFor(moment, 2))).toMatchObject([waiting]);
  });

  it('gets its reply when its entry is committed, and disappears soon after', () => {
    const requested = sendRequest(playFor(firstLeaderMoment(), 50));
    const done = untilAllReplied(requested);
    const { time } = done.world;
    expect(visibleClientRequests(done)).toMatchObject([{ end: { at: time, answer: 'done' } }]);
    expect(visibleClientRequests(playFor(done, 100))).toHaveLength(1);
    expect(visibleClientRequests(playFor(done, 400))).toEqual([]);
  });

  it('waits at a follower until the leader’s reply is relayed', () => {
    const moment = playFor(firstLeaderMoment(), 150);
    const follower = otherThan(moment, leaderIn(moment));
    const requested = sendRequest(moment, 'SET x = 5', follower);
    expect(visibleClientRequests(requested)).toMatchObject([{ node: follower, end: null }]);
    expect(visibleClientRequests(untilAllReplied(requested))).toMatchObject([
      { node: follower, end: { answer: 'done' } },
    ]);
  });

  it('gets no-leader when there is no leader', () => {
    const moment = sendRequest(createFirstMoment({ seed: 1 }), 'SET x = 5', 'S2');
    expect(visibleClientRequests(moment)).toMatchObject([
      { node: 'S2', end: { at: 0, answer: { error: 'no-leader' } } },
    ]);
  });

  it('times out at a leader in a minority', () => {
    const requested = clientAtIsolatedLeader();
    const late = playFor(requested, EXCHANGE_TIMEOUT_MS - 10);
    expect(visibleClientRequests(late)).toMatchObject([{ node: leaderIn(requested), end: null }]);
    const timedOut = playUntil(late, (moment) => visibleClientRequests(moment)[0]?.end !== null);
    expect(visibleClientRequests(timedOut)).toMatchObject([
      { end: { at: requested.world.time + EXCHANGE_TIMEOUT_MS, answer: { failure: 'timed-out' } } },
    ]);
  });

  it('keeps its number when it retries after a timeout', () => {
    const timedOut = playUntil(
      clientAtIsolatedLeader(),
      (moment) => visibleClientRequests(moment)[0]?.end !== null,
    );
    const again = sendRequest(playFor(timedOut, 300));
    expect(visibleClientRequests(again)).toMatchObject([{ number: 0, tries: 2, end: null }]);
    expect(visibleClientRequests(sendRequest(again, 'SET y = 1'))).toMatchObject([
      { tries: 2 },
      { tries: 1 },
    ]);
  });

  it('stays until the next request when it got no reply', () => {
    const asked = sendRequest(playFor(firstLeaderMoment(), 50));
    const late = playFor(applyUserCommand(asked, { do: 'kill', node: leaderIn(asked) }), 6000);
    expect(visibleClientRequests(late)).toMatchObject([
      { end: { answer: { failure: 'connection-reset' } } },
    ]);
    expect(visibleClientRequests(sendRequest(late, 'SET y = 1'))).toMatchObject([
      { number: 1, tries: 1 },
    ]);
    expect(visibleClientRequests(sendRequest(late))).toMatchObject([{ number: 0, tries: 2 }]);
  });

  it('gets a new number when it repeats a request that succeeded', () => {
    const again = sendRequest(untilAllReplied(sendRequest(playFor(firstLeaderMoment(), 50))));
    expect(visibleClientRequests(again)).toMatchObject([
      { number: 0, end: { answer: 'done' } },
      { number: 1, tries: 1, end: null },
    ]);
  });

  it('is shown once when it has a name and sends one request after another', () => {
    expect(
      visibleClientRequests(sendAsA(sendAsA(playFor(firstLeaderMoment(), 50), 1), 2)),
    ).toMatchObject([{ name: 'A', command: 'SET x = 2' }]);
  });

  it.each([
    ['SET x = 6', true],
    ['ADD x 1', true],
    ['DEL x', true],
    ['SET x = 5', undefined],
    ['SET y = 6', undefined],
  ])('that reads x = 5 from a server that missed %s has isStale %s', (write, isStale) => {
    const first = playFor(untilAllReplied(sendRequest(playFor(firstLeaderMoment(), 50))), 150);
    const to = otherThan(first, leaderIn(first));
    const cut = applyUserCommand(first, { do: 'partition', groups: [[to]] });
    const readAt = (moment: Moment) =>
      visibleClientRequests(
        applyUserCommand(moment, { do: 'request', to, command: 'GET x', read: 'local' }),
      ).at(-1)?.end;
    const writing = sendRequest(cut, write);
    expect(readAt(writing)?.isStale).toBeUndefined();
    const end = readAt(untilAllReplied(writing));
    expect([end?.result, end?.isStale]).toEqual(['5', isStale]);
  });

  it('is not stale if the write that its read missed was confirmed only afterwards', () => {
    const writing = sendRequest(playFor(firstLeaderMoment(), 50));
    const to = otherThan(writing, leaderIn(writing));
    const read = applyUserCommand(writing, { do: 'request', to, command: 'GET x', read: 'local' });
    const [write, get] = visibleClientRequests(untilAllReplied(read));
    expect(write?.end?.answer).toBe('done');
    expect(get?.end).toEqual({
      at: read.world.time,
      event: read.world.events,
      answer: 'done',
      result: null,
      ms: 0,
    });
  });

  it('is also shown for a scripted request', () => {
    const to = { do: 'request', to: 'S1', command: 'SET x = 1' } as const;
    const moment = playUntil(
      createFirstMoment({ seed: 1, agenda: [{ at: 20, command: to }] }),
      ({ world }) => {
        return world.time >= 20;
      },
    );
    expect(visibleClientRequests(moment)).toMatchObject([{ node: 'S1', askedAt: 20 }]);
  });

  it('disappears when the cluster is replaced', () => {
    const newCluster = { do: 'cluster', nodes: 5, preset: 'figure-2' } as const;
    expect(visibleClientRequests(applyUserCommand(clientAtIsolatedLeader(), newCluster))).toEqual(
      [],
    );
  });

  it('is the same after seeking to a moment as after playing to it', { tags: 'slow' }, () => {
    const run = new Run({ seed: 1 });
    let { tip } = run.branch(0);
    for (const [i, every] of [600, 20, 20, 700, 200].entries()) {
      while (run.nextAt(0, tip) < (i + 1) * every) tip = run.next(0, tip);
      run.addAction(0, tip, {
        at: tip.world.time,
        command: { do: 'request', to: 'S1', command: `SET x = ${i % 2}` },
      });
      ({ tip } = run.branch(0));
    }
    const expected: unknown[] = [];
    let moment = run.at(0, 0);
    while (moment.world.events < tip.world.events) {
      moment = run.next(0, moment);
      expected.push(visibleClientRequests(moment));
    }
    expect(expected.some((clients) => (clients as readonly unknown[]).length > 1)).toBe(true);
    expected.forEach((clients, i) =>
      expect(visibleClientRequests(run.at(0, i + 1))).toEqual(clients),
    );
  });
});

describe('Several clients', () => {
  it('are listed in order of arrival, and each gets its reply', () => {
    let moment = playFor(firstLeaderMoment(), 50);
    for (const value of [1, 2, 3]) moment = sendRequest(moment, `SET x = ${value}`);
    expect(
      visibleClientRequests(moment).map(({ number, command: text }) => [number, text]),
    ).toEqual([
      [0, 'SET x = 1'],
      [1, 'SET x = 2'],
      [2, 'SET x = 3'],
    ]);
    expect(
      visibleClientRequests(untilAllReplied(moment)).every(({ end }) => end?.answer === 'done'),
    ).toBe(true);
  });
});

const sendAdd = (moment: Moment, session = nextClientSequence(moment)) =>
  applyUserCommand(moment, {
    do: 'request',
    to: CURRENT_LEADER_ALIAS,
    command: 'ADD x 1',
    ...session,
  });

describe('With sessions and ReadIndex', () => {
  const first = playFor(
    createFirstMoment({
      seed: 1,
      capabilities: withRequiredCapabilities(['sessions', 'read-index']),
    }),
    500,
  );

  it('the next request uses a client that is not waiting, and an unused sequence number', () => {
    expect(nextClientSequence(sendAdd(first))).toEqual({ client: 'C2', sequence: 1 });
    expect(nextClientSequence(untilAllReplied(sendAdd(first)))).toEqual({
      client: 'C1',
      sequence: 2,
    });
    const lost = applyUserCommand(sendAdd(first), { do: 'kill', node: leaderIn(first) });
    expect(nextClientSequence(untilAllReplied(lost))).toEqual({ client: 'C1', sequence: 2 });
  });

  it('only the same command repeats the number of an unanswered request', () => {
    const asked = sendAdd(first);
    const lost = playFor(applyUserCommand(asked, { do: 'kill', node: leaderIn(first) }), 500);
    expect(findUnansweredSession(lost, 'ADD x 1')).toEqual({ client: 'C1', sequence: 1 });
    expect(findUnansweredSession(lost, 'ADD x 2')).toBeUndefined();
    expect(findUnansweredSession(asked, 'ADD x 1')).toBeUndefined();
    expect(findUnansweredSession(untilAllReplied(asked), 'ADD x 1')).toBeUndefined();
  });

  it('a retry is shown as the same client with the first result', () => {
    const session = nextClientSequence(first);
    const again = untilAllReplied(sendAdd(untilAllReplied(sendAdd(first)), session));
    expect(visibleClientRequests(untilAllReplied(sendRequest(again, 'GET x')))).toMatchObject([
      { session, tries: 2, end: { result: '1' } },
      { skipsLog: true, end: { result: '1' } },
    ]);
  });
});
