// @module-tag slow
import * as fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { describeVerdict } from '../../src/app/features/course/comparison/describe-verdict.js';
import { en } from '../../src/i18n/en/words.js';
import type { Headline } from '../../src/i18n/phrases.js';
import type { ComparisonPlan } from '../../src/teaching/comparison/comparison-plan.js';
import {
  trialSeedsOf,
  type TrialAction,
  type TrialPlan,
} from '../../src/teaching/trials/play-trial.js';
import { runCount } from '../support/sample-size.js';
import { replayPair } from './compared-runs-actions.js';
import { arbitraryComparisonInput, compareInput } from './compared-runs-inputs.js';
import { checkTrials } from './trial-check.js';
import { chanceOfSplit, checkHeadline, HEADLINE_KINDS } from './trial-claims.js';
import { STAGED_VERDICTS } from './trial-examples.js';
import { replayTrial, replayTrials, type ReplayedTrials } from './trial-replay.js';
import { findBrokenRules } from './trial-rules.js';

type Example = keyof typeof STAGED_VERDICTS;

const RANDOM_RUNS = runCount(3, 150);
/** A generous time for playing and checking the trials of one comparison, in ms. */
const MS_PER_COMPARISON = 30_000;

describe('The headline of a comparison and its trials', () => {
  it(
    'are true in staged runs, which produce every kind of sentence',
    { timeout: Object.keys(STAGED_VERDICTS).length * MS_PER_COMPARISON },
    () => {
      const kinds = new Set<string>();
      for (const [name, example] of Object.entries(STAGED_VERDICTS)) {
        const checked = checkTrials(replayTrials(compareInput(example)));
        expect.soft(checked.problems, name).toEqual([]);
        expect.soft(checked.texts[0], name).toContain(example.says);
        for (const kind of checked.kinds) kinds.add(kind);
      }
      expect(HEADLINE_KINDS.filter((kind) => !kinds.has(kind))).toEqual([]);
    },
  );

  it(
    'are true after random actions of a user',
    { timeout: (RANDOM_RUNS + 3) * MS_PER_COMPARISON },
    async () => {
      await fc.assert(
        fc.property(arbitraryComparisonInput, (input) => {
          expect(checkTrials(replayTrials(compareInput(input))).problems).toEqual([]);
        }),
        // Shrinking would play a hundred runs for each attempt.
        { numRuns: RANDOM_RUNS, endOnFailure: true },
      );
    },
  );
});

describe('The check of a headline', () => {
  let trials: ReplayedTrials;
  let headline: Headline;
  beforeAll(() => {
    trials = replayTrials(
      compareInput(STAGED_VERDICTS['luck, and an action that hits another role']),
    );
    headline = describeVerdict(trials.own.comparison, trials.outcome, en, 'en');
  });

  it.each([
    ['another number of trials', /In \d+ trials/, 'In 49 trials'],
    ['trials that were not left out', /trials/, 'trials (1 left out)'],
    ['another median', /instead of \d+/, 'instead of 100'],
    ['the opposite effect', /longer/, 'shorter'],
    ['“sometimes” for a usual effect', /usually/, 'sometimes'],
    [
      'an effect that is not significant',
      /the time .+ longer/,
      'there are sometimes more failed requests',
    ],
    ['another role', /a follower/, 'a candidate'],
    ['no word about luck', / The two runs below.+/, ''],
  ])('rejects a headline with %s', (_, part, replacement) => {
    const { title, why } = headline;
    const altered = {
      title: title.replace(part, replacement),
      why: why!.replace(part, replacement),
    };
    expect(checkHeadline(altered, trials, trials.own).problems).not.toEqual([]);
  });

  it('rejects a headline that omits a violation in one trial', () => {
    const [first, ...others] = trials.kept;
    const account = { ...first!.with.account, violated: ['Election Safety'] };
    const kept = [{ ...first!, with: { ...first!.with, account } }, ...others];
    expect(checkHeadline(headline, { ...trials, kept }, trials.own).problems).toEqual([
      expect.stringContaining('omits how often safety was violated'),
    ]);
  });

  it('computes the chance of an uneven split exactly', () => {
    expect([chanceOfSplit(8, 0), chanceOfSplit(1, 9), chanceOfSplit(4, 4)]).toEqual([
      2 / 256,
      22 / 1024,
      1,
    ]);
  });
});

type Alteration = (plan: ComparisonPlan) => ComparisonPlan;

const inBoth =
  (alter: (plan: TrialPlan) => Partial<TrialPlan>): Alteration =>
  (plan) => ({
    ...plan,
    without: { ...plan.without, ...alter(plan.without) },
    with: { ...plan.with, ...alter(plan.with) },
  });

const inLastAction = (change: Partial<TrialAction>): Alteration =>
  inBoth(({ actions }) => ({
    actions: [...actions.slice(0, -1), { ...actions.at(-1)!, ...change }],
  }));

describe('The check of a trial', () => {
  it.each<[string, Example, Alteration]>([
    [
      'the delays differ',
      'a change of 1 ms',
      (plan) => ({ ...plan, with: { ...plan.with, maxShift: 50 } }),
    ],
    ['the delays differ', 'an effect in every trial', inLastAction({ at: 1501 })],
    ['the actions are shifted', 'a change of 1 ms', inBoth(() => ({ maxShift: 500 }))],
    ['the setup differs', 'a change of 1 ms', (plan) => ({ ...plan, with: plan.without })],
    ['hits another role', 'a change of 1 ms', inLastAction({ leader: 'S1' })],
    [
      'misses the fault',
      'an effect in every trial',
      inLastAction({ command: { do: 'restart', node: 'S1' }, isOptional: true }),
    ],
    ['although the servers differ', 'initial disks', inBoth(() => ({ keepsServers: false }))],
    ['although the servers differ', 'a slow link', inBoth(() => ({ keepsServers: false }))],
  ])('reports “%s” when the plan for %s is altered', (problem, example, alter) => {
    const comparison = compareInput(STAGED_VERDICTS[example]);
    const altered = { ...comparison, plan: alter(comparison.plan!) };
    const own = replayPair(comparison);
    const problems = trialSeedsOf(altered.plan.seed, 10).flatMap((seed) => {
      const trial = replayTrial(altered, seed);
      return trial === null ? [] : findBrokenRules(own, trial);
    });
    expect(problems.join('\n')).toContain(problem);
  });
});
