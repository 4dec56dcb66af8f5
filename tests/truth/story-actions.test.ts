// @module-tag slow
/* Checks that Story has every action, and the end of every write, against the commands and the servers' logs. */
import { expect, it } from 'vitest';
import { firstMomentOfWorld, momentFromNextWorld } from '../../src/core/history/moment.js';
import type { World } from '../../src/core/simulation/world.js';
import { runCount } from '../support/sample-size.js';
import { SEED } from '../support/seed.js';
import {
  heal,
  isolate,
  lose,
  momentsOfMoves,
  timeOut,
  USUAL_TIMEOUTS,
  write,
} from '../support/short-runs.js';
import { formatStoryRow, listStoryRows, readStory } from '../support/story-rows.js';
import { createRandom, randomRuns } from './runs.js';

/** True for a command that must have a row. Automatic requests and a run's first crashes are no actions. */
function isListed({ event, stream, time }: World): boolean {
  if (event.kind !== 'command' || event.by === 'weather') return false;
  const { command, by, facts } = event;
  const [first] = facts;
  if (first?.kind === 'command-refused')
    return command.do === 'request' && first.reason === 'no-leader' && (by === 'you' || !stream);
  if (by === 'you') return true;
  if (command.do === 'request') return stream === null;
  return command.do !== 'deliver' && (command.do !== 'kill' || time > 0);
}

it('Story counts every command once, and credits only the user’s to the user', () => {
  const failures: string[] = [];
  for (const { name, worlds } of randomRuns(SEED * 10_000, runCount(30, 300))) {
    // A world is repeated while every server is down.
    const [first, ...later] = new Set(worlds);
    const moment = later.reduce(momentFromNextWorld, firstMomentOfWorld(first!));
    const rows = listStoryRows(moment).filter((row) => 'fact' in row);
    const commands = later.filter(isListed).map(({ event, events }) => ({ ...event, events }));
    const deliveries = commands.filter(({ facts }) => facts[0]?.kind === 'message-delivered');
    const actions = commands.filter((one) => !deliveries.includes(one));
    let delivered = 0;
    for (const row of rows) {
      const { text, detail = '' } = formatStoryRow(row);
      const own = later.filter(({ events }) => events === row.first.event || events === row.event);
      if (/^You\b/.test(text) && !own.every(({ event }) => 'by' in event && event.by === 'you'))
        failures.push(`${name}: “${text}” was not the user`);
      if (text.startsWith('You delivered'))
        delivered += Number(/ (\d+) messages$/.exec(text)?.[1] ?? 1);
      const repeats = /(\d+)×$/.exec(detail)?.[1];
      const between = actions.filter(
        ({ events }) => row.first.event <= events && events <= row.event,
      );
      if (repeats !== undefined && Number(repeats) !== between.length)
        failures.push(`${name}: “${text}” did not happen ${repeats} times`);
    }
    if (delivered !== deliveries.length) failures.push(`${name}: ${delivered} deliveries`);
    for (const { events, facts } of actions) {
      const hasRow = rows.some(
        (row) =>
          !row.isAutomatic &&
          row.fact.kind === facts[0]?.kind &&
          row.first.event <= events &&
          events <= row.event,
      );
      if (!hasRow) failures.push(`${name}: event ${events}, ${facts[0]?.kind}, has no row`);
    }
  }
  expect(failures).toEqual([]);
});

const logsOf = ({ servers }: World) =>
  servers.map(({ node }) => node.log.slice(1).map(({ command }) => command.slice(4)));

/** Lists the values that Story calls committed. "x = 1 … x = 3" implies the writes between them in the log. */
function committedIn(story: readonly string[], log: readonly string[]): readonly string[] {
  return story
    .filter((row) => / (?:is|are) committed/.test(row))
    .flatMap((row) => {
      const names = row.match(/x = \d+/g) ?? [];
      const [first, last] = names.map((name) => log.indexOf(name));
      if (row.includes('…')) return log.slice(first, last! + 1);
      const count = Number(/^(\d+) writes/.exec(row)?.[1] ?? 0);
      return count > 0 ? [`${count} writes`] : names;
    });
}

it('Under message loss, Story says what became of each write', () => {
  const seen = new Set<string>();
  for (let seed = SEED * 10_000; seed < SEED * 10_000 + runCount(40, 400); seed++) {
    const random = createRandom(seed);
    const to = (): string => random.pick(['leader', 'leader', 'S2']);
    // Only a later write can settle those of an earlier term.
    const moments = [
      ...momentsOfMoves(
        [
          timeOut('S1'),
          50,
          lose(0.3),
          // Loss alone seldom loses a write.
          seed % 4 === 0 ? isolate('S1') : random.integerBelow(500),
          ...[1, 2, 3].flatMap((value) => [write(value, to()), random.integerBelow(60)]),
          1500,
          lose(0),
          heal,
          1000,
          { do: 'request', to: 'leader', command: 'SET y = 1' },
          1500,
        ],
        { seed, nodes: 5, ...USUAL_TIMEOUTS },
      ),
    ];
    const stored = new Set(moments.flatMap(({ world }) => logsOf(world).flat()));
    const end = moments.at(-1)!;
    const log = logsOf(end.world)[0]!.slice(0, end.world.servers[0]!.node.commitIndex);
    const story = readStory(end);
    const committed = committedIn(story, log);
    for (const name of ['x = 1', 'x = 2', 'x = 3']) {
      const says = (pattern: RegExp): boolean =>
        story.some((row) => row.includes(name) && pattern.test(row));
      const fate = log.includes(name) ? 'committed' : stored.has(name) ? 'lost' : 'never stored';
      seen.add(fate);
      const told = {
        committed: committed.includes(name) || committed.includes('4 writes'),
        lost: says(/ (?:is|are) lost/),
        hasEnded: fate !== 'never stored' || says(/the request was|gives up/),
      };
      expect({ seed, name, ...told }).toEqual({
        seed,
        name,
        committed: fate === 'committed',
        lost: fate === 'lost',
        hasEnded: true,
      });
    }
  }
  expect([...seen].toSorted()).toEqual(['committed', 'lost', 'never stored']);
});
