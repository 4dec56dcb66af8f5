import { describe, expect, it } from 'vitest';
import { visibleTallies } from '../../../src/teaching/annotations/server-annotations.js';
import { scenarioAt } from '../../support/opened-scenario.js';
import { currentHeadline } from '../../../src/app/diagrams/headline/current-headline.js';
import { createRaftarium, type Raftarium } from '../../../src/app/store/store.js';
import { findSplitOfTerm } from '../../../src/core/history/record/term-outcomes.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { en } from '../../../src/i18n/en/words.js';
import { returningVisitorPreferences } from '../../support/preferences.js';
import { Reader } from '../../support/reader.js';
import { outcomePattern } from '../../support/words.js';
import { findCurrentSplit } from '../../../src/teaching/explain/current-split.js';

function fiveServersAfter(commands: readonly SimulationCommand[], seed = 1): Raftarium {
  const page = createRaftarium({ seed, nodes: 5 }, returningVisitorPreferences, {
    lingersAtStops: false,
    pausesAtEnd: false,
  });
  for (const command of commands) page.dispatch(command);
  return page;
}

const TWO_VOTES_EACH: readonly SimulationCommand[] = [
  { do: 'time-out', node: 'S1' },
  { do: 'time-out', node: 'S2' },
  { do: 'deliver', exchange: 2 },
  { do: 'deliver', exchange: 7 },
];

describe.each([
  ['down', { do: 'kill', node: 'S5' }],
  ['cut off', { do: 'partition', groups: [['S5']] }],
] as const)('A 2:2 vote with the fifth server %s', (_, fault) => {
  const sentence = outcomePattern('split-without', { absent: 'S5', term: 1 });

  it('is shown as split in the headline and tallies when stepping', () => {
    const page = fiveServersAfter([fault, ...TWO_VOTES_EACH]);
    page.stepOver(1);
    expect(currentHeadline(page.store.getState(), en).why).not.toMatch(sentence);
    page.stepOver(1);
    const state = page.store.getState();
    expect(currentHeadline(state, en).title).toMatch(sentence);
    expect(
      state.highlight?.latest.annotations.filter(({ kind }) => kind === 'tally'),
    ).toMatchObject([{ result: 'split' }, { result: 'split' }]);
  });

  it('is shown as split in the headline during playback', () => {
    const page = fiveServersAfter([fault, ...TWO_VOTES_EACH]);
    page.play();
    const reader = new Reader(page, en);
    reader.watch(10_000);
    expect(reader.titles).toContainEqual(expect.stringMatching(sentence));
  });

  it('is split in Votes, whether the fault comes first or last', () => {
    const results = [[fault, ...TWO_VOTES_EACH], [...TWO_VOTES_EACH, fault], TWO_VOTES_EACH].map(
      (commands) => {
        const page = fiveServersAfter(commands);
        page.stepOver(1);
        return findSplitOfTerm(page.playhead().moment, 1) !== null;
      },
    );
    expect(results).toEqual([true, true, false]);
  });
});

describe('A vote in which all five servers are candidates', () => {
  it.each([1, 2, 3])(
    'plays all refusals within seven seconds with seed %i',
    { tags: 'slow' },
    (seed) => {
      const page = fiveServersAfter([{ do: 'meet' }], seed);
      page.play();
      const reader = new Reader(page, en);
      reader.watch(60_000, ({ moment }) => moment.votes.length > 0);
      expect(
        reader.watch(60_000, ({ moment }) => moment.world.exchanges.length === 0),
      ).toBeLessThan(7000);
    },
  );

  it('still counts a server that voted for itself and then crashed', () => {
    const page = fiveServersAfter([{ do: 'meet' }]);
    page.seekBy(220);
    page.dispatch({ do: 'kill', node: 'S1' });
    expect(findCurrentSplit(page.playhead().moment)?.candidates).toEqual([
      'S1',
      'S2',
      'S3',
      'S4',
      'S5',
    ]);
  });
});

it.each([
  [333, 'open'],
  [356, 'split'],
])('At %i ms, the tallies of the split after a crash are %s', (time, result) => {
  const { moment, highlight } = scenarioAt('split-after-crash', time).store.getState();
  expect(visibleTallies(moment.world, highlight, moment)).toMatchObject([{ result }, { result }]);
});
