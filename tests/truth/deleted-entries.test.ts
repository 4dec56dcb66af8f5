// @module-tag slow
import { expect, it } from 'vitest';
import { visibleStruckOutEntries } from '../../src/app/store/playback/visible-highlight.js';
import { findServer } from '../../src/core/simulation/world.js';
import { scenarioAt } from '../support/opened-scenario.js';

it.each([
  'figure-7',
  'figure-8',
  'conflicting-tail',
  'minority-leader',
  'with-fast-backup',
] as const)(
  'Stepping through %s crosses out exactly what a log has lost, and never a second time',
  (name) => {
    const page = scenarioAt(name);
    const end = page.store.getState().runDescription!.outline!.stops.at(-1)!.at;
    let deletions = 0;
    while (page.playhead().time < end) {
      const before = page.store.getState();
      page.stepEvent();
      const state = page.store.getState();
      const shown = visibleStruckOutEntries(before).map(({ node, index }) => `${node} ${index}`);
      for (const { id, node } of state.moment.world.servers) {
        const lost = [...findServer(before.moment.world, id)!.node.log].filter(
          ({ term }, i) => !node.log.has(i + 1) || node.log.at(i + 1).term !== term,
        );
        const appeared = visibleStruckOutEntries(state)
          .filter((strike) => strike.node === id && !shown.includes(`${id} ${strike.index}`))
          .flatMap(({ entry, following }) => [entry, ...following]);
        expect(appeared, `${id} at ${state.moment.world.time} ms`).toEqual(lost);
        deletions += lost.length;
      }
    }
    expect(deletions).toBeGreaterThan(0);
  },
);

it.each([
  [323, ['S6', 'S7']],
  [410, []],
  [445, ['S4', 'S5']],
])('The stop of Figure 7 at %i ms crosses out the deletions that its text names', (at, servers) => {
  const state = scenarioAt('figure-7', at).store.getState();
  expect(
    visibleStruckOutEntries(state)
      .map(({ node }) => node)
      .toSorted(),
  ).toEqual(servers);
});
