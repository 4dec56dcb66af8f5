import { describe, expect, it } from 'vitest';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import type { TimedCommand } from '../../../src/core/simulation/command.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import { confirmStall } from '../../../src/teaching/model-check/confirm-stall.js';
import { createModelCluster } from '../../../src/teaching/model-check/model-cluster.js';
import { initialModelState } from '../../../src/teaching/model-check/model-state.js';
import { findStallReason } from '../../../src/teaching/model-check/stall-reason.js';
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

const elect = (node: string, at = 0): TimedCommand => ({ at, command: { do: 'time-out', node } });

const write = (at: number): TimedCommand => ({
  at,
  command: { do: 'request', to: 'S1', command: 'SET x = 1' },
});

/** No election starts by itself within the 500 ms that are examined. */
function reasonOf(edits: LineEdits, agenda: readonly TimedCommand[]) {
  const settings = { latency: [10, 10], electionTimeout: [1000, 2000] } as const;
  return runGeneratorToEnd(findStallReason({ seed: 1, edits, settings, agenda }, 0, 500));
}

describe('The reason for a stall', () => {
  const crashS3: TimedCommand = { at: 50, command: { do: 'kill', node: 'S3' } };

  it.each<[string, LineEdits, TimedCommand[], object]>([
    ['nobody starts an election', {}, [], { kind: 'no-election', isDecidedByEdit: false }],
    [
      'nobody wins',
      { vote: 'false' },
      [elect('S1')],
      { kind: 'no-winner', event: 2, isDecidedByEdit: true },
    ],
    ['the leader has no entry', {}, [elect('S1')], { kind: 'no-entry', leader: 'S1', term: 1 }],
    [
      'the second leader has no entry',
      {},
      [elect('S1'), elect('S2', 100)],
      { kind: 'no-entry', leader: 'S2', term: 2 },
    ],
    [
      'the leaders keep changing, from the third on',
      {},
      [elect('S1'), elect('S2', 100), elect('S3', 200)],
      { kind: 'changing-leaders' },
    ],
    [
      'an entry stays uncommitted',
      NEEDS_ALL_COPIES,
      [elect('S1'), crashS3, write(60)],
      { kind: 'uncommitted-entry', index: 1, entryTerm: 1, copies: 2, isDecidedByEdit: true },
    ],
    [
      'an entry stays uncommitted, without counting the copy on a crashed server',
      { commit: 'false' },
      [elect('S1'), write(30), { ...crashS3, at: 100 }],
      { kind: 'uncommitted-entry', copies: 2 },
    ],
    [
      'an entry stays uncommitted, without counting a server that lacks it',
      NEEDS_ALL_COPIES,
      [elect('S1'), { at: 50, command: { do: 'partition', groups: [['S3']] } }, write(60)],
      { kind: 'uncommitted-entry', copies: 2 },
    ],
  ])('is that %s', (_, edits, agenda, expected) => {
    expect(reasonOf(edits, agenda)).toMatchObject(expected);
  });
});
