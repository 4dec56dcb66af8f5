import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { nextMoment, createFirstMoment, type Moment } from '../../../src/core/history/moment.js';
import { findLeader, findServer } from '../../../src/core/simulation/world.js';
import { PersistentList } from '../../../src/core/util/persistent-list.js';
import { enStory } from '../../../src/i18n/en/story.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatStoryEvent } from '../../../src/i18n/format-story-event.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import { mainEventsOf, NO_MAIN_EVENTS } from '../../../src/teaching/story/main-events.js';
import {
  OUTLINE_LIMITS,
  STORY_LIMITS,
  type MergeLimits,
} from '../../../src/teaching/story/merge-events.js';
import { effectiveStoryFilter, filterOfScope } from '../../../src/teaching/story/story-filter.js';
import { toLetteredStops } from '../../../src/teaching/scenarios/story-items.js';
import { applyUserCommand, firstLeaderMoment, playFor } from '../../support/moments.js';

const elected = firstLeaderMoment();
const leader = findLeader(elected.world)?.id ?? '';
const follower = leader === 'S1' ? 'S2' : 'S1';

function afterWrites(from: Moment, count: number): Moment {
  let moment = from;
  for (let i = 1; i <= count; i++) {
    moment = applyUserCommand(moment, { do: 'request', to: 'leader', command: `SET x = ${i}` });
    moment = playFor(moment, 120);
  }
  return moment;
}

const sentences = ({ feed }: Moment): readonly string[] =>
  mainEventsOf(feed).items.map((item) => formatStoryEvent(item, enStory, en.facts).text);

const { lines } = enStory;
const written = (from: number, to: number, first: number, last: number) =>
  lines.entries(from, to, [`x = ${first}`, `x = ${last}`].slice(0, to - from + 1));
const committed = (from: number, to: number, first = from, last = to) =>
  lines.committed(written(from, to, first, last), to - from + 1);

const write = (moment: Moment, to: string, command: string) =>
  applyUserCommand(moment, { do: 'request', to, command });

describe('The main events', () => {
  it('follow a write from its request to its copies and its commit', () => {
    expect(sentences(afterWrites(elected, 1)).slice(1)).toEqual([
      enStory.lines.elected(leader, 1),
      enStory.lines.request('x = 1', leader),
      lines.stored(['S1', 'S2'], written(1, 1, 1, 1)),
      committed(1, 1),
    ]);
  });

  it.each([
    [1, 'have it'],
    [2, 'have them'],
  ])('say who has the %i entries of one commit', (count, ending) => {
    const commit = mainEventsOf(afterWrites(elected, 1).feed).items.at(-1)!;
    const item = { ...commit, entries: { ...commit.entries!, to: count } };
    expect(formatStoryEvent(item, enStory, en.facts).detail).toContain(`2 of 3 servers ${ending}`);
  });

  it('merge consecutive commits and their requests into one line', () => {
    expect(sentences(afterWrites(elected, 30)).slice(2)).toEqual([committed(1, 30)]);
  });

  it('keep each of five writes in the Story tab, although an outline merges them', () => {
    const { feed } = afterWrites(elected, 5);
    const commitsWith = (limits: MergeLimits) =>
      mainEventsOf(feed, NO_MAIN_EVENTS, limits).items.filter(({ kind }) => kind === 'commit');
    expect(commitsWith(STORY_LIMITS)).toHaveLength(5);
    expect(commitsWith(OUTLINE_LIMITS)).toHaveLength(1);
  });

  it('start a new group after a crash, and omit messages that fail to reach the server', () => {
    const crashed = applyUserCommand(afterWrites(elected, 5), { do: 'kill', node: follower });
    expect(sentences(afterWrites(crashed, 5)).slice(2)).toEqual([
      committed(1, 5),
      `You crashed ${follower}`,
      committed(6, 10, 1, 5),
    ]);
  });

  it('say that a restarted follower catches up', () => {
    const crashed = applyUserCommand(afterWrites(elected, 2), { do: 'kill', node: follower });
    const back = applyUserCommand(afterWrites(crashed, 5), { do: 'restart', node: follower });
    expect(sentences(playFor(back, 300)).slice(-2)).toEqual([
      `You restarted ${follower}`,
      lines.catchesUp(follower, written(3, 7, 1, 5)),
    ]);
  });

  it('keep a write to a deposed leader when the new leader’s commits are merged', () => {
    const cut = playFor(applyUserCommand(elected, { do: 'partition', groups: [[leader]] }), 800);
    expect(sentences(afterWrites(write(cut, leader, 'SET lost = 7'), 6)).slice(-2)).toEqual([
      lines.request('lost = 7', leader),
      committed(1, 6),
    ]);
  });

  it('do not merge the commits of two leaders', () => {
    const commit = { kind: 'committed', rule: 'leaders-4', copies: 2, clusterSize: 3 } as const;
    const feed = PersistentList.of(
      ['S1', 'S2', 'S2', 'S2', 'S2'].map((node, i) => ({
        at: i,
        event: i + 1,
        fact: { ...commit, node, from: i, to: i + 1 },
      })),
    );
    expect(mainEventsOf(feed).items).toMatchObject([
      { nodes: ['S1'], entries: { from: 1, to: 1 } },
      { nodes: ['S2'], entries: { from: 2, to: 5 } },
    ]);
  });

  it.each([
    ['commits', 0],
    ['has no majority', 4],
  ])('stay short while automatic requests go to a leader that %s', { tags: 'slow' }, (_, count) => {
    let moment = playFor(createFirstMoment({ seed: 1, nodes: 7 }), 500);
    const followers = moment.world.servers.filter(({ node }) => node.leadership === null);
    for (const { id } of followers.slice(0, count))
      moment = applyUserCommand(moment, { do: 'kill', node: id });
    const { length } = sentences(moment);
    moment = applyUserCommand(moment, { do: 'stream', to: 'leader', every: 15 });
    for (let i = 0; i < 30; i++) moment = playFor(moment, 100);
    expect(sentences(moment).length - length).toBeLessThan(15);
  });

  it('merge the elections of a server that cannot win', () => {
    let moment = elected;
    for (const { id } of elected.world.servers)
      if (id !== follower) moment = applyUserCommand(moment, { do: 'kill', node: id });
    moment = playFor(moment, 4000);
    const term = findServer(moment.world, follower)?.node.currentTerm ?? 0;
    expect(sentences(moment).at(-1)).toBe(enStory.lines.elections(term - 1));
  });

  it('keep the same array while only heartbeats are sent', () => {
    const quiet = playFor(elected, 200);
    const known = mainEventsOf(quiet.feed);
    expect(mainEventsOf(playFor(quiet, 500).feed, known).items).toBe(known.items);
  });

  it('are recomputed for another branch', () => {
    const known = mainEventsOf(afterWrites(elected, 2).feed);
    const { feed } = playFor(applyUserCommand(elected, { do: 'kill', node: leader }), 1500);
    expect(mainEventsOf(feed, known).items).toEqual(mainEventsOf(feed).items);
  });

  describe('of a long run', () => {
    const streaming = applyUserCommand(elected, { do: 'stream', every: 100, to: 'leader' });

    it.each([0, 0.5])(
      'do not depend on the branches seen before, with faults of strength %s',
      { tags: 'slow' },
      async (strength) => {
        const moments = [applyUserCommand(streaming, { do: 'weather', strength })];
        while (moments.length < 3000) moments.push(nextMoment(moments.at(-1)!));
        let known = NO_MAIN_EVENTS;
        await fc.assert(
          fc.property(fc.nat(2999), fc.nat(800), (fork, ms) => {
            const { feed } = playFor(
              applyUserCommand(moments[fork]!, { do: 'time-out', node: 'S1' }),
              ms,
            );
            known = mainEventsOf(feed, known);
            expect(known.items).toEqual(mainEventsOf(feed).items);
          }),
          { numRuns: 40 },
        );
      },
    );

    it('keep their older items when the last events are undone', () => {
      const before = playFor(streaming, 10_000);
      const known = mainEventsOf(playFor(before, 500).feed);
      expect(mainEventsOf(before.feed, known).items[0]).toBe(known.items[0]);
    });
  });

  it.each(['storm', 'figure-8', 'with-snapshots', 'two-majorities'] as const)(
    'are the same when computed incrementally, and name only committed entries: %s',
    { tags: 'slow' },
    (name) => {
      let moment = createFirstMoment(loadScenario(name).run.origin);
      let known = NO_MAIN_EVENTS;
      const claims: (readonly [said: unknown, actual: unknown])[] = [];
      for (let i = 0; i < 1500; i++) {
        moment = nextMoment(moment);
        known = mainEventsOf(moment.feed, known);
        for (const { fact, event, entries } of known.items) {
          const command = entries?.commands?.[1];
          if (fact.kind !== 'committed' || event !== moment.world.events) continue;
          const node = findServer(moment.world, fact.node)?.node;
          claims.push([true, (node?.commitIndex ?? 0) >= fact.to]);
          if (command !== undefined && node?.log.has(fact.to) === true)
            claims.push([command, node.log.at(fact.to).command]);
        }
      }
      expect(claims).not.toEqual([]);
      expect(claims.filter(([said, actual]) => said !== actual)).toEqual([]);
      expect(known.items).toEqual(mainEventsOf(moment.feed).items);
    },
  );
});

it('Stops are numbered in the order of their times', () => {
  const stops = toLetteredStops({ b: 20, a: 10 });
  expect(stops.map(({ number, name }) => [number, name])).toEqual([
    [1, '(a)'],
    [2, '(b)'],
  ]);
});

describe('The Story’s filter', () => {
  it('shows the stops by default, and the main events if there are none', () => {
    expect(effectiveStoryFilter(null, true, []).scope).toBe('stops');
    expect(effectiveStoryFilter(filterOfScope('stops'), false, []).scope).toBe('main');
  });

  it('forgets a server that a smaller cluster does not have', () => {
    const picked = { scope: 'all', node: 'S5', topic: 'log' } as const;
    expect(effectiveStoryFilter(picked, false, ['S1'])).toEqual({ ...picked, node: null });
  });
});
