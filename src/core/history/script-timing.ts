/*
 * A generated script decides who starts each election, so its run has election timeouts that do not expire in time. A
 * user who takes over such a run needs working timers. They are restored with ordinary commands, so the simulation and
 * saved runs need no special case.
 *
 * A generator that suppresses elections must take its settings from this file, and set `generated` in its origin.
 */
import type { SimulationCommand } from '../simulation/command.js';
import { DEFAULT_SETTINGS, type NumberRange } from '../simulation/settings.js';
import type { Origin, World } from '../simulation/world.js';
import { actionsBefore } from './mutable-branch.js';
import type { Branch, UserCommandAtEvent } from './run-source.js';

interface ScriptTiming {
  readonly settings: { readonly latency: NumberRange; readonly electionTimeout: NumberRange };
  readonly timeoutAfterScript: NumberRange;
}

/** The timings of generated runs, in ms. Saved runs name no timeout for afterwards, so these must not change. */
export const SCRIPT_TIMINGS = {
  /** For Show how, and for the cases of `raftarium check`. */
  forcedElections: {
    settings: { latency: [15, 15], electionTimeout: [60_000, 60_000] },
    timeoutAfterScript: DEFAULT_SETTINGS.electionTimeout,
  },
  /** For counterexamples with leader stickiness. The minimum stays the same, because leases rely on it. */
  stickyLeader: {
    settings: { latency: [10, 10], electionTimeout: [400, 20_000] },
    timeoutAfterScript: [400, 800],
  },
} as const satisfies Record<string, ScriptTiming>;

export const isSameRange = (a: NumberRange, b: NumberRange | undefined): boolean =>
  a[0] === b?.[0] && a[1] === b[1];

export const findTiming = ({ settings = {} }: Origin): ScriptTiming | undefined =>
  Object.values(SCRIPT_TIMINGS).find(
    (timing) =>
      isSameRange(timing.settings.latency, settings.latency) &&
      isSameRange(timing.settings.electionTimeout, settings.electionTimeout),
  );

/**
 * Returns the election timeout with which a user continues a generated run from `world`. Returns null if the current
 * timeout should stay: the run is not generated, or the timeout has been replaced already.
 */
export function findTimeoutAfterScript(
  origin: Origin,
  { actions }: Branch,
  world: World,
): NumberRange | null {
  const timeout = findTiming(origin)?.timeoutAfterScript;
  if (timeout === undefined || origin.generated !== true) return null;
  const isChosen = actionsBefore(actions, world.events).some(
    ({ timed: { command } }) => command.do === 'configure' && 'electionTimeout' in command.settings,
  );
  return isChosen || isSameRange(timeout, world.settings.electionTimeout) ? null : timeout;
}

/** Returns the commands that give a generated run ordinary timers. The list is empty if the run needs none. */
export function commandsToRestoreTimers(
  origin: Origin,
  branch: Branch,
  world: World,
): readonly SimulationCommand[] {
  const electionTimeout = findTimeoutAfterScript(origin, branch, world);
  if (electionTimeout === null) return [];
  const commands: SimulationCommand[] = [{ do: 'configure', settings: { electionTimeout } }];
  for (const { command } of origin.agenda ?? []) {
    if (command.do === 'clock') commands.push({ ...command, rate: 1 });
  }
  // A new setting does not shorten the timers that are already running.
  if (world.servers.some(({ status, node }) => status === 'up' && node.electionTimer !== null))
    commands.push({ do: 'spread' });
  return commands;
}

/** Returns whether an action only sets up the timers for the next action, which follows in the same millisecond. */
export const preparesTimersFor = (
  action?: UserCommandAtEvent,
  next?: UserCommandAtEvent,
): boolean =>
  action !== undefined &&
  action.timed.at === next?.timed.at &&
  ['configure', 'clock', 'spread'].includes(action.timed.command.do);
