import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { BranchOfRun } from '../../src/core/history/repeat-branch.js';
import { Run } from '../../src/core/history/run.js';
import { isInFlight } from '../../src/core/simulation/exchange.js';
import type { SetupChange } from '../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../src/core/util/progress-generators.js';
import { compareSetups } from '../../src/teaching/comparison/compare-setups.js';
import { compareOrThrow, playOwnRun } from '../support/compared-runs.js';
import { arbitraryMixedScript, playMixedScript } from '../support/mixed-runs.js';
import { arbitraryFaultyOrigin } from '../support/random-runs.js';
import { runCount } from '../support/sample-size.js';
import { checkComparison, SENTENCE_KINDS, type CheckedComparison } from './compared-runs-claims.js';
import { STAGED_COMPARISONS } from './compared-runs-examples.js';
import { arbitraryChange, arbitraryComparisonInput, compareInput } from './compared-runs-inputs.js';

/** Checks a run that may choose messages by hand. If they have no counterparts, there are no texts to check. */
function findProblems(own: BranchOfRun, change: SetupChange): readonly string[] {
  const comparison = runGeneratorToEnd(compareSetups(own, change));
  if (comparison === 'chosen-messages') return [];
  if (typeof comparison === 'string') throw new Error(`not repeatable: ${comparison}`);
  return checkComparison(comparison).problems;
}

/** The user elects a leader and commits a write by hand. A second write is committed by the clock. */
function checkRunByHand(): CheckedComparison {
  const run = new Run({ seed: 5 });
  const tip = () => run.branch(0).tip;
  function deliverAll(): void {
    for (let next; (next = tip().world.exchanges.find(isInFlight));)
      run.addAction(0, tip(), { at: 0, command: { do: 'deliver', exchange: next.id } });
  }
  const write = { do: 'request', to: 'S1', command: 'SET y = 1' } as const;
  run.addAction(0, tip(), { at: 0, command: { do: 'time-out', node: 'S1' } });
  deliverAll();
  run.addAction(0, tip(), { at: 0, command: write });
  deliverAll();
  run.addAction(0, tip(), { at: 0, command: { ...write, command: 'SET y = 2' } });
  return checkComparison(compareOrThrow({ run, branch: 0 }, { preset: 'memory-only' }));
}

describe('The rows of two compared runs', () => {
  it('are true in staged runs, which produce every kind of sentence', () => {
    const kinds = new Set<string>();
    for (const [i, example] of STAGED_COMPARISONS.entries()) {
      const checked = checkComparison(compareInput(example));
      expect.soft(checked.problems, `example ${i}`).toEqual([]);
      expect.soft(checked.texts.join('\n'), `example ${i}`).toContain(example.says);
      for (const kind of checked.kinds) kinds.add(kind);
    }
    const byHand = checkRunByHand();
    expect(byHand.problems).toEqual([]);
    expect(SENTENCE_KINDS.filter((kind) => !kinds.has(kind) && !byHand.kinds.has(kind))).toEqual(
      [],
    );
  });

  it('are true after random actions of a user', async () => {
    await fc.assert(
      fc.property(arbitraryComparisonInput, (input) => {
        expect(checkComparison(compareInput(input)).problems).toEqual([]);
      }),
      { numRuns: runCount(25, 1500) },
    );
  });

  it('are true of a scripted run in which the user has not acted', async () => {
    await fc.assert(
      fc.property(arbitraryFaultyOrigin, arbitraryChange, (origin, change) => {
        expect(
          findProblems(
            playOwnRun(origin, () => []),
            change,
          ),
        ).toEqual([]);
      }),
      { numRuns: runCount(4, 300) },
    );
  });

  it('are true of a run that the user plays by hand', async () => {
    await fc.assert(
      fc.property(arbitraryMixedScript, arbitraryChange, (script, change) => {
        const page = playMixedScript(script);
        expect(findProblems({ run: page.run(), branch: page.branch().id }, change)).toEqual([]);
      }),
      { numRuns: runCount(10, 500) },
    );
  });
});

it(
  'Two compared runs nearly always have the same leader at the first action',
  { tags: 'slow' },
  async () => {
    const inputs = await fc.sample(arbitraryComparisonInput, { seed: 1, numRuns: 80 });
    const results = inputs.flatMap(
      (input) => checkComparison(compareInput(input)).hasSameLeader ?? [],
    );
    expect(results.length).toBeGreaterThan(60);
    expect(results.filter(Boolean).length / results.length).toBeGreaterThanOrEqual(0.9);
  },
);
