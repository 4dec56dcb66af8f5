// @module-tag slow
import { describe, expect, it } from 'vitest';
import type { Divergence } from '../../../src/external/judge/finding.js';
import { judgeTexts } from '../../support/traces.js';
import { recordGeneratedRun } from './generated-runs.js';
import { DESIGNS, type Mistake, type Trait } from './generated-server.js';

/* A sample of what `soak.ts` measures. */

const errorKindsOf = (trait: Trait, seed: number): ReadonlySet<Divergence['kind']> =>
  new Set(
    judgeTexts(recordGeneratedRun(trait, seed)).findings.flatMap(({ weight, divergence }) =>
      weight === 'remark' ? [] : divergence.kind,
    ),
  );

/** Mistakes, each with the finding that describes it and a seed in which it takes effect. */
const MISTAKES: readonly (readonly [Mistake, Divergence['kind'], seed: number])[] = [
  ['needs-all-votes', 'majority-unused', 1],
  ['gives-up-on-refusal', 'candidacy-dropped', 1],
  ['skips-a-voter', 'voter-unasked', 1],
  ['candidate-never-retries', 'election-overdue', 1],
  ['election-keeps-timer', 'election-hurried', 1],
  ['denies-equal-log', 'vote-denied', 1],
  ['refusal-uses-vote', 'vote-wasted', 1],
  ['refusal-ignores-term', 'term-ignored', 2],
  ['leader-times-out', 'leadership-dropped', 1],
  ['rejection-deposes', 'leadership-dropped', 1],
  ['rejects-conflicts', 'refused-needlessly', 1],
  ['commit-needs-all', 'leader-commit-overdue', 1],
  ['heartbeat-keeps-commit', 'follower-commit-overdue', 1],
  ['heartbeat-omits-commit', 'commit-unsent', 1],
  ['commit-follows-leader', 'commit-lowered', 1],
  ['sends-only-on-command', 'entries-unsent', 1],
  ['goes-forward', 'refused-again', 1],
  ['follower-never-applies', 'apply-overdue', 1],
  ['restarts-committed', 'commit-gained', 1],
  ['restarts-applied', 'commit-gained', 1],
  ['restarts-leading', 'restarted-as-leader', 1],
  ['restarts-with-vote', 'vote-gained', 1],
  ['restarts-with-double-log', 'entry-gained', 1],
  ['restarts-ahead', 'term-gained', 1],
  ['leader-never-saves', 'log-forgotten', 1],
];

describe('a recording of generated servers under faults', () => {
  it.each(MISTAKES)('reports the mistake %s as %s', (mistake, kind, seed) => {
    expect(errorKindsOf(mistake, seed)).toContain(kind);
  });

  it.each(DESIGNS)('has no errors with the correct design %s', (design) => {
    expect([...errorKindsOf(design, 1), ...errorKindsOf(design, 2)]).toEqual([]);
  });
});
