import { describe, expect, it } from 'vitest';
import { clientsOf, nextSession } from '../../../src/core/history/clients.js';
import { begin, type Moment } from '../../../src/core/history/moment.js';
import { Run } from '../../../src/core/history/run.js';
import { complete } from '../../../src/core/raft/capabilities.js';
import { LEADER } from '../../../src/core/simulation/command.js';
import { CALL_TIMEOUT, CLIENT } from '../../../src/core/simulation/exchange.js';
import { leaderOf } from '../../../src/core/simulation/world.js';
import { command, led, pass, until } from '../../support/moments.js';

const ask = (moment: Moment, what = 'SET x = 5', to = LEADER) =>
  command(moment, { do: 'request', to, command: what });

const leaderIn = ({ world }: Moment) => leaderOf(world)?.id ?? '';
const otherThan = ({ world }: Moment, id: string) =>
  world.servers.find((server) => server.id !== id)?.id ?? '';

/** True if no calls are open. */
const answered = (moment: Moment) =>
  until(moment, ({ world }) => !world.exchanges.some(({ from }) => from === CLIENT));

/** A client waits at a leader that cannot reach the others. */
function stranded(): Moment {
  const moment = pass(led(), 50);
  const leader = leaderIn(moment);
  const others = moment.world.servers.map(({ id }) => id).filter((id) => id !== leader);
  return ask(command(moment, { do: 'partition', groups: [[leader], others] }), 'SET x = 5', leader);
}

describe('A client', () => {
  it('is shown as waiting at the node that it called', () => {
    const moment = ask(pass(led(), 50));
    const leader = leaderIn(moment);
    const waits = {
      number: 0,
      node: leader,
      command: 'SET x = 5',
      askedAt: moment.world.time,
      tries: 1,
      end: null,
    };
    expect(clientsOf(moment)).toMatchObject([waits]);
    expect(clientsOf(pass(moment, 2))).toMatchObject([waits]);
  });

  it('gets its reply when its entry is committed, and disappears soon after', () => {
    const asked = ask(pass(led(), 50));
    const done = answered(asked);
    const { time } = done.world;
    expect(clientsOf(done)).toMatchObject([{ end: { at: time, answer: 'done' } }]);
    expect(clientsOf(pass(done, 100))).toHaveLength(1);
    expect(clientsOf(pass(done, 400))).toEqual([]);
  });

  it('waits at a follower until the leader’s reply is relayed', () => {
    const moment = pass(led(), 150);
    const follower = otherThan(moment, leaderIn(moment));
    const asked = ask(moment, 'SET x = 5', follower);
    expect(clientsOf(asked)).toMatchObject([{ node: follower, end: null }]);
    expect(clientsOf(answered(asked))).toMatchObject([{ node: follower, end: { answer: 'done' } }]);
  });

  it('gets no-leader when there is no leader', () => {
    const moment = ask(begin({ seed: 1 }), 'SET x = 5', 'S2');
    expect(clientsOf(moment)).toMatchObject([
      { node: 'S2', end: { at: 0, answer: { error: 'no-leader' } } },
    ]);
  });

  it('times out at a leader in a minority', () => {
    const asked = stranded();
    const late = pass(asked, CALL_TIMEOUT - 10);
    expect(clientsOf(late)).toMatchObject([{ node: leaderIn(asked), end: null }]);
    const over = until(late, (moment) => clientsOf(moment)[0]?.end !== null);
    expect(clientsOf(over)).toMatchObject([
      { end: { at: asked.world.time + CALL_TIMEOUT, answer: { failure: 'timed-out' } } },
    ]);
  });

  it('keeps its number when it retries after a timeout', () => {
    const over = until(stranded(), (moment) => clientsOf(moment)[0]?.end !== null);
    const again = ask(pass(over, 300));
    expect(clientsOf(again)).toMatchObject([{ number: 0, tries: 2, end: null }]);
    expect(clientsOf(ask(again, 'SET y = 1'))).toMatchObject([{ tries: 2 }, { tries: 1 }]);
  });

  it('gets a new number when it repeats a request that succeeded', () => {
    const again = ask(answered(ask(pass(led(), 50))));
    expect(clientsOf(again)).toMatchObject([
      { number: 0, end: { answer: 'done' } },
      { number: 1, tries: 1, end: null },
    ]);
  });

  it('is also shown for a scripted request', () => {
    const to = { do: 'request', to: 'S1', command: 'SET x = 1' } as const;
    const moment = until(begin({ seed: 1, agenda: [{ at: 20, command: to }] }), ({ world }) => {
      return world.time >= 20;
    });
    expect(clientsOf(moment)).toMatchObject([{ node: 'S1', askedAt: 20 }]);
  });

  it('disappears when the cluster is replaced', () => {
    const another = { do: 'cluster', nodes: 5, preset: 'figure-2' } as const;
    expect(clientsOf(command(stranded(), another))).toEqual([]);
  });

  it('is the same after seeking to a moment as after playing to it', () => {
    const run = new Run({ seed: 1 });
    let { tip } = run.branch(0);
    for (const [i, every] of [600, 20, 20, 700, 200].entries()) {
      while (run.nextAt(0, tip) < (i + 1) * every) tip = run.next(0, tip);
      run.act(0, tip, {
        at: tip.world.time,
        command: { do: 'request', to: 'S1', command: `SET x = ${i % 2}` },
      });
      ({ tip } = run.branch(0));
    }
    const seen: unknown[] = [];
    let moment = run.at(0, 0);
    while (moment.world.events < tip.world.events) {
      moment = run.next(0, moment);
      seen.push(clientsOf(moment));
    }
    expect(seen.some((clients) => (clients as readonly unknown[]).length > 1)).toBe(true);
    seen.forEach((clients, i) => expect(clientsOf(run.at(0, i + 1))).toEqual(clients));
  });
});

describe('Several clients', () => {
  it('are listed in order of arrival, and each gets its reply', () => {
    let moment = pass(led(), 50);
    for (const value of [1, 2, 3]) moment = ask(moment, `SET x = ${value}`);
    expect(clientsOf(moment).map(({ number, command: what }) => [number, what])).toEqual([
      [0, 'SET x = 1'],
      [1, 'SET x = 2'],
      [2, 'SET x = 3'],
    ]);
    expect(clientsOf(answered(moment)).every(({ end }) => end?.answer === 'done')).toBe(true);
  });
});

const add = (moment: Moment, session = nextSession(moment)) =>
  command(moment, { do: 'request', to: LEADER, command: 'ADD x 1', ...session });

describe('With sessions and ReadIndex', () => {
  const first = pass(begin({ seed: 1, capabilities: complete(['sessions', 'read-index']) }), 500);

  it('the next request uses a client that is not waiting, and an unused sequence number', () => {
    expect(nextSession(add(first))).toEqual({ client: 'C2', sequence: 1 });
    expect(nextSession(answered(add(first)))).toEqual({ client: 'C1', sequence: 2 });
    const lost = command(add(first), { do: 'kill', node: leaderIn(first) });
    expect(nextSession(answered(lost))).toEqual({ client: 'C1', sequence: 2 });
  });

  it('a retry is shown as the same client with the first result', () => {
    const session = nextSession(first);
    const again = answered(add(answered(add(first)), session));
    expect(clientsOf(answered(ask(again, 'GET x')))).toMatchObject([
      { session, tries: 2, end: { result: '1' } },
      { skipsLog: true, end: { result: '1' } },
    ]);
  });
});
