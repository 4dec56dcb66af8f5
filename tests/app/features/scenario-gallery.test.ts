import { describe, expect, it } from 'vitest';
import {
  STARTER_SCENARIOS,
  LISTED_TOPICS,
  searchGallery,
  sectionsFound,
  type NonChallengeScenarioName,
} from '../../../src/app/features/scenarios/gallery-search.js';
import { openScenario } from '../../../src/app/features/scenarios/open-scenario.js';
import { watchNextSuggestionFor } from '../../../src/app/features/scenarios/scenario-sequels.js';
import {
  COMPARISON_THUMBNAILS,
  SCENARIO_THUMBNAILS,
  type Thumbnail,
} from '../../../src/app/features/scenarios/thumbnails.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { CAPABILITY_NAMES } from '../../../src/core/raft/capabilities.js';
import { SCENARIOS_BY_TOPIC } from '../../../src/teaching/scenarios/scenario-names.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const found = (query: string): readonly string[] => Object.values(searchGallery(query)).flat();

describe('The gallery', () => {
  it('has a card for each comparison, and none for its halves', () => {
    const cards = searchGallery('');
    expect(cards.comparisons).toEqual(CAPABILITY_NAMES);
    expect(LISTED_TOPICS.flatMap((topic) => cards[topic])).toEqual(
      Object.values(SCENARIOS_BY_TOPIC)
        .flat()
        .filter((name) => !/^with(out)?-/.test(name)),
    );
  });

  it.each([
    ['snapshot', 'snapshots'],
    ['快照', 'snapshots'],
    ['pre-vote', 'pre-vote'],
    ['PreVote', 'pre-vote'],
    ['noop', 'no-op'],
    ['预投票', 'pre-vote'],
    ['etcd', 'real-etcd'],
    [' crash  LEADER ', 'leader-crash'],
    ['分区', 'partition'],
  ])('finds "%s"', (query, name) => {
    expect(found(query)).toContain(name);
    expect(found(query)).not.toContain('single-node');
  });

  it('puts matching titles first', () => {
    expect(sectionsFound('catches').slice(0, 2)).toEqual(['log', 'comparisons']);
    expect(searchGallery('leader').elections[0]).toBe('leader-crash');
  });

  it('finds nothing if one word is missing, and treats symbols as text', () => {
    expect([...found('leader paxos'), ...found('.*[')]).toEqual([]);
  });
});

const thumbnails = [
  ...Object.entries(SCENARIO_THUMBNAILS),
  ...Object.entries(COMPARISON_THUMBNAILS).flatMap(([name, pair]) =>
    Object.entries(pair).map(([side, parts]) => [`${side}-${name}`, parts]),
  ),
] as [NonChallengeScenarioName, Thumbnail][];

it.each(thumbnails)('The picture on the card of %s agrees with its run', (name, parts) => {
  const raftarium = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  openScenario(raftarium, name, false);
  raftarium.goToStop(raftarium.store.getState().subject!.outline!.stops.at(-1)!);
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

it('The first six scenarios lead to each other, and a half leads to its comparison', () => {
  expect(STARTER_SCENARIOS.map((name) => watchNextSuggestionFor(name)?.name)).toEqual([
    ...STARTER_SCENARIOS.slice(1),
    'figure-8-saved',
  ]);
  expect(watchNextSuggestionFor('with-learners')).toEqual({ kind: 'comparison', name: 'learners' });
  expect(watchNextSuggestionFor('removed-server')).toBeNull();
});
