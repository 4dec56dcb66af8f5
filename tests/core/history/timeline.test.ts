import { describe, expect, it } from 'vitest';
import { createFirstMoment, nextMoment, type Moment } from '../../../src/core/history/moment.js';
import { roleOf } from '../../../src/core/raft/node.js';
import { findLeader } from '../../../src/core/simulation/world.js';
import { applyUserCommand, firstLeaderMoment, playFor, playUntil } from '../../support/moments.js';

/** The periods of a node, as `role term`. */
function lane({ timeline, world }: Moment, id: string): readonly string[] {
  const index = world.servers.findIndex((server) => server.id === id);
  return Array.from(timeline.lanes[index] ?? [], ({ role, term }) => `${role} ${term}`);
}

describe('the lanes', () => {
  it('begin with followers in term 0', () => {
    const moment = createFirstMoment({ seed: 1 });
    for (const id of ['S1', 'S2', 'S3']) expect(lane(moment, id)).toEqual(['follower 0']);
  });

  it('show the winner as follower, candidate and leader, and the others joining its term', () => {
    const moment = playFor(firstLeaderMoment(), 60);
    const leader = findLeader(moment.world)?.id ?? '';
    expect(lane(moment, leader)).toEqual(['follower 0', 'candidate 1', 'leader 1']);
    const others = moment.world.servers.map(({ id }) => id).filter((id) => id !== leader);
    for (const id of others) expect(lane(moment, id)).toEqual(['follower 0', 'follower 1']);
  });

  it('start a period at the time of a change, and stay the same object otherwise', () => {
    const moment = firstLeaderMoment();
    const { id } = findLeader(moment.world)!;
    const index = moment.world.servers.findIndex((server) => server.id === id);
    expect(moment.timeline.lanes[index]?.last()?.from).toBe(moment.world.time);
    const later = playFor(moment, 1000);
    expect(later.timeline.lanes[index]).toBe(moment.timeline.lanes[index]);
  });

  it(
    'end with each node’s current term and role after every event of a run with faults',
    { tags: 'slow' },
    () => {
      let moment = createFirstMoment({ seed: 3, nodes: 5, settings: { loss: 0.2 } });
      const faults = ['time-out', 'kill', 'time-out', 'restart'] as const;
      for (let events = 1; events < 2000; events++) {
        moment =
          events % 40 === 0
            ? applyUserCommand(moment, {
                do: faults[(events / 40) % 4]!,
                node: `S${1 + ((events / 160) & 3)}`,
              })
            : nextMoment(moment);
        const last = moment.timeline.lanes.map((lane) => lane.last());
        const expected = moment.world.servers.map(({ node, status }) => ({
          term: node.currentTerm,
          role: status === 'down' ? status : roleOf(node),
        }));
        expect(last).toMatchObject(expected);
      }
      expect(moment.timeline.termPeriods.length).toBeGreaterThan(10);
    },
  );

  it('show a crash and a restart', () => {
    const { id } = findLeader(firstLeaderMoment().world)!;
    const killed = applyUserCommand(firstLeaderMoment(), { do: 'kill', node: id });
    expect(lane(killed, id).at(-1)).toBe('down 1');
    const back = applyUserCommand(playFor(killed, 5), { do: 'restart', node: id });
    expect(lane(back, id).at(-1)).toBe('follower 1');
  });
});

const termPeriods = ({ timeline }: Moment) =>
  [...timeline.termPeriods].map(({ term, leader }) => [term, leader]);

/** The terms of the nodes, lowest first. */
const terms = ({ world }: Moment) =>
  world.servers.map(({ node }) => node.currentTerm).toSorted((a, b) => a - b);

describe('the term periods', () => {
  it('begin with term 0 and no leader', () => {
    expect([...createFirstMoment({ seed: 1 }).timeline.termPeriods]).toEqual([
      { from: 0, event: 0, term: 0, leader: null },
    ]);
  });

  it('begin when a majority reaches a term, and get their leader when it is elected', () => {
    const firstElection = nextMoment(createFirstMoment({ seed: 1 }));
    expect(termPeriods(firstElection)).toEqual([[0, null]]);
    const joined = nextMoment(firstElection);
    expect(terms(joined)).toEqual([0, 1, 1]);
    expect(termPeriods(joined)).toEqual([
      [0, null],
      [1, null],
    ]);
    const won = firstLeaderMoment();
    expect(termPeriods(won)).toEqual([
      [0, null],
      [1, findLeader(won.world)?.id],
    ]);
    expect(won.timeline.termPeriods.at(2).from).toBe(joined.world.time);
  });

  it('ignore the terms of an isolated candidate until it rejoins', () => {
    let moment = firstLeaderMoment();
    const leader = findLeader(moment.world)!.id;
    const alone = moment.world.servers.map(({ id }) => id).find((id) => id !== leader)!;
    moment = applyUserCommand(moment, { do: 'partition', groups: [[alone]] });
    moment = playFor(moment, 2000);
    const term = moment.world.servers.find(({ id }) => id === alone)!.node.currentTerm;
    expect(term).toBeGreaterThan(3);
    expect(termPeriods(moment).at(-1)).toEqual([1, leader]);
    moment = playFor(applyUserCommand(moment, { do: 'heal-all' }), 1000);
    expect(moment.timeline.termPeriods.last()?.term).toBeGreaterThanOrEqual(term);
  });

  it('end when the leader crashes', () => {
    const { id } = findLeader(firstLeaderMoment().world)!;
    const killed = applyUserCommand(firstLeaderMoment(), { do: 'kill', node: id });
    expect(termPeriods(killed).slice(1)).toEqual([
      [1, id],
      [1, null],
    ]);
  });

  it('keep their term when most nodes forget theirs', () => {
    const origin = { seed: 1, preset: 'memory-only' } as const;
    let moment = playUntil(createFirstMoment(origin), ({ world }) => findLeader(world) !== null);
    const leader = findLeader(moment.world)!.id;
    for (const { id: node } of moment.world.servers.filter(({ id }) => id !== leader)) {
      moment = applyUserCommand(moment, { do: 'kill', node });
      moment = applyUserCommand(moment, { do: 'restart', node });
    }
    expect(terms(moment)).toEqual([0, 0, 1]);
    expect(termPeriods(moment).at(-1)).toEqual([1, leader]);
  });

  it('restart at term 0 in a new cluster', () => {
    const moment = applyUserCommand(firstLeaderMoment(), {
      do: 'cluster',
      nodes: 5,
      preset: 'figure-2',
    });
    expect(termPeriods(moment).at(-1)).toEqual([0, null]);
  });

  it('have no leader for a term with a split vote', () => {
    let moment = createFirstMoment({ seed: 5 });
    for (const node of ['S1', 'S2', 'S3'])
      moment = applyUserCommand(moment, { do: 'time-out', node });
    moment = playUntil(moment, ({ world }) => findLeader(world) !== null);
    expect(termPeriods(moment)[1]).toEqual([1, null]);
    expect(termPeriods(moment).at(-1)).toEqual([
      findLeader(moment.world)?.node.currentTerm,
      findLeader(moment.world)?.id,
    ]);
  });

  it('are not repeated for a second candidate in the same term', () => {
    let moment = createFirstMoment({ seed: 5 });
    moment = applyUserCommand(moment, { do: 'time-out', node: 'S1' });
    moment = applyUserCommand(moment, { do: 'time-out', node: 'S2' });
    expect(termPeriods(moment)).toEqual([
      [0, null],
      [1, null],
    ]);
  });

  it('of an earlier moment do not change when a leader is elected', () => {
    const firstElection = nextMoment(nextMoment(createFirstMoment({ seed: 1 })));
    playUntil(firstElection, ({ world }) => findLeader(world) !== null);
    expect(termPeriods(firstElection).at(-1)).toEqual([1, null]);
  });
});

describe('The timeline of a cluster with as many non-members as members', () => {
  it('shows the term of its leader', () => {
    const first = createFirstMoment({
      seed: 1,
      nodes: 6,
      capabilities: ['no-op', 'joint-consensus'],
      members: ['S1', 'S2', 'S3'],
    });
    const { timeline, world } = playFor(first, 1000);
    expect(timeline.termPeriods.last()).toMatchObject({ term: 1, leader: findLeader(world)?.id });
  });
});
