// @module-tag slow
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  playFaultScript,
  arbitraryFaultScript,
  type FaultScript,
} from '../../support/fault-scripts.js';
import { checkProgress } from '../../support/progress.js';
import { runProperty } from '../../support/run-property.js';
import { SEED } from '../../support/seed.js';

/** Fails with everything needed to repeat the failure: the seed, and the shortest failing script. */
async function assertForAll(numRuns: number, check: (script: FaultScript) => void): Promise<void> {
  const { failed, counterexample, errorInstance } = await runProperty(
    fc.property(arbitraryFaultScript, check),
    { numRuns },
  );
  if (!failed) return;
  const shrunk = JSON.stringify(counterexample?.[0]);
  throw new Error(`SEED=${SEED} ${String(errorInstance)}\n${shrunk}`, { cause: errorInstance });
}

describe(`random faults (SEED=${SEED})`, { timeout: 600_000 }, () => {
  it('never violate safety or make a node panic', async () => {
    const occurred = new Set<string>();
    await assertForAll(160, (script) => {
      const run = playFaultScript(script);
      expect(run.safety.violations).toEqual([]);
      expect(run.factsOfKind('panicked')).toEqual([]);
      for (const fact of run.facts) {
        occurred.add(fact.kind);
        if (fact.kind === 'call-failed') occurred.add(fact.failure);
        if ('reason' in fact && fact.reason) occurred.add(fact.reason);
      }
    });
    // Ensures that the test is meaningful.
    const decisions = 'committed entries-deleted next-index-lowered votes-requested-again';
    const refusals = 'stale-term already-voted log-behind no-entry other-term';
    const tooLate = 'older-term election-over message-lost';
    const failures = 'connection-refused timed-out';
    const faults =
      'partitioned message-held thawed clock-set link-set timers-met message-delivered';
    for (const kind of [decisions, refusals, tooLate, failures, faults].join(' ').split(' ')) {
      expect(occurred).toContain(kind);
    }
  });

  it('leave a cluster that makes progress once they are healed', async () => {
    await assertForAll(15, (script) => {
      expect(checkProgress(playFaultScript(script), script.seed)).toEqual([]);
    });
  });
});
