/* Plays a run a second time with another setup, and prepares both runs for a comparison. */
import type { Moment } from '../../core/history/moment.js';
import {
  repeatBranch,
  type BranchOfRun,
  type RepeatedCommand,
} from '../../core/history/repeat-branch.js';
import { Run } from '../../core/history/run.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import type { SetupChange, World } from '../../core/simulation/world.js';
import { scaleProgress } from '../../core/util/progress-generators.js';
import { listActionMarks, refusalOf, type ActionMark } from './action-marks.js';
import { haveDifferentRandomFaults } from './random-fault-difference.js';
import { summarizeRun, type RunSummary } from './run-summary.js';

/** A branch that a comparison draws. Its times are `offset` ms later than those of the comparison's clock. */
export interface ComparedBranch extends BranchOfRun {
  readonly offset: number;
}

export interface SummarizedBranch extends ComparedBranch {
  readonly marks: readonly ActionMark[];
  readonly summary: RunSummary;
}

/** A run and its repetition. The clock is that of the original, and both are shown from `from` to `to`, in ms. */
export interface SetupComparison {
  readonly change: SetupChange;
  /** A copy, so the user's run does not grow. */
  readonly without: SummarizedBranch;
  readonly with: SummarizedBranch;
  readonly from: number;
  readonly to: number;
  readonly hasOtherRandomFaults: boolean;
}

/** Why a run cannot be repeated. */
export type RepeatObstacle = 'live' | 'recorded' | 'other-servers' | 'chosen-messages';

/** The time for an action's result is this many election timeouts, which allows for a split vote. */
const TIMEOUTS_FOR_RESULT = 3;
/** It also includes four round trips: a pre-vote, a vote, a rejection and a commit. */
const TRIPS_FOR_RESULT = 8;
/** The comparison lasts at most this many times as long, if the user has watched on or a result is still open. */
const MAX_EXTENSION = 3;
/** The share of the chart that lies before the first action. */
const LEAD_IN = 0.04;

/** Repeats the last cluster of a branch with a changed setup. Yields its progress from 0 to 1. */
export function* compareSetups(
  own: BranchOfRun,
  change: SetupChange,
): Generator<number, SetupComparison | RepeatObstacle> {
  if (own.run.isRecorded) return 'recorded';
  const original = { run: own.run.copy(), branch: own.branch };
  const { tip, actions } = original.run.branch(own.branch);
  const begun = [...tip.feed].findLast(({ fact }) => fact.kind === 'cluster-begun')?.event ?? 0;
  const start = original.run.at(own.branch, begun);
  const lastAt = Math.max(
    start.world.time,
    actions.at(-1)?.timed.at ?? own.run.origin.agenda?.reduce(laterOf, 0) ?? 0,
  );
  const wait = timeForResult(tip.world, change);
  const limit = lastAt + MAX_EXTENSION * wait;
  let to = Math.min(limit, Math.max(lastAt + wait, tip.world.time));

  const target = startRepetition(original, start, change);
  const firstAction = actions.find(({ after, timed }) => after >= begun && !timed.scripted);
  const { shift, commands: all } = yield* scaleProgress(
    repeatBranch(original, target, {
      from: original.run.at(own.branch, Math.max(0, begun - 1)),
      end: to,
      alignsAt: listWinsToAlign(tip, begun, firstAction?.after, lastAt),
      adapt: (command) => withChange(command, change),
    }),
    0,
    0.9,
  );
  if (all.some(lacksItsMessage)) return 'chosen-messages';
  const branches = [
    { ...original, offset: 0 },
    { ...target, offset: shift },
  ] as const;
  while (to < limit && branches.some((one) => hasOpenResult(playTo(one, to))))
    to = Math.min(limit, to + Math.ceil(wait / TIMEOUTS_FOR_RESULT));

  // Scripted commands before the user's first action only prepare the cluster.
  const commands = all.filter(
    ({ original: { before } }) => before.world.events >= (firstAction?.after ?? begun),
  );
  const first = firstAction && commands[0];
  const repeatedStart = target.run.atTime(target.branch, start.world.time);
  const starts = [
    first?.original ?? { at: start.world.time, before: start },
    first?.repetition ?? { at: start.world.time, before: repeatedStart },
  ] as const;
  const firstAt = Math.min(starts[0].at, starts[1].at - shift);
  const leadIn = Math.min(Math.ceil(LEAD_IN * (to - firstAt)), firstAt - start.world.time);
  const summarize = (side: 0 | 1): SummarizedBranch => ({
    ...branches[side],
    marks: listActionMarks(commands, side === 0 ? 'original' : 'repetition', branches[side].offset),
    summary: summarizeRun(starts[side], playTo(branches[side], to), to + branches[side].offset),
  });
  const [without, withChanged] = [summarize(0), summarize(1)];
  const differ = yield* scaleProgress(haveDifferentRandomFaults(branches, firstAt, to), 0.9, 1);
  return {
    change,
    without,
    with: withChanged,
    from: firstAt - Math.max(0, leadIn),
    to,
    hasOtherRandomFaults: differ,
  };
}

const laterOf = (time: number, { at }: { readonly at: number }): number => Math.max(time, at);

/** Returns how long the slower of the two setups may need for the result of an action, in ms. */
function timeForResult({ settings }: World, change: SetupChange): number {
  const times = [settings, { ...settings, ...change.settings }].map(
    ({ electionTimeout, latency }) =>
      TIMEOUTS_FOR_RESULT * electionTimeout[1] + TRIPS_FOR_RESULT * latency[1],
  );
  return Math.max(...times);
}

/** Returns a branch in which the changed cluster is about to start, at the same time as the original's `start`. */
function startRepetition(
  { run, branch }: BranchOfRun,
  { world }: Moment,
  { settings, ...cluster }: SetupChange,
): BranchOfRun {
  if (world.events === 0) {
    const { agenda: _, ...origin } = run.origin;
    const changed = { ...origin, ...cluster, settings: { ...origin.settings, ...settings } };
    return { run: new Run(changed), branch: 0 };
  }
  const copy = run.copy();
  const { id, tip } = copy.fork(branch, world.events - 1);
  if (settings !== undefined) {
    const command = { do: 'configure', settings } as const;
    copy.addActionInsteadOfScript(id, tip, { at: world.time, command, scripted: true });
  }
  return { run: copy, branch: id };
}

/** Keeps a command from undoing the change. Returns null if nothing is left of the command. */
function withChange(
  command: SimulationCommand,
  { settings = {}, ...cluster }: SetupChange,
): SimulationCommand | null {
  if (command.do === 'cluster') return { ...command, ...cluster };
  if (command.do !== 'configure') return command;
  const all = Object.entries(command.settings);
  const kept = all.filter(([name]) => !(name in settings));
  if (kept.length === all.length) return command;
  return kept.length === 0 ? null : { ...command, settings: Object.fromEntries(kept) };
}

/**
 * Lists the events of the cluster's first win, and of the last win before the user's first action. A win that no
 * command follows needs no counterpart.
 */
function listWinsToAlign(
  { record }: Moment,
  begun: number,
  firstAction = 0,
  lastAt: number,
): readonly number[] {
  const wins = [...record.outcomes].filter(
    ({ kind, event, at }) => kind === 'won-election' && event > begun && at <= lastAt,
  );
  const aligned = [wins[0], wins.findLast(({ event }) => event <= firstAction)];
  return aligned.flatMap((win) => win?.event ?? []);
}

const lacksItsMessage = ({ original, repetition }: RepeatedCommand): boolean =>
  refusalOf(repetition) === 'no-such-message' && refusalOf(original) === null;

/** Plays a branch up to a time on the comparison's clock, and returns the moment at that time. */
function playTo({ run, branch, offset }: ComparedBranch, time: number): Moment {
  let { tip } = run.branch(branch);
  while (run.nextAt(branch, tip) <= time + offset) tip = run.next(branch, tip);
  return run.atTime(branch, time + offset);
}

/** True while a client waits, a log is being repaired, or no leader works. */
const hasOpenResult = ({ record }: Moment): boolean =>
  record.calls.open.some(({ isAutomatic }) => !isAutomatic) ||
  record.openRepairs.length > 0 ||
  record.leaderless.last()?.end === null;
