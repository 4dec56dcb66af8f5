/* A trial repeats a run's actions under another seed. Comparisons and Setup's chart of failovers both use it. */
import type { EventTime } from '../../core/history/event-age.js';
import { createFirstMoment, type Moment } from '../../core/history/moment.js';
import { refusalOf, type CommandInRun } from '../../core/history/repeat-branch.js';
import { Run } from '../../core/history/run.js';
import type { NodeId } from '../../core/raft/node.js';
import type { SimulationCommand, TimedCommand } from '../../core/simulation/command.js';
import { planWinOf } from '../../core/simulation/planned-win.js';
import { RandomPurpose, seededRandom } from '../../core/simulation/random.js';
import { findWorkingLeader } from '../../core/simulation/reachable-nodes.js';
import { initialLeaderOf, nextEventAt, type Origin } from '../../core/simulation/world.js';
import { SCENARIO_LIMITS } from '../scenarios/expectation-validators.js';
import { ServerMapping } from './server-mapping.js';

export interface TrialAction {
  /** Its time in the original run, in ms since the cluster started. */
  readonly at: number;
  readonly command: SimulationCommand;
  /** The original run's working leader just before it. */
  readonly leader: NodeId | null;
  readonly isScripted: boolean;
  /** True if the trial does not depend on it, as when the original run refused it too. */
  readonly isOptional?: boolean;
  /** True if it is not carried out, because it would undo a compared change. */
  readonly isLeftOut?: boolean;
}

/** What all trials of one setup have in common. It is plain data, so that a worker can play it. */
export interface TrialPlan {
  readonly cluster: Omit<Origin, 'seed' | 'agenda'>;
  readonly actions: readonly TrialAction[];
  /** The original run's first win, and how many actions came before it. It is null if no action follows a win. */
  readonly firstWin: {
    readonly leader: NodeId;
    readonly at: number;
    readonly after: number;
  } | null;
  /** True if the servers differ, as in their logs or links. A trial then keeps them, and the first leader. */
  readonly keepsServers: boolean;
  /** The actions after the win are delayed together by a random part of this time, in ms (D§9.1). */
  readonly maxShift: number;
}

/** An action as a trial has carried it out. */
export interface PlayedAction extends CommandInRun {
  readonly command: SimulationCommand;
}

/** A trial that has been played up to its last action. Its run has one branch. */
export interface PlayedTrial {
  readonly run: Run;
  /** How much later than in the original run the actions after the win came, in ms. It can be negative. */
  readonly offset: number;
  readonly actions: readonly PlayedAction[];
}

/** Why a trial is left out: the leader that its actions need was not elected, or this action was not possible. */
export type TrialObstacle = 'no-leader' | SimulationCommand;

/** The most trials that are played for one question. */
export const MAX_TRIALS = 100;

/** The first trial's seed is below this, so that people can read and type it. */
const SEED_RANGE = 900_000;

/** Lists the seeds of a run's trials. They exclude its own seed, and runs with similar seeds get unrelated trials. */
export function trialSeedsOf(seed: number, count = MAX_TRIALS): readonly number[] {
  const first = Math.floor(SEED_RANGE * seededRandom(seed, RandomPurpose.trialSeeds, 0, 0, 0));
  const seeds = Array.from({ length: count + 1 }, (_, i) => first + i);
  return seeds.filter((one) => one !== seed).slice(0, count);
}

/** Plays a plan under a seed, up to its last action. See `Moment.isUnexplained`. Yields after each event. */
export function* playTrial(
  { cluster, actions, firstWin, keepsServers, maxShift }: TrialPlan,
  seed: number,
  isUnexplained = false,
): Generator<unknown, PlayedTrial | { readonly obstacle: TrialObstacle }> {
  const origin = { ...cluster, seed };
  const start = { ...createFirstMoment(origin), isUnexplained };
  const run = new Run(origin, null, start);
  const hasHadLeader = (moment: Moment): boolean => findFirstWin(start, moment) !== null;
  const mapping = new ServerMapping(start.world);
  const played: PlayedAction[] = [];
  let offset = 0;
  for (const [i, action] of actions.entries()) {
    if (i === firstWin?.after) {
      if (keepsServers && !hasHadLeader(tipOf(run))) yield* helpToWin(run, firstWin.leader);
      const win = findFirstWin(start, yield* playUntil(run, hasHadLeader));
      if (win === null || (keepsServers && win.leader !== firstWin.leader))
        return { obstacle: 'no-leader' };
      mapping.pair(firstWin.leader, win.leader);
      const shift = Math.floor(maxShift * seededRandom(seed, RandomPurpose.trialShift, 0, 0, 0));
      // If the leader won before an earlier action, the others are counted from that action, so that they keep their gaps.
      offset = Math.max(win.at, played.at(-1)?.at ?? 0) - firstWin.at + shift;
    }
    const at = Math.max(tipOf(run).world.time, action.at + offset);
    const before = yield* playToTime(run, at - 1);
    const command = keepsServers
      ? action.command
      : mapping.translate(action.command, action.leader, before.world);
    const timed: TimedCommand = { at, command, ...(action.isScripted && { scripted: true }) };
    const after = action.isLeftOut === true ? null : addAction(run, timed).world;
    played.push({ command, at, before, after });
    if (!isFaithful(played.at(-1)!, action)) return { obstacle: action.command };
    yield;
  }
  return { run, offset, actions: played };
}

/** These commands take a server out of the cluster, so it matters most whether they hit the leader. */
const OUTAGES: ReadonlySet<SimulationCommand['do']> = new Set([
  'kill',
  'wipe',
  'freeze',
  'isolate',
]);

/** True if a trial's action did what the original did. A request that finds no leader is a result, and no obstacle. */
function isFaithful(played: PlayedAction, original: TrialAction): boolean {
  if (original.isOptional === true) return true;
  const { command, before } = played;
  const refusal = refusalOf(played);
  if (refusal !== null) return command.do === 'request' && refusal === 'no-leader';
  if (!OUTAGES.has(command.do)) return true;
  const leader = findWorkingLeader(before.world)?.id ?? null;
  return isAimedAt(command, leader) === isAimedAt(original.command, original.leader);
}

const isAimedAt = (command: SimulationCommand, node: NodeId | null): boolean =>
  'node' in command && command.node === node;

const tipOf = (run: Run): Moment => run.branch(0).tip;

const addAction = (run: Run, timed: TimedCommand): Moment =>
  run.addActionInsteadOfScript(0, tipOf(run), timed).tip;

/** Returns the first win of the cluster that begins at `start`, up to a moment. An initial leader has won at the start. */
export function findFirstWin(
  { world }: Moment,
  { feed }: Moment,
): (EventTime & { readonly leader: NodeId }) | null {
  const initial = initialLeaderOf(world);
  if (initial !== undefined) return { leader: initial.id, at: 0, event: 0 };
  for (const { at, event, fact } of feed)
    if (event > world.events && fact.kind === 'became-leader')
      return { leader: fact.node, at, event };
  return null;
}

/** Makes a server time out earlier, if it needs that to win the first election. */
function* helpToWin(run: Run, leader: NodeId): Generator<unknown, void> {
  const { world } = tipOf(run);
  const { timeout } = (yield* planWinOf(leader, world, world.time)) ?? {};
  if (timeout === undefined) return;
  yield* playToTime(run, timeout.at - 1);
  addAction(run, { ...timeout, scripted: true });
}

/** Plays a trial's events up to and including a time in ms, and yields after each. */
export function* playToTime(run: Run, time: number): Generator<unknown, Moment> {
  let tip = tipOf(run);
  for (; nextEventAt(tip.world) <= time; yield) tip = run.next(0, tip);
  return tip;
}

/**
 * Limits on a wait for a leader, because some settings never elect one. A failover has three waits, and their total must
 * stay within a scenario's time limit.
 */
const WAIT_LIMITS = { events: 1000, ms: SCENARIO_LIMITS.time / 4 } as const;

/** Plays whole milliseconds until `isDone` or a limit. Yields after each event. */
export function* playUntil(
  run: Run,
  isDone: (moment: Moment) => boolean,
): Generator<unknown, Moment> {
  const { time, events } = tipOf(run).world;
  let tip = tipOf(run);
  while (!isDone(tip) && tip.world.events < events + WAIT_LIMITS.events) {
    const next = nextEventAt(tip.world);
    if (next > time + WAIT_LIMITS.ms) break;
    tip = yield* playToTime(run, next);
  }
  return tip;
}
