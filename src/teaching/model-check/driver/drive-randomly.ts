/*
 * Plays random runs on the real simulation, as a user does in By hand: mostly with the clock standing still.
 *
 * A bug usually needs a few kinds of move many times, and the other kinds only get in its way. So each run leaves out
 * some kinds altogether, and draws its own weights for the rest. This technique is known as swarm testing.
 */
import type { CapabilityName } from '../../../core/raft/capabilities.js';
import { findLeader } from '../../../core/simulation/world.js';
import { Dice } from '../dice.js';
import type { DrivenRun } from './driven-run.js';
import { RandomUser } from './random-user.js';
import * as moves from './user-moves.js';

interface MoveOdds {
  readonly move: moves.UserMove;
  /** The share of runs that use this move. */
  readonly share: number;
  /** The move's average weight in those runs. */
  readonly weight: number;
  /** If set, the row counts only in a cluster with one of these capabilities. */
  readonly needs?: readonly CapabilityName[];
}

const MOVE_ODDS: readonly MoveOdds[] = [
  { move: moves.startElection, share: 1, weight: 2.5 },
  { move: moves.startRivalElections, share: 0.4, weight: 1 },
  { move: moves.write, share: 1, weight: 2.5 },
  { move: moves.fireHeartbeat, share: 1, weight: 1 },
  { move: moves.deliverLate, share: 0.8, weight: 2.5 },
  { move: moves.reboot, share: 0.4, weight: 1 },
  { move: moves.tamperWithOneMessage, share: 0.3, weight: 1 },
  { move: moves.sendSomeEntries, share: 0.2, weight: 1 },
  { move: moves.stopOrResume, share: 0.2, weight: 1 },
  { move: moves.cutOrHeal, share: 0.2, weight: 1 },
  { move: moves.letTimePass, share: 0.2, weight: 1 },
  { move: moves.read, share: 0.15, weight: 1 },
  { move: moves.read, share: 0.9, weight: 2, needs: ['read-index'] },
  { move: moves.writeAndReadBack, share: 0.8, weight: 3, needs: ['read-index'] },
  { move: moves.addOrRetry, share: 0.15, weight: 1 },
  { move: moves.addOrRetry, share: 0.9, weight: 3, needs: ['sessions'] },
  { move: moves.handOver, share: 0.8, weight: 1, needs: ['transfer'] },
  { move: moves.takeSnapshot, share: 0.9, weight: 2, needs: ['snapshots'] },
  {
    move: moves.changeMembers,
    share: 0.9,
    weight: 2,
    needs: ['learners', 'joint-consensus', 'single-server'],
  },
];

/** Without forced elections, a leader is replaced only if a fault hides it while time passes. */
const ODDS_WITHOUT_FORCED_ELECTIONS: readonly MoveOdds[] = [
  ...MOVE_ODDS.filter(
    ({ move }) => move !== moves.startElection && move !== moves.startRivalElections,
  ),
  { move: moves.letTimePass, share: 1, weight: 3 },
  { move: moves.outwaitLeader, share: 0.8, weight: 2 },
];

const MIN_MOVES = 10;
const MAX_MOVES = 45;

export interface DriverOptions {
  /** Whether the user fires election timers early, which breaks leases even in correct Raft. Default: true. */
  readonly forcesElections?: boolean;
  /** Whether the user changes the members, after which a removed server can stall even correct Raft. Default: true. */
  readonly changesMembers?: boolean;
}

/** Makes a few dozen random moves in a run, or fewer if its judge finds something. The same seed gives the same moves. */
export function driveRandomly<Finding>(
  run: DrivenRun<Finding>,
  seed: number,
  { forcesElections = true, changesMembers = true }: DriverOptions = {},
): DrivenRun<Finding> {
  const dice = new Dice(seed);
  const user = new RandomUser(run, dice);
  const { capabilities } = run.world;
  const odds = (forcesElections ? MOVE_ODDS : ODDS_WITHOUT_FORCED_ELECTIONS)
    .filter(({ needs }) => needs?.some((name) => capabilities.includes(name)) ?? true)
    .filter(({ move }) => changesMembers || move !== moves.changeMembers)
    .filter(({ share }) => dice.chance(share));
  const weights = odds.map(({ weight }) => weight * dice.between(0.4, 1.6));
  const findNewLeader = forcesElections ? moves.startElection : moves.awaitNewLeader;

  const length = dice.between(MIN_MOVES, MAX_MOVES);
  for (let i = 0; i < length && run.finding === null; i++) {
    // Little can happen without a leader.
    if (findLeader(run.world) === null && dice.chance(0.5)) findNewLeader(user);
    else dice.pickWeighted(odds, weights)?.move(user);
  }
  return run;
}
