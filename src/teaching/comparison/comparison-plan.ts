/* Turns the user's run into the plan that the trials of both setups follow. */
import type { Moment } from '../../core/history/moment.js';
import { refusalOf, type RepeatedCommand } from '../../core/history/repeat-branch.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { initialMembersOf } from '../../core/simulation/initial-members.js';
import { findWorkingLeader } from '../../core/simulation/reachable-nodes.js';
import type { Origin, SetupChange } from '../../core/simulation/world.js';
import { findFirstWin, type TrialAction, type TrialPlan } from '../trials/play-trial.js';
import { targetsOf } from '../trials/server-mapping.js';
import { changedCluster, changedCommand } from './apply-change.js';
import type { BothSides } from './run-pair.js';

export interface ComparisonPlan extends BothSides<TrialPlan> {
  /** The seed of the user's run, from which the trials' seeds follow. */
  readonly seed: number;
  /** The position of the user's first action, at which measuring starts. If it is null, the whole run is measured. */
  readonly firstMeasured: number | null;
  /** The time at which measuring ends, on the clock of the actions, in ms. */
  readonly end: number;
  /** The number of events that are measured in the user's run and its repetition, as a forecast for one trial. */
  readonly events: number;
}

/** The last cluster of the user's run. */
interface OriginalRun {
  readonly origin: Origin;
  readonly start: Moment;
  /** The last moment that the comparison shows, and the time at which the comparison ends, in ms. */
  readonly end: Moment;
  readonly to: number;
  readonly commands: readonly RepeatedCommand[];
  /** The number of events before the user's first action. */
  readonly firstAction: number | undefined;
  /** See `ComparisonPlan.events`. */
  readonly events: number;
}

/**
 * Plans the trials, or returns null if messages were chosen by hand. A quiet period before the user's first action is
 * shortened to `maxQuietMs`, so that watching the heartbeats for a long time costs no trials.
 */
export function planComparison(
  { origin, start, end, to, commands: all, firstAction, events }: OriginalRun,
  change: SetupChange,
  maxQuietMs: number,
): ComparisonPlan | null {
  const { time: startAt, events: startEvent, seed } = start.world;
  const commands = all.filter((one) => eventOf(one) >= startEvent);
  if (commands.some(({ command }) => 'exchange' in command)) return null;

  const measured = commands.findIndex((one) => eventOf(one) >= (firstAction ?? Infinity));
  const win = findFirstWin(start, end);
  const afterWin = commands.findIndex((one) => eventOf(one) >= (win?.event ?? Infinity));
  const firstWin =
    win === null || afterWin < 0
      ? null
      : { leader: win.leader, at: win.at - startAt, after: afterWin };
  const first = firstWin !== null && measured >= afterWin ? commands[measured] : undefined;
  const skipped = first === undefined ? 0 : Math.max(0, quietTimeBefore(first) - maxQuietMs);
  const actions = commands.map(({ command, isScripted, original }, i): TrialAction => ({
    at: original.at - startAt - (i >= measured ? skipped : 0),
    command,
    leader: findWorkingLeader(original.before.world)?.id ?? null,
    isScripted,
    isOptional: refusalOf(original) !== null,
  }));

  const cluster = clusterAt(start, origin);
  const intervals = [cluster, change].map(({ settings }) => settings?.heartbeatInterval ?? 0);
  const without: TrialPlan = {
    cluster,
    actions,
    firstWin,
    keepsServers:
      cluster.members !== undefined ||
      (cluster.disks ?? []).length > 0 ||
      actions.some(({ command }, i) => setsServerApart(command, i < (firstWin?.after ?? Infinity))),
    maxShift: Math.max(...intervals),
  };
  return {
    without,
    with: withChange(without, change),
    seed,
    firstMeasured: measured < 0 ? null : measured,
    end: to - startAt - skipped,
    events,
  };
}

const eventOf = ({ original }: RepeatedCommand): number => original.before.world.events;

/** Returns the time for which only heartbeats preceded a command, in ms. */
function quietTimeBefore({ original: { at, before } }: RepeatedCommand): number {
  return at - (before.feed.last()?.at ?? 0);
}

/** Describes the cluster that starts at a moment. Only a run's first cluster can have initial disks. */
function clusterAt({ world }: Moment, { disks, leader }: Origin): TrialPlan['cluster'] {
  const { servers, preset, capabilities, edits, settings, uneditedReplay } = world;
  return {
    nodes: servers.length,
    preset,
    capabilities,
    edits,
    settings,
    ...initialMembersOf(world),
    ...(uneditedReplay === true && { uneditedReplay }),
    ...(world.events === 0 && { ...(disks && { disks }), ...(leader !== undefined && { leader }) }),
  };
}

/** These commands give a server or a link a property of its own. */
const OVERRIDES: ReadonlySet<SimulationCommand['do']> = new Set([
  'link',
  'set-latency',
  'clock',
  'mistake',
]);
/** These commands leave no difference between the servers once one has won. */
const PASSING: ReadonlySet<SimulationCommand['do']> = new Set([
  'time-out',
  'set-timer',
  'beat',
  'request',
  'stream',
]);

/** True if the servers are no longer interchangeable after a command. Before the first win, no roles can guide it. */
function setsServerApart(command: SimulationCommand, isBeforeWin: boolean): boolean {
  const isLasting = isBeforeWin ? !PASSING.has(command.do) : OVERRIDES.has(command.do);
  return isLasting && targetsOf(command).length > 0;
}

function withChange(plan: TrialPlan, change: SetupChange): TrialPlan {
  const actions = plan.actions.map((action) => {
    const command = changedCommand(action.command, change);
    return command === null ? { ...action, isLeftOut: true } : { ...action, command };
  });
  return { ...plan, cluster: changedCluster(plan.cluster, change), actions };
}
