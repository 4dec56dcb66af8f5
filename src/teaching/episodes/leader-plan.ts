/*
 * Finds ordinary commands that make a chosen server the leader. The search advances the simulation in small steps. At
 * each step, it simulates the options (waiting, a leadership transfer, or forced timeouts) until one wins the election.
 * A run is deterministic, so the plan has the same result when it is played.
 */
import type { UserCommandAtEvent } from '../../core/history/run-source.js';
import type { NodeId, RaftNode } from '../../core/raft/node.js';
import { hasQuorum, voterSetsOf } from '../../core/raft/quorum.js';
import { advanceWorldOneEvent, advanceWorldToTime } from '../../core/simulation/advance-world.js';
import { applyUserCommand } from '../../core/simulation/apply-command.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { isCandidateLogUpToDate } from '../../core/simulation/initial-leader.js';
import { findServer, nextEventAt, type World } from '../../core/simulation/world.js';
import {
  canKeepLeading,
  isConnectedToMajority,
  nodesConnectedTo,
} from '../../core/simulation/reachable-nodes.js';
import { hasWholeLog } from '../explain/leader-log.js';

export interface PlanToElectServer {
  readonly actions: readonly UserCommandAtEvent[];
  /** The number of the event that decides the election. */
  readonly resultEvent: number;
}

/**
 * The strategies, in the order tried. With `patient`, the server catches up first, and waits for the replies after each
 * timeout. That is easier to follow, but a rival can be faster.
 */
const PACES = ['patient', 'hurried'] as const;
type Pace = (typeof PACES)[number];

/** These limits keep a hopeless search from blocking the page. */
const MAX_EVENTS = 10_000;
const MAX_TIMEOUTS_WAITED = 8;
const MAX_TIMEOUTS_AT_ONCE = 10;
const TRIES_PER_TIMEOUT = 30;

/**
 * The round trips needed to win: one to confirm the log, one for TimeoutNow or a pre-vote, and one for the election.
 */
const ROUND_TRIPS_TO_WIN = 3;

const nodeOf = (world: World, id: NodeId): RaftNode => findServer(world, id)!.node;

const connectedNodes = (world: World, id: NodeId): readonly RaftNode[] =>
  nodesConnectedTo(world, id).map((other) => nodeOf(world, other));

const connectedLeader = (world: World, id: NodeId): RaftNode | undefined =>
  connectedNodes(world, id)
    .toSorted((a, b) => b.currentTerm - a.currentTerm)
    .find((node) => node.leadership !== null && node.id !== id);

/** The leader that can reach a server, if it has entries that the server lacks. */
export function findLeaderWithNewerEntries(world: World, id: NodeId): NodeId | null {
  const leader = connectedLeader(world, id);
  return leader === undefined || hasWholeLog(nodeOf(world, id).log, leader) ? null : leader.id;
}

/** Returns true if a server's log is up to date enough to win a majority from the voters that it can reach. */
export function hasElectableLog(world: World, id: NodeId): boolean {
  const node = nodeOf(world, id);
  const voters = connectedNodes(world, id).filter((voter) => isCandidateLogUpToDate(node, voter));
  return hasQuorum(
    voterSetsOf(node),
    voters.map((voter) => voter.id),
  );
}

/** The longest time in ms that a request and its reply can take. */
export function roundTripMs({ settings, oddities }: World): number {
  const slowest = Object.values(oddities.links).map(({ latency }) => latency?.[1] ?? 0);
  return 2 * Math.max(settings.latency[1], ...slowest);
}

const canTransfer = (world: World, id: NodeId): boolean =>
  world.capabilities.includes('transfer') && connectedLeader(world, id) !== undefined;

/**
 * Returns the command that moves a server towards an election, normally a timeout. An outdated leader has no election
 * timer, so it sends heartbeats to learn of the new term.
 */
export const commandToCampaign = (world: World, id: NodeId): SimulationCommand => ({
  do: nodeOf(world, id).leadership === null ? 'time-out' : 'beat',
  node: id,
});

/**
 * Plans how to make a server the leader: a command to issue now, and those that follow. Returns null if no plan is
 * found.
 */
export function planToElectServer(
  world: World,
  id: NodeId,
  worldAfter: (command: SimulationCommand) => World,
): (PlanToElectServer & { readonly first: SimulationCommand }) | null {
  const commands: SimulationCommand[] = [];
  const ahead = findLeaderWithNewerEntries(world, id);
  if (canTransfer(world, id)) commands.push({ do: 'transfer', to: id });
  if (ahead !== null) commands.push({ do: 'beat', node: ahead });
  commands.push(commandToCampaign(world, id));
  for (const pace of PACES) {
    for (const first of commands) {
      const plan = searchPlan(worldAfter(first), id, pace);
      if (plan !== null) return { ...plan, first };
    }
  }
  return null;
}

/** Plans the remaining commands for an attempt that has already begun. Returns null if no plan is found. */
export const resumePlanToElectServer = (world: World, id: NodeId): PlanToElectServer | null =>
  searchPlan(world, id, 'patient') ?? searchPlan(world, id, 'hurried');

/** Lets time pass until the server wins, by itself or after more commands. */
function searchPlan(start: World, id: NodeId, pace: Pace): PlanToElectServer | null {
  if (!isConnectedToMajority(start, id)) return null;
  const leader = connectedLeader(start, id);
  const [, timeout] = start.settings.electionTimeout;
  const repairMs =
    findLeaderWithNewerEntries(start, id) === null ? 0 : leader!.log.length * roundTripMs(start);
  const hasChance = leader !== undefined || hasElectableLog(start, id);
  const end = start.time + (hasChance ? MAX_TIMEOUTS_WAITED * timeout + repairMs : 0);
  const interval = Math.ceil(Math.min(timeout / TRIES_PER_TIMEOUT, roundTripMs(start)));
  let [world, triedEvents] = [start, 0];
  for (
    let at = start.time;
    at <= end && world.events - start.events + triedEvents < MAX_EVENTS;
    at += interval
  ) {
    if (at > start.time) world = advanceWorldToTime(world, at);
    const hasRivalWon = (connectedLeader(world, id)?.currentTerm ?? 0) > (leader?.currentTerm ?? 0);
    if (hasRivalWon && pace === 'patient') return null;
    for (const commands of optionsAt(world, id, pace)) {
      const { events } = world;
      const actions = commands.map((command, i) => ({ after: events + i, timed: { at, command } }));
      const after = actions.reduce((one, { timed }) => applyUserCommand(one, timed), world);
      const { last, hasWon } = playElection(after, id);
      if (hasWon) return { actions, resultEvent: last.events };
      triedEvents += last.events - events;
    }
  }
  return null;
}

/** The lists of commands that are worth trying now, the shortest first. */
function* optionsAt(world: World, id: NodeId, pace: Pace): Generator<readonly SimulationCommand[]> {
  const { candidacy, leadership, currentTerm } = nodeOf(world, id);
  const isSuccessor = connectedLeader(world, id)?.leadership?.beyond?.transfer?.to === id;
  if (isSuccessor || (candidacy ?? leadership) !== null) yield [];
  if (isSuccessor || leadership !== null) return;
  if (canTransfer(world, id)) yield [{ do: 'transfer', to: id }];
  const awaitsVotes =
    candidacy !== null &&
    world.exchanges.some(({ from, lost, held }) => from === id && lost === null && !held);
  const waits =
    pace === 'patient' && (awaitsVotes || findLeaderWithNewerEntries(world, id) !== null);
  if (waits || !hasElectableLog(world, id)) return;
  const timeOut = { do: 'time-out', node: id } as const;
  yield [timeOut];
  // With pre-vote, repeated timeouts are useless, because they do not raise the term.
  if (pace === 'patient' || world.capabilities.includes('pre-vote')) return;
  const gap = Math.max(...connectedNodes(world, id).map((node) => node.currentTerm)) - currentTerm;
  // `gap + 2` timeouts also overtake the term of a rival that is about to time out.
  for (const length of [gap + 1, gap + 2])
    if (length > 1 && length <= MAX_TIMEOUTS_AT_ONCE) yield Array.from({ length }, () => timeOut);
}

/**
 * Simulates until the server wins or the time limit passes, and returns that world. A win counts only if the server
 * still leads after its first heartbeats.
 */
function playElection(
  start: World,
  id: NodeId,
): { readonly last: World; readonly hasWon: boolean } {
  const leads = (world: World): boolean => nodeOf(world, id).leadership !== null;
  const end = start.time + ROUND_TRIPS_TO_WIN * roundTripMs(start);
  let last = start;
  while (!leads(last) && nextEventAt(last) <= end) last = advanceWorldOneEvent(last);
  if (!leads(last)) return { last, hasWon: false };
  const later = advanceWorldToTime(last, last.time + roundTripMs(last));
  return { last, hasWon: leads(later) && canKeepLeading(later, nodeOf(later, id)) };
}
