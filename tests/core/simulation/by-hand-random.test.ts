import { describe, expect, it } from 'vitest';
import { BUG_EDITS } from '../../../src/core/edits/bugs.js';
import type { LineEdits } from '../../../src/core/edits/editable-lines.js';
import type { CapabilityName } from '../../../src/core/raft/capabilities.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { checkByHand } from '../../support/by-hand/check-by-hand.js';
import { randomCluster } from '../../support/driven-runs.js';
import { SEED } from '../../support/seed.js';

/** Returns the first problem in random runs, with its seed. `npm run soak -- --by-hand` shrinks it to a file. */
function findProblem(origins: readonly Origin[]): string | null {
  for (const origin of origins) {
    const { problem } = checkByHand(origin);
    if (problem !== null) return `seed ${origin.seed}: ${problem}`;
  }
  return null;
}

const clusters = (
  length: number,
  capabilities?: readonly CapabilityName[],
  firstSeed = SEED,
): readonly Origin[] =>
  Array.from({ length }, (_, i) => randomCluster(firstSeed + i, capabilities));

const withEdits = (origins: readonly Origin[], edits: LineEdits): readonly Origin[] =>
  origins.map((origin) => ({ ...origin, edits }));

const RUNS_WITH_READS = 100;

describe('correct Raft, driven by hand at random', { tags: 'slow' }, () => {
  it('is safe and recovers, with any capabilities', () => {
    expect(findProblem(clusters(1040))).toBeNull();
  });

  it('returns no stale value by ReadIndex', () => {
    expect(findProblem(clusters(RUNS_WITH_READS, ['read-index']))).toBeNull();
  });
});

describe('the checks of runs by hand', () => {
  it('find the stale read if a reply from the same millisecond confirms a read', () => {
    const origins = clusters(RUNS_WITH_READS, ['read-index'], 1);
    const edits = { 'confirms-read': 'heardAt ≥ askedAt' };
    expect(findProblem(withEdits(origins, edits))).toContain('stale read');
  });

  it.each<[problem: string, CapabilityName[], LineEdits]>([
    ['stale read', ['lease-reads'], { lease: '10 * electionTimeout' }],
    ['Leader Completeness', [], BUG_EDITS['no-up-to-date-check']],
    ['wrong value', ['sessions'], BUG_EDITS['sessions-of-the-leader']],
    ['crash', [], BUG_EDITS['no-bounds-check']],
    ['no leader', [], { vote: 'false' }],
    ['no write on every member', [], { 'follower-commit': 'commitIndex' }],
  ])('report "%s" when an edit causes it', { tags: 'slow' }, (problem, capabilities, edits) => {
    expect(findProblem(withEdits(clusters(500, capabilities, 1), edits))).toContain(problem);
  });
});
