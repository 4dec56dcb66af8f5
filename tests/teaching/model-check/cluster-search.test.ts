import { describe, expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { ClusterSearch } from '../../../src/teaching/model-check/cluster-search.js';
import { searchForCounterexample } from '../../../src/teaching/model-check/find-counterexample.js';

/** Searches the levels up to `steps`, and returns the search with the number of steps of each level's counterexample. */
function searchLevels(edits: LineEdits, steps: number, looksForStall = false) {
  const search = new ClusterSearch(3, edits, []);
  const found = Array.from(
    { length: steps },
    (_, i) => runGeneratorToEnd(search.searchLevel(i + 1, looksForStall))?.steps.length,
  );
  return { search, found };
}

describe('The exhaustive search of one cluster size', () => {
  it('clears each level in which the original rules are safe', () => {
    const { search, found } = searchLevels({}, 2);
    expect(found).toEqual([undefined, undefined]);
    expect(search).toMatchObject({ clearedSteps: 2, crash: null, stall: null });
  });

  it('does not clear the level of a counterexample', () => {
    const { search, found } = searchLevels({ vote: 'true' }, 2);
    expect(found).toEqual([undefined, 2]);
    expect(search.clearedSteps).toBe(1);
  });

  it('does not search a level again', () => {
    const { search } = searchLevels({ vote: 'true' }, 1);
    expect(runGeneratorToEnd(search.searchLevel(1, false))).toBeNull();
    expect(search.clearedSteps).toBe(1);
  });

  it('sets the shortest crash aside, and goes on', { tags: 'slow' }, () => {
    const { search, found } = searchLevels(
      { 'log-matches': 'log[prevLogIndex].term = prevLogTerm' },
      4,
    );
    expect(found.filter((steps) => steps !== undefined)).toEqual([]);
    expect(search.crash?.violation).toBe('panic');
    expect(search.crash?.steps).toHaveLength(3);
    expect(search.clearedSteps).toBe(4);
  });

  it.each([true, false])('finds a stall only if it is asked to: %s', (looksForStall) => {
    const { search } = searchLevels({ majority: 'n' }, 1, looksForStall);
    expect(search.stall !== null).toBe(looksForStall);
  });
});

it(
  'A search ends with the shortest counterexample, in the first cluster size that has it',
  { tags: 'slow' },
  () => {
    const query = { edits: { vote: 'true' }, capabilities: [], nodes: [3, 5] };
    const { broken, stall } = runGeneratorToEnd(searchForCounterexample(query));
    expect(broken).toMatchObject({ violation: 'election-safety', origin: { nodes: 3 } });
    expect(broken?.steps).toHaveLength(2);
    expect(stall).toBeNull();
  },
);
