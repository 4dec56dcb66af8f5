import type { Origin } from '../../../../core/simulation/world.js';
import type { ComparisonPlan } from '../../../../teaching/comparison/comparison-plan.js';
import {
  runComparisonTrials,
  type ComparisonTrials,
} from '../../../../teaching/comparison/comparison-trials.js';
import { runCrashTrials, type Trial } from '../../../../teaching/trials/crash-trials.js';

/** What each kind of trials needs, and what it returns. Both are plain data, because they pass through a worker. */
export interface TrialJobs {
  readonly crashes: { readonly input: Origin; readonly result: readonly Trial[] };
  readonly comparison: {
    readonly input: ComparisonPlan;
    readonly result: ComparisonTrials | 'too-long';
  };
}

export interface TrialJob<Kind extends keyof TrialJobs = keyof TrialJobs> {
  readonly kind: Kind;
  readonly input: TrialJobs[Kind]['input'];
}

const RUNNERS: {
  readonly [Kind in keyof TrialJobs]: (
    input: TrialJobs[Kind]['input'],
  ) => Generator<unknown, TrialJobs[Kind]['result']>;
} = { crashes: runCrashTrials, comparison: runComparisonTrials };

export const runTrialJob = <Kind extends keyof TrialJobs>({
  kind,
  input,
}: TrialJob<Kind>): Generator<unknown, TrialJobs[Kind]['result']> => RUNNERS[kind](input);
