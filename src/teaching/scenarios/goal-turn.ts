/*
 * A lesson's goal is played in turns. After each move, the run plays until nothing changes any more, and then waits.
 * The outcome therefore depends only on the order of the moves, and never on how quickly they are made.
 */
import type { Moment } from '../../core/history/moment.js';
import type { Run } from '../../core/history/run.js';
import { roleOf } from '../../core/raft/node.js';
import { CURRENT_LEADER_ALIAS, type SimulationCommand } from '../../core/simulation/command.js';
import { isInFlight } from '../../core/simulation/exchange.js';
import { isIsolated } from '../../core/simulation/isolation.js';
import { findLeader, findServer, type World } from '../../core/simulation/world.js';
import { CHALLENGE_GOALS } from './challenge-goals.js';
import { judgeChallengeAttempt } from './challenge-verdict.js';
import { ExpectationTracker } from './expectation-tracker.js';
import {
  LESSON_GOALS,
  type GoalFailure,
  type GoalMove,
  type MoveObstacle,
} from './lesson-goals.js';
import type { LessonGoalName } from './scenario-names.js';

/** How an attempt ended. `steps` is the challenge's score. */
type GoalOutcome = { readonly why: 'solved'; readonly steps: number } | GoalFailure;

export interface GoalTurn {
  readonly move: GoalMove;
  readonly command: SimulationCommand | null;
  /** The moments from just before the move to the end of the turn. */
  readonly moments: readonly [Moment, ...Moment[]];
  /** Null if the attempt goes on. */
  readonly outcome: GoalOutcome | null;
}

/** A turn is over if nothing changes for this many ms, which covers two heartbeats or two election timeouts. */
const QUIET_MS = { heartbeats: 250, elections: 650 };

export const endOfTurn = ({ moments }: GoalTurn): Moment => moments.at(-1) ?? moments[0];

function latestValueOf({ world, record: { calls }, initialDisks }: Moment): number {
  const values = [...initialDisks, ...world.servers.map(({ node }) => node)].flatMap(({ log }) =>
    [...log].map(({ command }) => Number(/^SET x = (\d+)$/.exec(command)?.[1] ?? 0)),
  );
  return Math.max(calls.count, ...values);
}

/** Returns the student's next write. Its value is new, so that every entry can be told from the others. */
export const nextWriteOf = (moment: Moment): string => `SET x = ${latestValueOf(moment) + 1}`;

/** Returns the write that a button names: the next one, or the last one if the goal allows no more. */
export const offeredWriteOf = (name: LessonGoalName, moment: Moment): string =>
  LESSON_GOALS[name].findObstacle?.({ kind: 'write' }, moment)?.why === 'noWriteLeft'
    ? `SET x = ${latestValueOf(moment)}`
    : nextWriteOf(moment);

export function commandOfMove(move: GoalMove, moment: Moment): SimulationCommand | null {
  switch (move.kind) {
    case 'crash':
      return { do: 'kill', node: move.server };
    case 'restart':
      return { do: 'restart', node: move.server };
    case 'elect':
      return { do: 'time-out', node: move.server };
    case 'cutOff':
      return { do: 'isolate', node: move.server };
    case 'heal':
      return { do: 'heal-all' };
    case 'write':
      return {
        do: 'request',
        to: move.server ?? CURRENT_LEADER_ALIAS,
        command: nextWriteOf(moment),
      };
    default:
      return null;
  }
}

/** Returns what prevents a move in an attempt that is still open, or null if the move can be made. */
export const whyMoveIsImpossible = (
  name: LessonGoalName,
  move: GoalMove,
  moment: Moment,
): MoveObstacle | null =>
  LESSON_GOALS[name].findObstacle?.(move, moment) ?? findObstacleInCluster(move, moment.world);

function findObstacleInCluster({ kind, server }: GoalMove, world: World): MoveObstacle | null {
  if (kind === 'playOn') return null;
  if (kind === 'heal') return world.cuts.length === 0 ? { why: 'noCuts' } : null;
  if (server === undefined) return findLeader(world)?.status === 'up' ? null : { why: 'noLeader' };
  if (kind === 'cutOff') return isIsolated(world, server) ? { why: 'alreadyCutOff', server } : null;
  const target = findServer(world, server);
  if (target?.status !== 'up') return kind === 'restart' ? null : { why: 'down', server };
  if (kind === 'restart') return { why: 'running', server };
  if (roleOf(target.node) === 'leader')
    return kind === 'elect' ? { why: 'alreadyLeader', server } : null;
  return kind === 'write' ? { why: 'notLeader', server } : null;
}

/** Works out the turn that a move at the end of a branch would start. The run itself stays as it is. */
export function planTurn(
  name: LessonGoalName,
  original: Run,
  branch: number,
  move: GoalMove,
): GoalTurn {
  const { isStepwise, awaitsElections, findFailure } = LESSON_GOALS[name];
  const run = original.copy();
  const tracker = new ExpectationTracker(run, CHALLENGE_GOALS[name]);
  function outcomeAt(moment: Moment): GoalOutcome | null {
    const statuses = tracker.at(branch, moment.world.events);
    const { solvedAt, steps } = judgeChallengeAttempt(name, statuses, run.branch(branch).actions);
    return solvedAt === null ? (findFailure?.(moment) ?? null) : { why: 'solved', steps };
  }
  const start = run.branch(branch).tip;
  const command = commandOfMove(move, start);
  const moments: [Moment, ...Moment[]] = [start];
  let last = start;
  if (command !== null) {
    last = run.addAction(branch, start, { at: start.world.time, command }).tip;
    moments.push(last);
  }
  let outcome = command && outcomeAt(last);
  if (isStepwise && command !== null) return { move, command, moments, outcome };
  const quietMs = awaitsElections ? QUIET_MS.elections : QUIET_MS.heartbeats;
  let changed = last;
  let deadline = last.world.time + quietMs;
  while (outcome === null && run.nextAt(branch, last) <= deadline) {
    const before = last;
    last = run.next(branch, before);
    moments.push(last);
    outcome = outcomeAt(last);
    if (!isProgress(before.world, last.world)) continue;
    changed = last;
    deadline = last.world.time + (isStepwise ? 0 : quietMs);
  }
  if (outcome === null && !isStepwise) {
    const calm = moments
      .slice(moments.indexOf(changed))
      .find(({ world }) => !world.exchanges.some(isInFlight));
    moments.length = moments.indexOf(calm ?? changed) + 1;
  }
  return { move, command, moments, outcome };
}

/** True if a message changed a server. Timeouts do not count, because a server that is cut off times out forever. */
function isProgress(before: World, after: World): boolean {
  return after.event.kind === 'message' && stateOfServers(before) !== stateOfServers(after);
}

const stateOfServers = ({ servers }: World): string =>
  JSON.stringify(
    servers.map(({ node }) => [
      roleOf(node),
      node.currentTerm,
      node.votedFor,
      node.commitIndex,
      [...node.log],
    ]),
  );
