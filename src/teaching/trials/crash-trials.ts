import { sum } from 'd3-array';
import type { Moment } from '../../core/history/moment.js';
import { findSplitOfTerm } from '../../core/history/record/term-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { SimulationCommand, TimedCommand } from '../../core/simulation/command.js';
import {
  createWorld,
  findServer,
  linkName,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { MAX_TRIALS, playTrial, playUntil, trialSeedsOf, type TrialPlan } from './play-trial.js';
import { targetsOf } from './server-mapping.js';

/** A run in which the leader crashes. Times in ms. */
export interface CrashTrial {
  /** The origin that replays this trial. Its agenda includes the crash. */
  readonly origin: Origin;
  readonly crashed: NodeId;
  readonly crashAt: number;
  /** The next leader; null if none was elected within the limits. */
  readonly successor: NodeId | null;
  /** From the crash until the successor won, or until the trial gave up. */
  readonly duration: number;
  /** The part of the duration that is spent in long waits, which playback shortens. */
  readonly waited: number;
  /** True if the vote was split in a term after the crashed leader's, and before the successor's. */
  readonly hasSplitVote: boolean;
}

type LinkCommand = Extract<SimulationCommand, { do: 'link' }>;

/** A trial is null if it had no leader to crash. */
export type Trial = CrashTrial | null;

export const hasCrash = (trial: Trial): trial is CrashTrial => trial !== null;

/** Returns an origin whose links start with the delays and losses of a world's single links, where it has both servers. */
export function withLinksOf({ oddities }: World, origin: Origin): Origin {
  const ids = serverIdsOf(origin);
  const commands = ids.flatMap((from) =>
    ids.flatMap((to): TimedCommand[] => {
      const quality = oddities.links[linkName(from, to)];
      return quality ? [{ at: 0, command: { do: 'link', from, to, ...quality } }] : [];
    }),
  );
  return commands.length === 0
    ? origin
    : { ...origin, agenda: [...commands, ...(origin.agenda ?? [])] };
}

/** Lists the commands with which an origin sets single links, one for each direction. */
export const linkCommandsOf = ({ agenda = [] }: Origin): readonly LinkCommand[] =>
  agenda.map(({ command }) => command).filter((command) => command.do === 'link');

const serverIdsOf = (origin: Origin): readonly NodeId[] =>
  createWorld(origin).servers.map(({ id }) => id);

/**
 * Crashes the leader in runs that differ in their seeds. The voters take turns to start the first election, because
 * with unequal links it matters which one leads. Yields after each event.
 */
export function* runCrashTrials(origin: Origin, count = MAX_TRIALS): Generator<unknown, Trial[]> {
  const trials: Trial[] = [];
  const voters = origin.members ?? serverIdsOf(origin);
  for (const [i, seed] of trialSeedsOf(origin.seed, count).entries())
    trials.push(yield* runCrashTrial(planCrash(origin, voters[i % voters.length]!), seed));
  return trials;
}

/** The leader crashes at a random time between two heartbeats (D§9.1). */
function planCrash(origin: Origin, candidate: NodeId): TrialPlan {
  const { seed: _, agenda = [], ...cluster } = origin;
  const { heartbeatInterval } = createWorld(origin).settings;
  // Make one server time out immediately, because only the election after the crash is measured.
  const start: TimedCommand[] = [
    ...agenda,
    { at: 0, command: { do: 'time-out', node: candidate } },
  ];
  const crash = { at: heartbeatInterval + 1, command: { do: 'kill', node: candidate } } as const;
  return {
    cluster,
    actions: [
      ...start.map((timed) => ({ ...timed, leader: null, isScripted: true, isOptional: true })),
      { ...crash, leader: candidate, isScripted: true },
    ],
    firstWin: { leader: candidate, at: 0, after: start.length },
    keepsServers: false,
    maxShift: heartbeatInterval,
  };
}

function* runCrashTrial(plan: TrialPlan, seed: number): Generator<unknown, Trial> {
  const trial = yield* playTrial(plan, seed);
  if ('obstacle' in trial) return null;
  const { run, actions } = trial;
  const crash = actions.at(-1)!;
  const crashed = targetsOf(crash.command)[0]!;
  const oldTerm = findServer(crash.before.world, crashed)!.node.currentTerm;
  const moment = yield* playUntil(run, (one) => findWonTermAfter(one, oldTerm) !== undefined);
  const { time } = moment.world;
  const won = findWonTermAfter(moment, oldTerm);
  return {
    origin: { ...run.origin, agenda: actions.map(({ at, command }) => ({ at, command })) },
    crashed,
    crashAt: crash.at,
    successor: won?.leader ?? null,
    duration: time - crash.at,
    waited: sum(moment.activity.longWaits, ({ from, to }) =>
      from > crash.at ? Math.max(0, Math.min(to, time) - from) : 0,
    ),
    hasSplitVote: moment.votes
      .slice(1)
      .filter(({ term }) => term > oldTerm && term < (won?.term ?? Infinity))
      .some(({ term }) => findSplitOfTerm(moment, term) !== null),
  };
}

const findWonTermAfter = ({ votes }: Moment, oldTerm: number) =>
  votes.slice(1).find(({ term, leader }) => term > oldTerm && leader !== null);
