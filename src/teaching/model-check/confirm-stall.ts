import { SCRIPT_TIMINGS } from '../../core/history/script-timing.js';
import type { NodeId } from '../../core/raft/node.js';
import { advanceWorldOneEvent } from '../../core/simulation/advance-world.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../core/simulation/command.js';
import { createWorld, findLeader, nextEventAt, type Origin } from '../../core/simulation/world.js';
import { MEASURED_PERIOD_MS } from '../bug-lab/measure-run.js';
import { movesToSimulationScript } from './confirm-in-simulation.js';
import { annotateMovesWithResults, type CounterexampleStep } from './counterexample-steps.js';
import type { ModelCluster } from './model-cluster.js';
import type { ModelMove } from './model-move.js';
import { findStallReason, type StallReason } from './stall-reason.js';

/**
 * A run that stops making progress. After `steps`, a majority is up and connected, but commits nothing for `seconds`
 * seconds.
 */
export interface Stall {
  readonly origin: Origin;
  readonly steps: readonly CounterexampleStep[];
  readonly kind: 'no-leader' | 'no-commit';
  readonly reason: StallReason;
  readonly majority: readonly NodeId[];
  /** The other voters. They crash after the steps, and stay down. */
  readonly crashed: readonly NodeId[];
  /** The number of the event with which the stall begins. */
  readonly event: number;
  readonly seconds: number;
  /** True if the run has the faults of the measured runs. All servers then count as the majority. */
  readonly hasFaults: boolean;
}

/** How long a majority must commit nothing to count as stalled. This spans at least 25 election timeouts. */
const STALL_SECONDS = 20;

const KEEP_WRITING: SimulationCommand = { do: 'stream', to: CURRENT_LEADER_ALIAS, every: 1000 };

/** A moment without faults separates the last step from the stall. */
const PAUSE_MS = 10;

/**
 * Checks a suspected stall in the simulation: plays the moves, crashes the voters outside `positions`, and sends
 * writes. Returns the stall if the edited rules commit nothing but correct Raft does commit. Otherwise returns null.
 */
export function* confirmStall(
  cluster: ModelCluster,
  moves: readonly ModelMove[],
  positions: readonly number[],
): Generator<void, Stall | null> {
  const played = yield* movesToSimulationScript(cluster, moves);
  if (played === null) return null;
  const voters = cluster.origin.members ?? cluster.world.servers.map(({ id }) => id);
  const majority = voters.filter((_, at) => positions.includes(at));
  const crashed = voters.filter((id) => !majority.includes(id));
  const { player } = played;
  const from = player.world.time + PAUSE_MS;
  player.doAt(from, [
    // Shorten the election timeouts, because the model's timeouts are too long for elections to start by themselves.
    {
      do: 'configure',
      settings: { electionTimeout: SCRIPT_TIMINGS.stickyLeader.timeoutAfterScript },
    },
    { do: 'spread' },
    ...crashed.map((node) => ({ do: 'kill', node }) as const),
    ...(player.world.cuts.length > 0 ? [{ do: 'heal-all' } as const] : []),
    KEEP_WRITING,
  ]);
  if (player.violation !== null) return null;
  const { origin, world } = player.script;
  const kind = yield* findKindOfStall(origin, from, STALL_SECONDS);
  if (kind === null) return null;
  const steps = annotateMovesWithResults(origin, played.steps);
  return {
    origin,
    steps,
    kind,
    reason: yield* findStallReason(origin, from, from + 1000 * STALL_SECONDS),
    majority,
    crashed,
    event: world.events,
    seconds: STALL_SECONDS,
    hasFaults: false,
  };
}

/**
 * Returns a stall if most of the measured runs commit nothing, so that their median is 0. The model cannot find a stall
 * that depends on timing.
 */
export function* findStallInMeasuredRuns(runs: readonly Origin[]): Generator<void, Stall | null> {
  const stalls: Stall[] = [];
  for (const run of runs) {
    const stall = yield* findStallFromStart(run, true);
    if (stall !== null) stalls.push(stall);
  }
  if (2 * stalls.length <= runs.length) return null;
  // A run without faults shows more clearly that the edit is the cause.
  for (const { settings: _, ...run } of runs) {
    const stall = yield* findStallFromStart(
      { ...run, agenda: [{ at: 0, command: KEEP_WRITING }] },
      false,
    );
    if (stall !== null) return stall;
  }
  return stalls[0] ?? null;
}

function* findStallFromStart(origin: Origin, hasFaults: boolean): Generator<void, Stall | null> {
  const seconds = MEASURED_PERIOD_MS / 1000;
  const kind = yield* findKindOfStall(origin, 0, seconds);
  if (kind === null) return null;
  const majority = createWorld(origin).servers.map(({ id }) => id);
  const reason = yield* findStallReason(origin, 0, MEASURED_PERIOD_MS);
  return { origin, steps: [], kind, reason, majority, crashed: [], event: 1, seconds, hasFaults };
}

/** Says how a run is stuck after a time in ms. Returns null if it is not, or if correct Raft commits nothing either. */
function* findKindOfStall(
  origin: Origin,
  from: number,
  seconds: number,
): Generator<void, Stall['kind'] | null> {
  const kind = yield* observeFrom(origin, from, seconds);
  if (kind === 'commit' || kind === 'crash') return null;
  return (yield* observeFrom({ ...origin, edits: {} }, from, seconds)) === 'commit' ? kind : null;
}

/** Plays a run, and reports what happens in the `seconds` after a time in ms. */
function* observeFrom(
  origin: Origin,
  from: number,
  seconds: number,
): Generator<void, Stall['kind'] | 'commit' | 'crash'> {
  let world = createWorld(origin);
  let hasElected = false;
  while (nextEventAt(world) <= from + 1000 * seconds) {
    world = advanceWorldOneEvent(world);
    if (world.events % 128 === 0) yield;
    for (const { kind } of world.time < from ? [] : world.event.facts) {
      if (kind === 'committed') return 'commit';
      if (kind === 'panicked') return 'crash';
      hasElected ||= kind === 'became-leader';
    }
  }
  return hasElected || findLeader(world) !== null ? 'no-commit' : 'no-leader';
}
