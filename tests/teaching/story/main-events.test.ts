import { describe, expect, it } from 'vitest';
import { nextMoment, createFirstMoment, type Moment } from '../../../src/core/history/moment.js';
import { findLeader, findServer } from '../../../src/core/simulation/world.js';
import { enStory } from '../../../src/i18n/en/story.js';
import { en } from '../../../src/i18n/en/words.js';
import { formatStoryEvent } from '../../../src/i18n/format-story-event.js';
import { loadScenario } from '../../../src/teaching/scenarios/load-scenario.js';
import { mainEventsOf, NO_MAIN_EVENTS } from '../../../src/teaching/story/main-events.js';
import { effectiveStoryFilter, filterOfScope } from '../../../src/teaching/story/story-filter.js';
import { stopsFromMarks } from '../../../src/teaching/story/story-items.js';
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

describe('The main events', () => {
  it('name the request that a commit covers', () => {
    expect(sentences(afterWrites(elected, 1)).slice(1)).toEqual([
      enStory.lines.elected(leader, 1),
      enStory.lines.request('x = 1', leader),
      enStory.lines.requestCommitted('x = 1'),
    ]);
  });

  it('merge a run of commits, with its requests, into one line', () => {
    expect(sentences(afterWrites(elected, 30)).slice(2)).toEqual([
      enStory.lines.entriesCommitted(1, 30),
    ]);
  });

  it('start a new run after a crash, and leave out the messages that fail to reach the server', () => {
    const crashed = applyUserCommand(afterWrites(elected, 5), { do: 'kill', node: follower });
    expect(sentences(afterWrites(crashed, 5)).slice(2)).toEqual([
      enStory.lines.entriesCommitted(1, 5),
      `You crashed ${follower}`,
      enStory.lines.entriesCommitted(6, 10),
    ]);
  });

  it('merge the elections of a server that cannot win', () => {
    let moment = elected;
    for (const { id } of elected.world.servers)
      if (id !== follower) moment = applyUserCommand(moment, { do: 'kill', node: id });
    moment = playFor(moment, 4000);
    const term = findServer(moment.world, follower)?.node.currentTerm ?? 0;
    expect(sentences(moment).at(-1)).toBe(enStory.lines.elections(term - 1));
  });

  it('keep their identity while only heartbeats are sent', () => {
    const quiet = playFor(elected, 200);
    const known = mainEventsOf(quiet.feed);
    expect(mainEventsOf(playFor(quiet, 500).feed, known).items).toBe(known.items);
  });

  it('start again for another branch', () => {
    const known = mainEventsOf(afterWrites(elected, 2).feed);
    const { feed } = playFor(applyUserCommand(elected, { do: 'kill', node: leader }), 1500);
    expect(mainEventsOf(feed, known).items).toEqual(mainEventsOf(feed).items);
  });

  it.each(['storm', 'figure-8', 'with-snapshots', 'two-majorities'] as const)(
    'are the same event by event, and name only committed entries: %s',
    (name) => {
      let moment = createFirstMoment(loadScenario(name).run.origin);
      let known = NO_MAIN_EVENTS;
      const claims: (readonly [said: unknown, actual: unknown])[] = [];
      for (let i = 0; i < 1500; i++) {
        moment = nextMoment(moment);
        known = mainEventsOf(moment.feed, known);
        for (const { fact, event, command } of known.items) {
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
  const stops = stopsFromMarks({ b: 20, a: 10 });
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
