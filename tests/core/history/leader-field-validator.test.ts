import { describe, expect, it } from 'vitest';
import { fileProblemWords, formatFileWarnings } from '../../../src/i18n/catalogs/file-problems.js';
import { parseScenario } from '../../../src/formats/run-file.js';

const voter = { currentTerm: 2, votedFor: 'S1', log: [1] };

function open(file: object) {
  const result = parseScenario({ seed: 1, ...file });
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  const { ignored = [], value } = result;
  return {
    origin: value.run.origin,
    notes: formatFileWarnings({ ignored, difference: null }, fileProblemWords.en),
  };
}

describe.each([
  ['unknown-server', 'S9', {}],
  ['unknown-server', 1, {}],
  ['unknown-server', null, {}],
  ['not-a-voter', 'S1', { capabilities: ['single-server'], members: ['S2', 'S3'] }],
  ['only-voter', 'S1', { nodes: 1 }],
  ['term-zero', 'S1', {}],
  ['no-own-vote', 'S1', { disks: [{ log: [1] }] }],
  ['lacks-own-entry', 'S1', { disks: [voter, voter, { log: [1, 2] }] }],
  ['too-few-votes', 'S1', { disks: [voter] }],
  ['behind-voters', 'S1', { disks: [voter, { ...voter, log: [1, 1] }] }],
])('a leader with the problem %s (%s)', (cause, leader, rest) => {
  const cluster = { ...rest, leader };

  it('is rejected with its cause in version 5', () => {
    expect(parseScenario({ raftarium: 5, seed: 1, cluster })).toMatchObject({
      problems: [{ path: 'cluster.leader', cause }],
    });
  });

  it('is ignored with a note in earlier versions', () => {
    for (const raftarium of [1, 2, 3, 4])
      expect(open({ raftarium, cluster })).toEqual({
        origin: open({ raftarium, cluster: rest }).origin,
        notes: [expect.stringContaining('ignores them: cluster.leader.')],
      });
  });

  it('is ignored in a later run of a version 4 lesson', () => {
    expect(open({ raftarium: 4, next: [{ seed: 1, cluster }] }).notes).toEqual([
      expect.stringContaining('ignores them: next[0].cluster.leader.'),
    ]);
  });
});

it('uses a valid leader in every version', () => {
  const cluster = { leader: 'S1', disks: [voter, voter] };
  const origin = { leader: 'S1' };
  for (const raftarium of [1, 5])
    expect(open({ raftarium, cluster })).toMatchObject({ origin, notes: [] });
});
