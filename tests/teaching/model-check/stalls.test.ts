import { describe, expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { confirmStall } from '../../../src/teaching/model-check/confirm-stall.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';
import { initialModelState } from '../../../src/teaching/model-check/model-state.js';
import { findStuckMajorities } from '../../../src/teaching/model-check/stuck-majorities.js';

const NEEDS_ALL_VOTES = { majority: 'n' };
const NEEDS_ALL_COPIES = { commit: 'count(matchIndex[i] ≥ N) ≥ n and log[N].term = currentTerm' };

const stuckWith = (edits: LineEdits, seen = new Set<string>()) => [
  ...findStuckMajorities(initialModelState(createModelCluster(3, edits, [])), seen),
];

describe('The majorities that cannot commit in a new cluster', () => {
  it.each<[string, LineEdits, number[][]]>([
    ['none under the original rules', {}, []],
    ['one pair for all pairs, if every vote is needed', NEEDS_ALL_VOTES, [[0, 1]]],
    ['that pair, if every copy is needed', NEEDS_ALL_COPIES, [[0, 1]]],
    [
      'all servers too, if nobody votes',
      { vote: 'false' },
      [
        [0, 1, 2],
        [0, 1],
      ],
    ],
    ['none if the servers crash instead', { commit: 'log[N + 1].term = currentTerm' }, []],
  ])('are %s', (_, edits, expected) => {
    expect(stuckWith(edits)).toEqual(expected);
  });

  it('are not reported twice', () => {
    const seen = new Set<string>();
    expect([stuckWith(NEEDS_ALL_VOTES, seen), stuckWith(NEEDS_ALL_VOTES, seen)]).toEqual([
      [[0, 1]],
      [],
    ]);
  });
});

const confirmWith = (edits: LineEdits, majority: readonly number[]) =>
  runGeneratorToEnd(confirmStall(createModelCluster(3, edits, []), [], majority));

describe('A suspected stall', () => {
  it.each([
    [NEEDS_ALL_VOTES, 'no-leader'],
    [NEEDS_ALL_COPIES, 'no-commit'],
  ])('is confirmed for two of three servers with %j, as %s', (edits, kind) => {
    expect(confirmWith(edits, [0, 2])).toMatchObject({
      kind,
      majority: ['S1', 'S3'],
      crashed: ['S2'],
    });
  });

  it.each<[string, LineEdits, number[]]>([
    ['the servers commit after all', NEEDS_ALL_VOTES, [0, 1, 2]],
    ['the original rules commit nothing either', NEEDS_ALL_VOTES, [0]],
    ['a server crashes by its own error', { commit: 'log[N + 1].term = currentTerm' }, [0, 1]],
  ])('is dismissed if %s', (_, edits, majority) => {
    expect(confirmWith(edits, majority)).toBeNull();
  });
});
