import { range } from 'd3';
import { describe, expect, it } from 'vitest';
import type { Branch } from '../../../src/core/history/run-source.js';
import { Run } from '../../../src/core/history/run.js';
import { messageKeyOf } from '../../../src/teaching/explain/message-flights.js';
import {
  collectSpaceTimeData,
  type SpaceTimeData,
} from '../../../src/teaching/explain/space-time-data.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
} from '../../../src/core/simulation/command.js';
import { isInFlight } from '../../../src/core/simulation/exchange.js';
import type { Origin, World } from '../../../src/core/simulation/world.js';

/** A run up to a time, with these commands. */
function runTo(
  end: number,
  origin: Origin,
  commands: readonly { readonly at: number; readonly command: SimulationCommand }[] = [],
): { readonly run: Run; readonly branch: Branch } {
  const run = new Run(origin);
  for (const timed of [...commands, null]) {
    let moment = run.branch(0).tip;
    while (run.nextAt(0, moment) <= (timed?.at ?? end)) moment = run.next(0, moment);
    if (timed !== null) run.addAction(0, moment, timed);
  }
  return { run, branch: run.branch(0) };
}

const EVENTFUL: Origin = {
  seed: 3,
  nodes: 5,
  settings: { loss: 0.1 },
  agenda: [
    { at: 420, command: { do: 'request', to: CURRENT_LEADER_ALIAS, command: 'SET x = 1' } },
    { at: 470, command: { do: 'cut', from: 'S1', to: 'S2' } },
    { at: 500, command: { do: 'kill', node: 'S2' } },
    { at: 640, command: { do: 'restart', node: 'S2' } },
    { at: 700, command: { do: 'time-out', node: 'S4' } },
    { at: 705, command: { do: 'kill', node: 'S4' } },
  ],
};

/** The worlds of a window: the last one before it, and all within it. */
function worldsOf(run: Run, branch: Branch, from: number, to: number): readonly World[] {
  let moment = run.atTime(branch.id, from);
  const worlds = [moment.world];
  while (moment.world.events < branch.tip.world.events) {
    moment = run.next(branch.id, moment);
    if (moment.world.time > to) break;
    worlds.push(moment.world);
  }
  return worlds;
}

const messageKeysOf = ({ exchanges }: World) => exchanges.filter(isInFlight).map(messageKeyOf);
const sorted = (legs: Iterable<string>) => [...new Set(legs)].toSorted();
const flightKeys = ({ flights }: Pick<SpaceTimeData, 'flights'>) =>
  flights.map(({ exchange }) => messageKeyOf(exchange));

describe('the messages in a time window', () => {
  const { run, branch } = runTo(1200, EVENTFUL);
  const windows = [0, 137, 300, 455, 500, 650, 700, 1000, 1190].map(
    (from) => [from, from + 130] as const,
  );

  it.each(windows)('from %i to %i ms are exactly the messages that were in flight', (from, to) => {
    const worlds = worldsOf(run, branch, from, to);
    const collected = flightKeys(collectSpaceTimeData(run, branch, from, to));
    expect(sorted(collected)).toEqual(sorted(worlds.flatMap(messageKeysOf)));
    expect(collected).toHaveLength(new Set(collected).size);
  });

  it('match the world’s messages in flight at every ms', { tags: 'slow' }, () => {
    const { flights } = collectSpaceTimeData(run, branch, 300, 900);
    for (const time of range(300, 901)) {
      const here = flights.filter(({ sentAt, endsAt }) => sentAt <= time && time < endsAt);
      const { world } = run.atTime(branch.id, time);
      expect(sorted(here.map(({ exchange }) => messageKeyOf(exchange)))).toEqual(
        sorted(messageKeysOf(world)),
      );
    }
  });

  it('have the sender, receiver, times and loss of their request or reply', () => {
    const { flights } = collectSpaceTimeData(run, branch, 0, 1200);
    expect(flights.some(({ lost }) => lost)).toBe(true);
    for (const { exchange, from, to, sentAt, arrivesAt, endsAt, lost } of flights) {
      const back = exchange.phase === 'reply';
      expect([from, to]).toEqual(
        back ? [exchange.to, exchange.from] : [exchange.from, exchange.to],
      );
      expect(sentAt).toBe(back ? exchange.reply?.sentAt : exchange.sentAt);
      expect(arrivesAt).toBe(back ? exchange.reply?.arrivesAt : exchange.arrivesAt);
      expect(endsAt).toBeLessThanOrEqual(arrivesAt);
      expect(lost).toBe(exchange.lost !== null);
    }
  });

  it('reflect a message that the user delays, duplicates and drops', () => {
    const first = runTo(320, { seed: 1 });
    const pausedAt = first.branch.tip.world.time;
    const [leg] = first.branch.tip.world.exchanges.filter(isInFlight);
    if (leg === undefined) throw new Error('nothing flies');
    const { run, branch } = runTo(700, { seed: 1 }, [
      { at: pausedAt, command: { do: 'delay', exchange: leg.id, by: 40 } },
      { at: pausedAt, command: { do: 'duplicate', exchange: leg.id } },
      { at: pausedAt, command: { do: 'drop', exchange: leg.id } },
    ]);
    const { flights } = collectSpaceTimeData(run, branch, pausedAt - 5, pausedAt + 100);
    const changed = flights.find(({ exchange }) => messageKeyOf(exchange) === messageKeyOf(leg));
    expect(changed?.lost).toBe(true);
    expect(changed?.arrivesAt).toBe(
      (leg.phase === 'reply' ? (leg.reply?.arrivesAt ?? 0) : leg.arrivesAt) + 40,
    );
    const copies = flights.filter(({ exchange }) => exchange.id > leg.id);
    expect(copies.some(({ exchange }) => exchange.to === leg.to)).toBe(true);
    const worlds = worldsOf(run, branch, pausedAt - 5, pausedAt + 100);
    expect(sorted(flightKeys({ flights }))).toEqual(sorted(worlds.flatMap(messageKeysOf)));
  });

  it('end early when the caller crashes', () => {
    const { run, branch } = runTo(700, { seed: 1 });
    const replying = worldsOf(run, branch, 0, 700).find(({ exchanges }) =>
      exchanges.some(({ phase }) => phase === 'reply'),
    );
    const reply = replying?.exchanges.find(({ phase }) => phase === 'reply');
    if (replying === undefined || reply === undefined) throw new Error('nobody has replied');
    const at = replying.time + 2;
    const cut = runTo(700, { seed: 1 }, [{ at, command: { do: 'kill', node: reply.from } }]);
    const collected = collectSpaceTimeData(cut.run, cut.branch, at - 20, at + 50).flights;
    const flight = collected.find(({ exchange }) => messageKeyOf(exchange) === messageKeyOf(reply));
    expect(flight?.endsAt).toBe(at);
    expect(flight?.arrivesAt).toBeGreaterThan(at);
  });
});

describe('the election timers of a window', () => {
  const { run, branch } = runTo(1200, EVENTFUL);

  it('match the world’s deadlines at every ms', { tags: 'slow' }, () => {
    const { timers } = collectSpaceTimeData(run, branch, 250, 800);
    for (const time of range(250, 801)) {
      for (const { id, node } of run.atTime(branch.id, time).world.servers) {
        const here = timers.filter((one) => one.node === id && one.from <= time && time < one.to);
        const deadline = node.electionTimer?.deadline;
        expect(here.map((one) => one.deadline)).toEqual(deadline === undefined ? [] : [deadline]);
      }
    }
  });

  it('record the reason for each reset', () => {
    const causes = new Set(
      collectSpaceTimeData(run, branch, 0, 1200).timers.map(({ cause }) => cause),
    );
    for (const cause of ['vote', 'heartbeat', 'append', 'election', 'start', null] as const) {
      expect(causes).toContain(cause);
    }
  });
});

describe('the events of a window', () => {
  const { run, branch } = runTo(1200, EVENTFUL);
  const { events } = collectSpaceTimeData(run, branch, 0, 1200);

  it('cover six kinds, and each has the number of its event in the run', () => {
    expect(new Set(events.map(({ kind }) => kind)).size).toBe(6);
    for (const { at, event, node, kind } of events) {
      const { world } = run.at(branch.id, event);
      expect(world.time).toBe(at);
      const server = world.servers.find(({ id }) => id === node);
      const leads = (server?.node.leadership ?? null) !== null;
      expect([kind, leads, server?.status]).toEqual([
        kind,
        kind === 'leader' || (leads && kind !== 'crash'),
        kind === 'crash' ? 'down' : 'up',
      ]);
    }
  });

  it('exclude events outside the window', () => {
    const inside = collectSpaceTimeData(run, branch, 480, 660).events;
    expect(inside).toEqual(events.filter(({ at }) => at > 480 && at <= 660));
  });
});

describe('The traffic of a window', () => {
  it('is cached until the branch grows', () => {
    const { run, branch } = runTo(400, { seed: 1 });
    const collected = collectSpaceTimeData(run, branch, 100, 400);
    expect(collectSpaceTimeData(run, run.branch(0), 100, 400)).toBe(collected);
    run.next(0, run.branch(0).tip);
    expect(collectSpaceTimeData(run, run.branch(0), 100, 400)).not.toBe(collected);
  });

  it('has no events after the end of the run, only running timers', () => {
    const { run, branch } = runTo(400, { seed: 1 });
    const { events, timers } = collectSpaceTimeData(run, branch, 5000, 5200);
    expect(events).toEqual([]);
    expect(timers.every(({ to }) => to === Infinity)).toBe(true);
  });
});
