import type { RunSource } from '../../core/history/run-source.js';
import { parseKvCommand } from '../../core/kv/command.js';
import { ETCD_CAPABILITIES } from '../../core/raft/capabilities.js';
import { newestVoterSet } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { advanceWorldOneEvent, advanceWorldToTime } from '../../core/simulation/advance-world.js';
import {
  CURRENT_LEADER_ALIAS,
  type SimulationCommand,
  type TimedCommand,
} from '../../core/simulation/command.js';
import type { Fact } from '../../core/simulation/facts.js';
import {
  createWorld,
  findLeader,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { adminCommandsForFact } from './extract-faults-and-requests.js';

/** Number of seeds to try until the simulated cluster elects the same leader first. */
const MAX_SEEDS = 40;

/** How many forced timeouts to try, to make a node win the election that it won in the real run. */
const MAX_TIMEOUT_TRIES = 80;

/** A command from outside the cluster, and the leader at that time. */
interface ExternalCommand extends TimedCommand {
  readonly leader: NodeId | undefined;
}

export interface SimulatedCounterpart {
  readonly origin: Origin;
  /** The first fault at which the real leader does not lead the simulated cluster; null if there is none. */
  readonly differs: { readonly at: number; readonly leader: NodeId } | null;
}

/** A simulated cluster that corresponds to a live one, with the same faults and requests. */
export function simulatedCounterpartOf(
  run: RunSource,
  settings: NonNullable<Origin['settings']>,
): SimulatedCounterpart {
  const { servers } = run.branch(0).tip.world;
  const { electionTimeout: [, longest] = [0, 0] } = settings;
  // Leaves time for the first election, but skips the idle time before the first real command.
  const startAt = 2 * longest;
  const leader = firstLeaderIn(run);
  const real = externalCommandsIn(run);
  const shift = startAt - (real[0]?.at ?? 0);
  const events = real.map((event) => ({ ...event, at: Math.round(event.at + shift) }));
  const members = leader && newestVoterSet(configurationOf(leader.node));
  const cluster = {
    nodes: servers.length,
    capabilities: ETCD_CAPABILITIES,
    // Disable automatic snapshots, because the real ones are replayed as scripted commands.
    settings: { ...settings, snapshotAfter: 0 },
    ...(members !== undefined && members.length < servers.length && { members }),
  };
  const first = events[0]?.leader ?? leader?.id;
  const seeds = Array.from({ length: MAX_SEEDS }, (_, i) => i + 1);
  const seed =
    seeds.find((candidateSeed) =>
      leadsAt(first, createWorld({ ...cluster, seed: candidateSeed }), startAt),
    ) ?? 1;
  const agenda = events.map(({ at, command }) => ({ at, command }));
  return withSameLeaders({ ...cluster, seed, agenda }, events, startAt);
}

/**
 * Adds forced election timeouts to the script, so that the simulated cluster has the same leader as the real cluster at
 * each fault. `electionMs` is the longest time that an election takes.
 */
function withSameLeaders(
  origin: Origin,
  events: readonly ExternalCommand[],
  electionMs: number,
): SimulatedCounterpart {
  const added: TimedCommand[] = [];
  let differs: SimulatedCounterpart['differs'] = null;
  let world = createWorld(origin);
  for (const { at, command, leader } of events) {
    if (leader === undefined || command.do === 'request' || command.do === 'compact') continue;
    if (!leadsAt(leader, world, at)) {
      const timeout = findWinningTimeout(leader, world, at, electionMs);
      if (timeout === undefined) differs ??= { at, leader };
      else {
        added.push(timeout);
        world = withScheduled(world, timeout);
      }
    }
    world = justBefore(world, at);
  }
  const agenda = [...(origin.agenda ?? []), ...added].toSorted(byTime);
  return { origin: { ...origin, agenda }, differs };
}

/**
 * Finds the latest forced timeout that makes a node the leader at `until`, by preempting the election that would
 * otherwise happen.
 */
function findWinningTimeout(
  node: NodeId,
  from: World,
  until: number,
  electionMs: number,
): TimedCommand | undefined {
  let [world, end] = [from, until];
  while (nextEventAt(world) < until) {
    world = advanceWorldOneEvent(world);
    if (world.event.facts.some(({ kind }) => kind === 'became-leader')) end = world.time;
  }
  const start = justBefore(from, end - electionMs);
  for (let tries = 1; tries <= MAX_TIMEOUT_TRIES; tries++) {
    const at = Math.round(end - (tries * electionMs) / MAX_TIMEOUT_TRIES);
    if (at <= start.time) continue;
    const timeout: TimedCommand = { at, command: { do: 'time-out', node } };
    const soon = justBefore(withScheduled(start, timeout), Math.min(until, end + electionMs));
    if (findLeader(soon)?.id === node && leadsAt(node, soon, until)) return timeout;
  }
  return undefined;
}

const byTime = (a: TimedCommand, b: TimedCommand) => a.at - b.at;

const withScheduled = (world: World, timed: TimedCommand): World => ({
  ...world,
  agenda: [...world.agenda, timed].toSorted(byTime),
});

/** The world before the commands at a time, which are planned in whole ms. */
const justBefore = (world: World, time: number) => advanceWorldToTime(world, time - 0.001);

const leadsAt = (node: NodeId | undefined, world: World, time: number) =>
  findLeader(justBefore(world, time))?.id === node;

function* worldsOf(run: RunSource): Generator<World> {
  for (let moment = run.at(0, 0); ;) {
    yield moment.world;
    const next = run.next(0, moment);
    if (next === moment) return;
    moment = next;
  }
}

function firstLeaderIn(run: RunSource): RaftServer | undefined {
  for (const world of worldsOf(run)) {
    const leader = findLeader(world);
    if (leader) return leader;
  }
  return undefined;
}

function externalCommandsIn(run: RunSource): readonly ExternalCommand[] {
  const commands: ExternalCommand[] = [];
  /** Commands that clients of the page have sent, and that no leader has stored yet. */
  const unstored: string[] = [];
  let before: World | undefined;
  for (const world of worldsOf(run)) {
    const leader = findLeader(before ?? world)?.id;
    for (const fact of world.event.facts) {
      if (fact.kind === 'client-asked') unstored.push(fact.command);
      const position = fact.kind === 'entry-stored' ? unstored.indexOf(fact.command) : -1;
      if (position >= 0) unstored.splice(position, 1);
      const caused = position >= 0 ? [] : commandsFor(fact, world);
      for (const command of caused) commands.push({ at: world.time, command, leader });
    }
    before = world;
  }
  return commands;
}

function commandsFor(fact: Fact, world: World): readonly SimulationCommand[] {
  if (fact.kind === 'snapshot-taken' || fact.kind === 'configured')
    return adminCommandsForFact(fact, world);
  if (fact.kind === 'timeout-now-sent') return [{ do: 'transfer', to: fact.to }];
  if (fact.kind === 'client-asked')
    return [{ do: 'request', to: fact.node, command: fact.command }];
  // A valid key-value command came from another client, such as etcdctl. Other entries are internal to the cluster.
  if (fact.kind === 'entry-stored' && parseKvCommand(fact.command).ok)
    return [{ do: 'request', to: CURRENT_LEADER_ALIAS, command: fact.command }];
  if (fact.kind !== 'fault-used') return [];
  const { node, fault, peer } = fact;
  const peers =
    peer === null ? world.servers.map(({ id }) => id).filter((id) => id !== node) : [peer];
  switch (fault) {
    case 'stop':
      return [{ do: 'kill', node }];
    case 'start':
      return [{ do: 'restart', node }];
    case 'pause':
      return [{ do: 'freeze', node }];
    case 'resume':
      return [{ do: 'thaw', node }];
    case 'cut':
    case 'heal':
      return peers.map((to) => ({ do: fault, from: node, to, both: true }));
  }
}
