import { describe, expect, it } from 'vitest';
import { SavedRunReplayer } from '../../src/core/history/saved-run-replayer.js';
import { enScenarios } from '../../src/i18n/en/scenarios.js';
import { loadScenario } from '../../src/teaching/scenarios/load-scenario.js';
import type { ScenarioName } from '../../src/teaching/scenarios/scenario-names.js';
import { findLeader, type World } from '../../src/core/simulation/world.js';

/**
 * The statements of a caption about its run: the leader of each term, the nodes that have a value in their logs, and
 * whether the leader has committed it.
 */
interface CaptionFacts {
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

const CAPTIONS: Readonly<Partial<Record<ScenarioName, Readonly<Record<string, CaptionFacts>>>>> = {
  'figure-8': { a, b, c, d: { ...b, term: 5, on: ['S2', 'S3', 'S4', 'S5'] } },
  'figure-8-saved': { a, b, c, e: { ...c, value: 'x = 4', isCommitted: true } },
  'figure-8-mistake': { a, b, c: { ...c, isCommitted: true } },
  retry: {
    a: { ...first, value: 'x = 1', on: ['S1', 'S2', 'S3'] },
    b: { ...first, value: 'x = 2', on: three },
    c: { ...first, value: 'x = 1', on: three },
  },
};

function captionFactsIn(world: World, value: string): CaptionFacts {
  const leader = findLeader(world);
  const has = (from: number, to: number) => (server: World['servers'][number]) =>
    server.node.log.slice(from, to).some(({ command }) => command === `SET ${value}`);
  return {
    leads: leader?.id ?? '',
    term: leader?.node.currentTerm ?? 0,
    value,
    on: world.servers
      .filter((server) => has(1, server.node.log.length)(server))
      .map(({ id }) => id),
    isCommitted: leader !== null && has(1, leader.node.commitIndex)(leader),
  };
}

const bookmarksByScenario = (all: object) =>
  Object.entries(all).map(([name, expected]) => [name, Object.keys(expected as object)]);

describe('The captions at a scenario’s bookmarks', () => {
  it('all have an expected state in this test', () => {
    expect(bookmarksByScenario(CAPTIONS)).toEqual(bookmarksByScenario(enScenarios.captions));
  });

  it.each(Object.entries(CAPTIONS) as [ScenarioName, Readonly<Record<string, CaptionFacts>>][])(
    'match the state of the run in %s',
    (name, captions) => {
      const { run: data, subject } = loadScenario(name);
      const { run } = SavedRunReplayer.of(data);
      let moment = run.at(0, 0);
      for (const [bookmark, expected] of Object.entries(captions)) {
        const time = subject?.marks?.[bookmark] ?? NaN;
        while (run.nextAt(0, moment) <= time) moment = run.next(0, moment);
        expect([bookmark, moment.world.time]).toEqual([bookmark, time]);
        expect([bookmark, captionFactsIn(moment.world, expected.value)]).toEqual([
          bookmark,
          expected,
        ]);
      }
    },
  );
});
