import { expect, it } from 'vitest';
import {
  STARTER_SCENARIOS,
  type NonChallengeScenarioName,
} from '../../../../../src/app/features/course/scenarios/scenario-order.js';
import { openScenario } from '../../../../../src/app/features/course/scenarios/open-scenario.js';
import { watchNextSuggestionFor } from '../../../../../src/app/features/course/scenarios/scenario-sequels.js';
import {
  COMPARISON_THUMBNAILS,
  SCENARIO_THUMBNAILS,
  type Thumbnail,
} from '../../../../../src/app/features/explore/gallery/thumbnails.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

const thumbnails = [
  ...Object.entries(SCENARIO_THUMBNAILS),
  ...Object.entries(COMPARISON_THUMBNAILS).flatMap(([name, pair]) =>
    Object.entries(pair).map(([side, parts]) => [`${side}-${name}`, parts]),
  ),
] as [NonChallengeScenarioName, Thumbnail][];

it.each(thumbnails)('The thumbnail of %s matches its run', { tags: 'slow' }, (name, parts) => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openScenario(raftarium, name);
  raftarium.goToStop(raftarium.store.getState().runDescription!.outline!.stops.at(-1)!);
  const { timeline, world } = raftarium.playhead().moment;
  const leaders = timeline.lanes
    .flatMap((lane, i) =>
      [...lane]
        .filter(({ role }) => role === 'leader')
        .map(({ term }) => [term, `S${i + 1}`] as const),
    )
    .toSorted(([a], [b]) => a - b);
  const drawn = parts
    .filter(({ kind }) => kind === 'leader')
    .map(({ term, label }) => [term, label]);
  expect(drawn).toEqual(drawn.length === 0 ? [] : leaders);
  const entryTerms = parts.filter(({ kind }) => kind === 'entry').map(({ term }) => term);
  const logTerms = world.servers.map(({ node }) =>
    Array.from(
      { length: node.log.length - node.log.start },
      (_, i) => node.log.at(node.log.start + i + 1).term,
    ).join(),
  );
  expect(logTerms.some((terms) => terms.startsWith(entryTerms.join()))).toBe(true);
});

it('Each Start here scenario suggests the next, and a capability scenario suggests its comparison', () => {
  expect(STARTER_SCENARIOS.map((name) => watchNextSuggestionFor(name)?.name)).toEqual([
    ...STARTER_SCENARIOS.slice(1),
    'figure-8-saved',
  ]);
  expect(watchNextSuggestionFor('with-learners')).toEqual({ kind: 'comparison', name: 'learners' });
  expect(watchNextSuggestionFor('removed-server')).toBeNull();
});
