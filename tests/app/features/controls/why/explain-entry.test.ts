import { expect, it } from 'vitest';
import {
  explainCurrentEvent,
  explainEntry,
  clickedEntryExplanation,
} from '../../../../../src/app/features/controls/why/explain-actions.js';
import { createRaftarium } from '../../../../../src/app/store/store.js';
import { loadScenario } from '../../../../../src/teaching/scenarios/load-scenario.js';
import { returningVisitorPreferences } from '../../../../support/preferences.js';

it.each([0, 5])(
  'Every entry from an initial disk is explained after %i events',
  { tags: 'slow' },
  (events) => {
    const raftarium = createRaftarium(
      loadScenario('figure-7').run.origin,
      returningVisitorPreferences,
    );
    for (let i = 0; i < events; i++) raftarium.stepEvent();
    const given = raftarium.run().at(0, 0).world.servers;
    expect(given.some(({ node }) => node.log.length > 0)).toBe(true);
    for (const { id, node } of given) {
      for (let index = 1; index <= node.log.length; index++) {
        explainEntry(raftarium, id, index);
        const state = raftarium.store.getState();
        expect(state.causalChain).toMatchObject({ effect: 0, entry: { node: id, index } });
        expect(clickedEntryExplanation(state)).toMatchObject({ index });
      }
    }
  },
);

it('“Why?” on an outcome explains the event that led to it', () => {
  const raftarium = createRaftarium({ seed: 1, nodes: 3 }, returningVisitorPreferences);
  raftarium.dispatch({ do: 'time-out', node: 'S1' });
  raftarium.seekBy(100);
  raftarium.dispatch({ do: 'kill', node: 'S1' });
  raftarium.seekBy(2000);
  explainCurrentEvent(raftarium);
  const { causalChain, branch } = raftarium.store.getState();
  const { event } = raftarium.run().at(branch.id, causalChain?.effect ?? 0).world;
  expect(event.facts).toContainEqual(
    expect.objectContaining({ kind: 'became-leader', node: expect.stringMatching(/S[23]/) }),
  );
});
