import { describe, expect, it } from 'vitest';
import type { Origin } from '../../../src/core/simulation/world.js';
import { summarizeQuiet } from '../../../src/teaching/spans/quiet-summary.js';
import { crash, isolate, playWithLeader, type Move } from '../../support/short-runs.js';

/** Summarizes the `ms` after some moves. A server that is cut off at once times out at 230 ms, 430 ms, and so on. */
function summaryAfter(moves: readonly Move[], ms: number, cluster: Partial<Origin> = {}) {
  const origin = { ...cluster, settings: { electionTimeout: [200, 200] } } as const;
  return summarizeQuiet(playWithLeader(moves, origin), playWithLeader([...moves, ms], origin), ms);
}

describe('The summary of a quiet stretch', () => {
  it('names the leader only if it has sent a heartbeat', () => {
    expect([69, 70].map((ms) => summaryAfter([], ms).leaders)).toEqual([[], ['S1']]);
  });

  it('does not name a leader that has no followers', () => {
    expect(summaryAfter([], 200, { nodes: 1 }).leaders).toEqual([]);
  });

  it('counts the elections in the stretch, and names each candidate once', () => {
    expect(summaryAfter([crash('S1'), isolate('S3'), 580], 400)).toEqual({
      ms: 400,
      leaders: [],
      elections: 4,
      candidates: ['S2', 'S3'],
      preCandidates: [],
    });
  });

  it.each([
    ['starts', 550],
    ['repeats', 650],
  ])('names a server that %s a pre-vote', (_, start) => {
    expect(summaryAfter([isolate('S3'), start], 100, { capabilities: ['pre-vote'] })).toMatchObject(
      {
        elections: 0,
        preCandidates: ['S3'],
      },
    );
  });
});
