import { sum } from 'd3-array';
import { createFirstMoment, nextMoment, type Moment } from '../../core/history/moment.js';
import { findSplitOfTerm } from '../../core/history/record/term-outcomes.js';
import type { NodeId } from '../../core/raft/node.js';
import type { SimulationCommand, TimedCommand } from '../../core/simulation/command.js';
import { RandomPurpose, seededRandom } from '../../core/simulation/random.js';
import {
  createWorld,
  findLeader,
  linkName,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { SCENARIO_LIMITS } from '../scenarios/expectation-validators.js';

const TRIAL_COUNT = 100;

/**
 * Limits on each wait in a trial, because some settings never elect a leader. A trial waits three times, and the total
 * must stay within a scenario's time limit.
 */
const WAIT_LIMITS = { events: 1000, ms: SCENARIO_LIMITS.time / 4 } as const;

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

/** A run that had no leader to crash, up to a time in ms. */
interface LeaderlessTrial {
  readonly leaderlessUntil: number;
}

export type Trial = CrashTrial | LeaderlessTrial;

export const hasCrash = (trial: Trial): trial is CrashTrial => 'crashed' in trial;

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
 * with unequal links it matters which one leads. Yields its progress from 0 to 1.
 */
export function* runCrashTrials(origin: Origin, count = TRIAL_COUNT): Generator<number, Trial[]> {
  const trials: Trial[] = [];
  const voters = origin.members ?? serverIdsOf(origin);
  for (let i = 0; i < count; i++) {
    // Reduce the seed modulo 2³², so that adding `i` gives a safe integer.
    const seed = (origin.seed % 2 ** 32) + i;
    trials.push(runCrashTrial({ ...origin, seed }, voters[i % voters.length]!));
    yield i / count;
  }
  return trials;
}

function runCrashTrial(cluster: Origin, firstCandidate: NodeId): Trial {
  // Make one server time out immediately, because only the election after the crash is measured.
  const agenda: TimedCommand[] = [
    ...(cluster.agenda ?? []),
    { at: 0, command: { do: 'time-out', node: firstCandidate } },
  ];
  const before = playUntilCrash(createFirstMoment({ ...cluster, agenda }));
  const leader = findLatestLeader(before.moment);
  if (leader === null) return { leaderlessUntil: before.time };

  const crash: TimedCommand = { at: before.time + 1, command: { do: 'kill', node: leader.id } };
  const oldTerm = leader.node.currentTerm;
  const { moment, time } = playUntil(
    { ...before.moment, world: { ...before.moment.world, agenda: [crash] } },
    (one) => findWonTermAfter(one, oldTerm) !== undefined,
  );
  const won = findWonTermAfter(moment, oldTerm);
  return {
    origin: { ...cluster, agenda: [...agenda, crash] },
    crashed: leader.id,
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

/** Returns the leader, or null if there is none or a later term has already been won. */
function findLatestLeader(moment: Moment) {
  const leader = findLeader(moment.world);
  return leader && findWonTermAfter(moment, leader.node.currentTerm) === undefined ? leader : null;
}

const hasLeader = (moment: Moment) => findLatestLeader(moment) !== null;

/**
 * Plays until the time to crash the leader: a random time between two heartbeats (D§9.1), or as soon afterwards as
 * there is a leader.
 */
function playUntilCrash(start: Moment) {
  const elected = playUntil(start, hasLeader);
  if (!hasLeader(elected.moment)) return elected;
  const { seed, settings } = start.world;
  const heartbeats = 1 + seededRandom(seed, RandomPurpose.crashTime, 0, 0, 0);
  const due = elected.time + Math.floor(heartbeats * settings.heartbeatInterval);
  const later = playUntil(elected.moment, (one) => nextEventAt(one.world) > due && hasLeader(one));
  if (!hasLeader(later.moment)) return elected;
  const isDue = nextEventAt(later.moment.world) > due;
  return isDue ? { ...later, time: Math.max(later.time, due) } : later;
}

/**
 * Plays until `isDone` or a limit. It plays whole milliseconds, because a scripted command runs first in its
 * millisecond.
 */
function playUntil(start: Moment, isDone: (moment: Moment) => boolean) {
  let moment = start;
  while (!isDone(moment) && moment.world.events < start.world.events + WAIT_LIMITS.events) {
    const time = nextEventAt(moment.world);
    if (time > start.world.time + WAIT_LIMITS.ms) break;
    while (nextEventAt(moment.world) === time) moment = nextMoment(moment);
  }
  return { moment, time: moment.world.time };
}
