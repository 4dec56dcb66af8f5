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
import { SCENARIO_LIMITS } from '../scenarios/expectation-validators.js';
import { listActionMarks, refusalOf, type ActionMark } from './action-marks.js';
import { haveDifferentRandomFaults, mayHaveRandomFaults } from './random-fault-difference.js';
import { summarizeRun, type RunSummary } from './run-summary.js';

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

/** A run and its repetition. The clock is that of the original, and both are shown from `from` to `to`, in ms. */
export interface SetupComparison {
  readonly change: SetupChange;
  /** The user's run. It is a copy, so that playing it on changes nothing for the user. */
  readonly without: SummarizedBranch;
  readonly with: SummarizedBranch;
  readonly from: number;
  readonly to: number;
  readonly hasOtherRandomFaults: boolean;
  /** The shorter of the two setups' intervals, in ms. */
  readonly heartbeatInterval: number;
}

/** Why a run cannot be repeated. */
export type RepeatObstacle = 'live' | 'recorded' | 'other-servers' | 'chosen-messages' | 'too-long';

/** The time for an action's result is this many election timeouts: one until a fault is noticed, and one to react. */
const TIMEOUTS_FOR_RESULT = 2;
/** It also includes four round trips: a pre-vote, a vote, a rejection and a commit. */
const TRIPS_FOR_RESULT = 8;
/** With short timeouts, it is still long enough for a client to give up, and for a cycle to show. */
const MIN_MS_FOR_RESULT = 1100;
/** The comparison lasts at most this many times as long, if the user has watched on or a result is still open. */
const MAX_EXTENSION = 3;
const STEPS_PER_WAIT = 4;
/** The share of the chart that lies before the first action. */
const LEAD_IN = 0.04;

/** Repeats the last cluster of a branch with a changed setup. Yields its progress from 0 to 1. */
export function* compareSetups(
  own: BranchOfRun,
  change: SetupChange,
): Generator<number, SetupComparison | RepeatObstacle> {
  if (own.run.isRecorded) return 'recorded';
  const original = { run: own.run.copy(), branch: own.branch, offset: 0 };
  const { actions } = own.run.branch(own.branch);
  // The user's first action cancels the script, so only a run without one can have commands to come.
  const lastAt = actions.at(-1)?.timed.at ?? own.run.at(0, 0).world.agenda.at(-1)?.at ?? 0;
  if (actions.length === 0 && lastAt > SCENARIO_LIMITS.time) return 'too-long';
  yield* scaleProgress(playTo(original, lastAt), 0, 0);
  const { tip } = original.run.branch(own.branch);
  const begun = [...tip.feed].findLast(({ fact }) => fact.kind === 'cluster-begun')?.event ?? 0;
  const start = original.run.at(own.branch, begun);
  const wait = timeForResult(tip.world, change);
  const limit = lastAt + MAX_EXTENSION * wait;
  const end = Math.min(limit, Math.max(lastAt + wait, tip.world.time));
  const firstAction = actions.find(({ after, timed }) => after >= begun && !timed.scripted)?.after;

  yield* scaleProgress(playTo(original, end), 0, 0.1);
  const target = startRepetition(original, start, change);
  const repeating = repeatBranch(original, target, {
    from: original.run.at(own.branch, Math.max(0, begun - 1)),
    end,
    alignsAt: listWinsToAlign(momentAt(original, end), begun, firstAction ?? 0, lastAt),
    adapt: (command) => withChange(command, change),
  });
  const { shift, commands } = yield* scaleProgress(repeating, 0.1, 0.8);
  if (commands.some(lacksItsMessage)) return 'chosen-messages';
  const repetition = { ...target, offset: shift };
  const branches = [original, repetition] as const;
  const step = Math.ceil(wait / STEPS_PER_WAIT);
  const to = yield* scaleProgress(playToResults(branches, end, step, limit), 0.8, 0.9);

  // Scripted commands before the user's first action only prepare the cluster.
  const shown = commands.filter(
    (one) => one.original.before.world.events >= (firstAction ?? begun),
  );
  const { time } = start.world;
  const first = (firstAction === undefined ? undefined : shown[0]) ?? {
    original: { at: time, before: start },
    repetition: { at: time, before: target.run.atTime(target.branch, time) },
  };
  const summarize = (one: ComparedBranch, side: 'original' | 'repetition'): SummarizedBranch => ({
    ...one,
    marks: listActionMarks(shown, side, one.offset),
    summary: summarizeRun(first[side], momentAt(one, to), to + one.offset),
    duration: to + one.offset - first[side].at,
  });
  const firstAt = Math.min(first.original.at, first.repetition.at - shift);
  // The chart begins a little earlier, but not during an election that the summaries leave out.
  const ledSince = first.original.before.record.leaderless.last()?.end?.at ?? time;
  const from = Math.min(
    firstAt,
    Math.max(ledSince, Math.floor(firstAt - LEAD_IN * (to - firstAt))),
  );
  const hasOtherRandomFaults =
    mayHaveRandomFaults(start.world, commands) &&
    (yield* scaleProgress(haveDifferentRandomFaults(branches, firstAt, to), 0.9, 1));
  return {
    change,
    without: summarize(original, 'original'),
    with: summarize(repetition, 'repetition'),
    from,
    to,
    hasOtherRandomFaults,
    heartbeatInterval: Math.min(
      tip.world.settings.heartbeatInterval,
      change.settings?.heartbeatInterval ?? Infinity,
    ),
  };
}

/** Returns how long the slower of the two setups may need for the result of an action, in ms. */
function timeForResult({ settings }: World, change: SetupChange): number {
  const times = [settings, { ...settings, ...change.settings }].map(
    ({ electionTimeout, latency }) =>
      TIMEOUTS_FOR_RESULT * electionTimeout[1] + TRIPS_FOR_RESULT * latency[1],
  );
  return Math.max(MIN_MS_FOR_RESULT, ...times);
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
  firstAction: number,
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

const momentAt = ({ run, branch, offset }: ComparedBranch, time: number): Moment =>
  run.atTime(branch, time + offset);

/** Extends a branch to a time on the comparison's clock. Yields its progress from 0 to 1. */
function* playTo({ run, branch, offset }: ComparedBranch, time: number): Generator<number, void> {
  for (let { tip } = run.branch(branch); run.nextAt(branch, tip) <= time + offset;) {
    tip = run.next(branch, tip);
    yield tip.world.time / Math.max(1, time + offset);
  }
}

/** Plays on in steps for as long as a result is open in either branch, and returns the time reached. Times in ms. */
function* playToResults(
  branches: readonly ComparedBranch[],
  from: number,
  step: number,
  limit: number,
): Generator<number, number> {
  let to = from;
  while (to < limit && branches.some((one) => hasOpenResult(momentAt(one, to)))) {
    to = Math.min(limit, to + step);
    const done = (to - from) / (limit - from);
    for (const one of branches) yield* scaleProgress(playTo(one, to), done, done);
  }
  return to;
}

/** True while a client waits, a log is being repaired, or no leader works. */
const hasOpenResult = ({ record }: Moment): boolean =>
  record.calls.open.some(({ isAutomatic }) => !isAutomatic) ||
  record.openRepairs.length > 0 ||
  record.leaderless.last()?.end === null;
