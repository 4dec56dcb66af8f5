/* Plays a run a second time with another setup, and prepares both runs for a comparison. */
import { sum } from 'd3-array';
import type { Moment } from '../../core/history/moment.js';
import {
  refusalOf,
  repeatBranch,
  type BranchOfRun,
  type RepeatedCommand,
} from '../../core/history/repeat-branch.js';
import { RUN_FILE_LIMITS } from '../../core/history/run-file-limits.js';
import { Run } from '../../core/history/run.js';
import type { SetupChange, World } from '../../core/simulation/world.js';
import { scaleProgress } from '../../core/util/progress-generators.js';
import { SCENARIO_LIMITS } from '../scenarios/expectation-validators.js';
import { listActionMarks } from './action-marks.js';
import { changedCluster, changedCommand } from './apply-change.js';
import { planComparison, type ComparisonPlan } from './comparison-plan.js';
import { playPair } from './comparison-trials.js';
import { momentAt, pairOfRuns, type ComparedBranch, type RunPair } from './run-pair.js';

/** Two runs that differ in their setup, and the plan for more such pairs. */
export interface SetupComparison extends RunPair {
  readonly change: SetupChange;
  /** The seed of a trial. It is null for the user's run, which is a copy, so that playing it on changes nothing for the user. */
  readonly seed: number | null;
  /** False if only a script has acted, as in a scenario. */
  readonly hasUserActed: boolean;
  /** It is null if messages were chosen by hand, because no other seed has those messages. */
  readonly plan: ComparisonPlan | null;
}

/** Why a run cannot be repeated. */
export type RepeatObstacle =
  | 'live'
  | 'recorded'
  | 'other-servers'
  | 'chosen-messages'
  | 'too-long'
  | 'other-seed';

/** The time for an action's result is this many election timeouts: one until a fault is noticed, and one to react. */
const TIMEOUTS_FOR_RESULT = 2;
/** It also includes four round trips: a pre-vote, a vote, a rejection and a commit. */
const TRIPS_FOR_RESULT = 8;
/** With short timeouts, it is still long enough for a client to give up, and for a cycle to show. */
const MIN_MS_FOR_RESULT = 1100;
/** The comparison lasts at most this many times as long, if the user has watched on or a result is still open. */
const MAX_EXTENSION = 3;
const STEPS_PER_WAIT = 4;
/** After this many events, their rate so far says whether a run will exceed the limit. */
const EVENTS_FOR_FORECAST = 100_000;

class TooLongError extends Error {}

/** Repeats the last cluster of a branch with a changed setup. Yields its progress from 0 to 1. */
export function* compareSetups(
  own: BranchOfRun,
  change: SetupChange,
): Generator<number, SetupComparison | RepeatObstacle> {
  try {
    return own.run.isRecorded ? 'recorded' : yield* repeatWithChange(own, change);
  } catch (error) {
    if (error instanceof TooLongError) return 'too-long';
    throw error;
  }
}

/**
 * Returns a comparison with the pair of runs that a trial has under a seed. The user's own seed gives the user's run.
 * Yields its progress from 0 to 1.
 */
export function* compareUnderSeed(
  own: SetupComparison,
  seed: number | undefined,
): Generator<number, SetupComparison | RepeatObstacle> {
  if (seed === undefined || seed === own.without.run.origin.seed) return own;
  if (own.plan === null) return 'chosen-messages';
  const work = playPair(own.plan, seed);
  let step = work.next();
  for (let events = 0; step.done !== true; step = work.next()) {
    if (++events > RUN_FILE_LIMITS.events) return 'too-long';
    yield Math.min(1, events / (own.plan.events + 1));
  }
  const pair = step.value;
  return 'obstacle' in pair ? 'other-seed' : { ...own, ...pair, seed };
}

function* repeatWithChange(
  own: BranchOfRun,
  change: SetupChange,
): Generator<number, SetupComparison | RepeatObstacle> {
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
    adapt: (command) => changedCommand(command, change),
  });
  const { shift, commands } = yield* scaleProgress(limitEvents(repeating, target), 0.1, 0.9);
  if (commands.some(lacksItsMessage)) return 'chosen-messages';
  const repetition = { ...target, offset: shift };
  const branches = [original, repetition] as const;
  const step = Math.ceil(wait / STEPS_PER_WAIT);
  const to = yield* scaleProgress(playToResults(branches, end, step, limit), 0.9, 1);

  // Scripted commands before the user's first action only prepare the cluster.
  const shown = commands.filter(
    (one) => one.original.before.world.events >= (firstAction ?? begun),
  );
  const { time } = start.world;
  const first = (firstAction === undefined ? undefined : shown[0]) ?? {
    original: { at: time, before: start },
    repetition: { at: time, before: target.run.atTime(target.branch, time) },
  };
  const sideOf = (one: ComparedBranch, side: 'original' | 'repetition') => ({
    ...one,
    marks: listActionMarks(shown, side, one.offset),
    start: first[side],
  });
  const sides = [sideOf(original, 'original'), sideOf(repetition, 'repetition')] as const;
  const events = sum(
    sides,
    (side) => momentAt(side, to).world.events - side.start.before.world.events,
  );
  const { origin } = own.run;
  const played = { origin, start, end: momentAt(original, to), to, commands, firstAction, events };
  return {
    ...pairOfRuns(...sides, to),
    change,
    seed: null,
    hasUserActed: firstAction !== undefined,
    plan: planComparison(played, change, wait),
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
  change: SetupChange,
): BranchOfRun {
  if (world.events === 0) {
    const { agenda: _, ...origin } = run.origin;
    return { run: new Run(changedCluster(origin, change)), branch: 0 };
  }
  const copy = run.copy();
  const { id, tip } = copy.fork(branch, world.events - 1);
  const { settings } = change;
  if (settings !== undefined) {
    const command = { do: 'configure', settings } as const;
    copy.addActionInsteadOfScript(id, tip, { at: world.time, command, scripted: true });
  }
  return { run: copy, branch: id };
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

/** Passes on work that extends a branch. Throws a `TooLongError` once a run's limit on events is in sight. */
function* limitEvents<Result>(
  work: Generator<number, Result>,
  { run, branch }: BranchOfRun,
): Generator<number, Result> {
  const countEvents = (): number => run.branch(branch).tip.world.events;
  const before = countEvents();
  for (;;) {
    const step = work.next();
    if (step.done === true) return step.value;
    const added = countEvents() - before;
    if (added >= EVENTS_FOR_FORECAST && before + added / step.value > RUN_FILE_LIMITS.events)
      throw new TooLongError();
    yield step.value;
  }
}

/** Extends a branch to a time on the comparison's clock. Yields its progress from 0 to 1. */
function playTo(compared: ComparedBranch, time: number): Generator<number, void> {
  const { run, branch, offset } = compared;
  function* play(): Generator<number, void> {
    let { tip } = run.branch(branch);
    for (const from = tip.world.time; run.nextAt(branch, tip) <= time + offset;) {
      tip = run.next(branch, tip);
      yield (tip.world.time - from + 1) / (time + offset - from + 1);
    }
  }
  return limitEvents(play(), compared);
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
