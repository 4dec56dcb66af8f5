import { describe, expect, it } from 'vitest';
import { nextDeadline } from '../../../src/core/raft/node.js';
import {
  advanceWorldOneEvent,
  advanceWorldToTime,
} from '../../../src/core/simulation/advance-world.js';
import type { TimedCommand } from '../../../src/core/simulation/command.js';
import { DEFAULT_SETTINGS } from '../../../src/core/simulation/settings.js';
import { createWorld, nextEventAt, type World } from '../../../src/core/simulation/world.js';
import { TestRun } from '../../support/test-run.js';

/** A busy run with lost messages, crashes and requests. */
const agenda: readonly TimedCommand[] = [
  { at: 700, command: { do: 'kill', node: 'S2' } },
  { at: 500, command: { do: 'request', to: 'S1', command: 'SET x = 1' } },
  { at: 900, command: { do: 'restart', node: 'S2' } },
  { at: 650, command: { do: 'cut', from: 'S1', to: 'S3' } },
];
const busy = { seed: 42, settings: { loss: 0.05 }, agenda };

function* events(world: World, until: number): Generator<World> {
  let current = world;
  for (let count = 0; nextEventAt(current) <= until; count++) {
    if (count > 2000) throw new Error('time stands still');
    yield (current = advanceWorldOneEvent(current));
  }
}

describe('a new world', () => {
  it('has running followers in term 0 with empty logs and election timers (§5.2)', () => {
    const { servers, time, events: count } = createWorld({ seed: 1 });
    expect({ time, count }).toEqual({ time: 0, count: 0 });
    expect(servers.map(({ id, status }) => [id, status])).toEqual([
      ['S1', 'up'],
      ['S2', 'up'],
      ['S3', 'up'],
    ]);
    for (const { node } of servers) {
      expect(node).toMatchObject({ currentTerm: 0, votedFor: null, leadership: null });
      expect(node.log.length).toBe(0);
      expect(node.electionTimer?.duration).toBeGreaterThanOrEqual(150);
      expect(node.electionTimer?.duration).toBeLessThanOrEqual(300);
    }
  });

  it('gives each node all others as peers', () => {
    const { servers } = createWorld({ seed: 1, nodes: 5 });
    expect(servers[2]?.node.peers).toEqual(['S1', 'S2', 'S4', 'S5']);
  });

  it.each([0, 10, 2.5, Number.NaN])('cannot have %d nodes', (nodes) => {
    expect(() => createWorld({ seed: 1, nodes })).toThrow(RangeError);
  });

  it('merges the origin’s settings into the defaults', () => {
    const { settings } = createWorld({ seed: 1, settings: { loss: 0.5 } });
    expect(settings).toEqual({ ...DEFAULT_SETTINGS, loss: 0.5 });
  });
});

describe('the same seed and the same commands', () => {
  it('lead to the same worlds at every event', { tags: 'slow' }, () => {
    const one = events(createWorld(busy), 3000);
    const two = events(createWorld(busy), 3000);
    let count = 0;
    for (const world of one) {
      expect(two.next().value).toEqual(world);
      count++;
    }
    expect(two.next().done).toBe(true);
    expect(count).toBeGreaterThan(100);
  });

  it('lead to different worlds if only the seed changes', () => {
    const [one, other] = [1, 2].map((seed) =>
      [...events(createWorld({ ...busy, seed }), 1000)].at(-1),
    );
    expect(one?.servers).not.toEqual(other?.servers);
  });

  it('never mutate the exchanges of an earlier world', () => {
    // Each copy is made before the next event is computed.
    const copies = Array.from(events(createWorld(busy), 1000), ({ exchanges }) => ({
      exchanges,
      copy: structuredClone(exchanges),
    }));
    for (const { exchanges, copy } of copies) expect(exchanges).toEqual(copy);
  });
});

describe('an event', () => {
  it('happens at the announced time, and raises the event count by one', () => {
    let before = createWorld(busy);
    for (const world of events(before, 2000)) {
      expect(world.time).toBe(nextEventAt(before));
      expect(world.time).toBeGreaterThanOrEqual(before.time);
      expect(world.events).toBe(before.events + 1);
      expect(['timer', 'message', 'command']).toContain(world.event.kind);
      before = world;
    }
  });

  it('at exactly the target time is included when the world advances to that time', () => {
    const all = [...events(createWorld(busy), 1000)];
    const middle = all[Math.floor(all.length / 2)]!;
    const last = all.findLast(({ time }) => time === middle.time);
    expect(advanceWorldToTime(createWorld(busy), middle.time)).toEqual(last);
  });

  it('happens at whole milliseconds', () => {
    for (const { time } of events(createWorld(busy), 2000)) expect(time % 1).toBe(0);
  });

  it('for a timer makes the node with the earliest deadline act', () => {
    const world = createWorld({ seed: 3 });
    const first = Math.min(...world.servers.map(({ node }) => nextDeadline(node)));
    const { event, time } = advanceWorldOneEvent(world);
    const node = world.servers.find((server) => nextDeadline(server.node) === first);
    expect(time).toBe(first);
    expect(event).toMatchObject({ kind: 'timer', node: node?.id });
    expect(event.facts[0]).toMatchObject({ kind: 'election-started', node: node?.id, term: 1 });
  });

  it('for a message names the first open exchange', () => {
    const world = advanceWorldOneEvent(createWorld({ seed: 3 }));
    const exchange = world.exchanges[0];
    expect(advanceWorldOneEvent(world).event).toMatchObject({ kind: 'message', exchange });
  });

  it('never happens when every process is down', () => {
    const run = new TestRun({ seed: 1 });
    for (const node of ['S1', 'S2', 'S3']) run.do({ do: 'kill', node });
    run.pass(10);
    expect(nextEventAt(run.world)).toBe(Infinity);
    expect(advanceWorldOneEvent(run.world)).toBe(run.world);
  });
});

describe('the agenda', () => {
  it('runs its commands at their times, in any given order', () => {
    const run = new TestRun(busy).pass(1000);
    const carriedOut = (['client-asked', 'link-cut', 'killed', 'restarted'] as const).map((kind) =>
      run.factsOfKind(kind).map(({ at }) => at),
    );
    expect(carriedOut).toEqual([[500], [650], [700], [900]]);
    expect(run.world.agenda).toEqual([]);
  });

  it('runs before a timer that is due at the same time', () => {
    const deadline = nextEventAt(createWorld({ seed: 5 }));
    const node = advanceWorldOneEvent(createWorld({ seed: 5 })).event;
    if (node.kind !== 'timer') throw new Error('the first event is a timer');
    const kill: TimedCommand = { at: deadline, command: { do: 'kill', node: node.node } };
    const { time, event } = advanceWorldOneEvent(createWorld({ seed: 5, agenda: [kill] }));
    expect({ time, kind: event.kind }).toEqual({ time: deadline, kind: 'command' });
  });

  it('keeps only the commands that are still to come', () => {
    const world = [...events(createWorld(busy), 600)].at(-1);
    expect(world?.agenda.map(({ at }) => at)).toEqual([650, 700, 900]);
  });
});
