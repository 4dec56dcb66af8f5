import { describe, expect, it } from 'vitest';
import { Replay } from '../../src/core/history/replay.js';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import { scenarioCalled } from '../../src/teaching/scenarios/library.js';
import type { ScenarioName } from '../../src/teaching/scenarios/names.js';
import { leaderOf, type World } from '../../src/core/simulation/world.js';

/**
 * The statements of a caption about its run: the leader of each term, the nodes that have a value in their logs, and
 * whether the leader has committed it.
 */
interface Said {
  readonly leads: string;
  readonly term: number;
  readonly value: string;
  readonly on: readonly string[];
  readonly isCommitted: boolean;
}

const a = { leads: 'S1', term: 2, value: 'x = 2', on: ['S1', 'S2'], isCommitted: false };
const b = { leads: 'S5', term: 3, value: 'x = 3', on: ['S5'], isCommitted: false };
const c = { ...a, term: 4, on: ['S1', 'S2', 'S3'] };
const three = ['S1', 'S2', 'S3'];
const first = { leads: 'S3', term: 1, isCommitted: true };

const CAPTIONS: Readonly<Partial<Record<ScenarioName, Readonly<Record<string, Said>>>>> = {
  'figure-8': { a, b, c, d: { ...b, term: 5, on: ['S2', 'S3', 'S4', 'S5'] } },
  'figure-8-saved': { a, b, c, e: { ...c, value: 'x = 4', isCommitted: true } },
  'figure-8-mistake': { a, b, c: { ...c, isCommitted: true } },
  retry: {
    a: { ...first, value: 'x = 1', on: ['S1', 'S2', 'S3'] },
    b: { ...first, value: 'x = 2', on: three },
    c: { ...first, value: 'x = 1', on: three },
  },
};

function standingIn(world: World, value: string): Said {
  const leader = leaderOf(world);
  const has = (from: number, to: number) => (one: World['servers'][number]) =>
    one.node.log.slice(from, to).some(({ command }) => command === `SET ${value}`);
  return {
    leads: leader?.id ?? '',
    term: leader?.node.currentTerm ?? 0,
    value,
    on: world.servers.filter((one) => has(1, one.node.log.length)(one)).map(({ id }) => id),
    isCommitted: leader !== null && has(1, leader.node.commitIndex)(leader),
  };
}

const letters = (all: object) =>
  Object.entries(all).map(([name, said]) => [name, Object.keys(said as object)]);

describe('The captions at a scenario’s bookmarks', () => {
  it('all have an expected state in this test', () => {
    expect(letters(CAPTIONS)).toEqual(letters(enScenarios.captions));
  });

  it.each(Object.entries(CAPTIONS) as [ScenarioName, Readonly<Record<string, Said>>][])(
    'match the state of the run in %s',
    (name, captions) => {
      const { run: data, subject } = scenarioCalled(name);
      const { run } = Replay.of(data);
      let moment = run.at(0, 0);
      for (const [letter, said] of Object.entries(captions)) {
        const time = subject?.marks?.[letter] ?? NaN;
        while (run.nextAt(0, moment) <= time) moment = run.next(0, moment);
        expect([letter, moment.world.time]).toEqual([letter, time]);
        expect([letter, standingIn(moment.world, said.value)]).toEqual([letter, said]);
      }
    },
  );
});
