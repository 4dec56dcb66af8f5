import { describe, expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import {
  BreadthFirstSearcher,
  movesTo,
  type SearchPath,
} from '../../../src/teaching/model-check/breadth-first-searcher.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';
import { hashModelState } from '../../../src/teaching/model-check/state-hash.js';

const searcherOf = (edits: LineEdits, steps: number, withFaults = false) =>
  new BreadthFirstSearcher({ cluster: createModelCluster(3, edits, []), steps, withFaults });

const nextLevelOf = (searcher: BreadthFirstSearcher): readonly SearchPath[] =>
  [...searcher.searchNextLevel()].filter((path) => path !== null);

const actionsOf = (path: SearchPath) => movesTo(path).map(({ action }) => action.what);

describe('The breadth-first search', () => {
  it('keeps one first election for each number of voters, whichever server starts it', () => {
    const elections = nextLevelOf(searcherOf({}, 2)).filter(
      ({ last }) => last?.action.what === 'time-out',
    );
    const voters = elections.map(({ state }) =>
      state.servers.flatMap(({ node }) => (node.votedFor === null ? [] : node.id)).join(),
    );
    expect(voters).toEqual(['S1', 'S1,S2', 'S1,S2,S3']);
  });

  it('does not return to a state of an earlier level', () => {
    const searcher = searcherOf({}, 3);
    const paths = [...nextLevelOf(searcher), ...nextLevelOf(searcher)];
    expect(new Set(paths.map(({ state }) => hashModelState(state))).size).toBe(paths.length);
    expect(paths.map(actionsOf)).toContainEqual(['time-out', 'request']);
  });

  it('yields only violations at its last level, and then ends', () => {
    const searcher = searcherOf({ vote: 'true' }, 2);
    expect(nextLevelOf(searcher).filter(({ state }) => state.violation !== null)).toEqual([]);
    expect(searcher).toMatchObject({ depth: 1, canGrow: true });
    const last = nextLevelOf(searcher);
    expect(new Set(last.map(({ state }) => state.violation))).toEqual(new Set(['election-safety']));
    expect(actionsOf(last[0]!)).toEqual(['time-out', 'time-out']);
    expect(searcher).toMatchObject({ depth: 2, canGrow: false });
  });

  it.each([true, false])('delays messages only in a search with faults: %s', (withFaults) => {
    const paths = nextLevelOf(searcherOf({}, 2, withFaults));
    expect(paths.some(({ state }) => state.late !== null)).toBe(withFaults);
  });

  it.each([true, false])(
    'overlaps writes only in a search with faults: %s',
    { tags: 'slow' },
    (withFaults) => {
      const searcher = searcherOf({}, 3, withFaults);
      nextLevelOf(searcher);
      expect(nextLevelOf(searcher).flatMap(actionsOf).includes('two-requests')).toBe(withFaults);
    },
  );

  it('pauses within a level that has nothing to report', () => {
    const searcher = searcherOf({}, 2);
    nextLevelOf(searcher);
    expect(new Set(searcher.searchNextLevel())).toEqual(new Set([null]));
  });
});
