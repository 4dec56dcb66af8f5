import type { Moment } from '../../core/history/moment.js';
import type { BranchOfRun, CommandInRun } from '../../core/history/repeat-branch.js';
import type { ActionMark } from './action-marks.js';
import { summarizeRun, type RunSummary } from './run-summary.js';

export const COMPARISON_SIDES = ['without', 'with'] as const;
export type ComparisonSide = (typeof COMPARISON_SIDES)[number];

/** One value for the original setup, and one for the changed setup. */
export type BothSides<Value> = Readonly<Record<ComparisonSide, Value>>;

/** A branch that a comparison draws. Its times are `offset` ms later than those of the comparison's clock. */
export interface ComparedBranch extends BranchOfRun {
  readonly offset: number;
}

export interface SummarizedBranch extends ComparedBranch {
  readonly marks: readonly ActionMark[];
  readonly summary: RunSummary;
  /** The time that the summary covers, in ms. */
  readonly duration: number;
}

/** Two runs on the clock of the first. Both are shown from `from` to `to`, in ms. */
export interface RunPair extends BothSides<SummarizedBranch> {
  readonly from: number;
  readonly to: number;
}

/** A branch that has been played, and the point from which it is measured. */
export interface PlayedSide extends ComparedBranch {
  readonly marks: readonly ActionMark[];
  readonly start: Pick<CommandInRun, 'at' | 'before'>;
}

/** The share of the chart that lies before the first action. */
const LEAD_IN = 0.04;

export const momentAt = ({ run, branch, offset }: ComparedBranch, time: number): Moment =>
  run.atTime(branch, time + offset);

/** Summarizes two branches that have been played to the time `to`. */
export function pairOfRuns(original: PlayedSide, changed: PlayedSide, to: number): RunPair {
  const summarize = ({ start, ...side }: PlayedSide): SummarizedBranch => ({
    ...side,
    summary: summarizeRun(start, momentAt(side, to), to + side.offset),
    duration: to + side.offset - start.at,
  });
  const { at, before } = original.start;
  const firstAt = Math.min(at, changed.start.at - changed.offset);
  // The chart begins a little earlier, but not during an election that the summaries leave out.
  const ledSince = before.record.leaderless.last()?.end?.at ?? clusterStartOf(before);
  const from = Math.min(
    firstAt,
    Math.max(ledSince, Math.floor(firstAt - LEAD_IN * (to - firstAt))),
  );
  return { without: summarize(original), with: summarize(changed), from, to };
}

const clusterStartOf = ({ feed }: Moment): number =>
  [...feed].findLast(({ fact }) => fact.kind === 'cluster-begun')?.at ?? 0;
