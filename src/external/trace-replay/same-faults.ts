import type { Chronicle } from '../../core/history/run-source.js';
import { parseCommand } from '../../core/kv/command.js';
import { AS_ETCD } from '../../core/raft/capabilities.js';
import { newVoters } from '../../core/raft/configuration.js';
import { configurationOf, type NodeId } from '../../core/raft/node.js';
import type { Server } from '../../core/server/server.js';
import { advance, advanceTo } from '../../core/simulation/advance.js';
import { LEADER, type Command, type Timed } from '../../core/simulation/command.js';
import type { Fact } from '../../core/simulation/facts.js';
import {
  createWorld,
  leaderOf,
  nextEventAt,
  type Origin,
  type World,
} from '../../core/simulation/world.js';
import { ordersFor } from './extract-faults.js';

/** Number of seeds to try until the simulated cluster elects the same leader first. */
const TRIES = 40;

/** Number of times to try for a node's timeout, until it wins the election that it won in the real run. */
const TIMES = 80;

/** A command from outside the cluster, and the leader at that time. */
interface Befalling extends Timed {
  readonly leader: NodeId | undefined;
}

export interface SameFaults {
  readonly origin: Origin;
  /** The first fault at which the real leader does not lead the simulated cluster; null if there is none. */
  readonly differs: { readonly at: number; readonly leader: NodeId } | null;
}

/** A simulated cluster that corresponds to a live one, with the same faults and requests. */
export function sameFaults(run: Chronicle, settings: NonNullable<Origin['settings']>): SameFaults {
  const { servers } = run.branch(0).tip.world;
  const { electionTimeout: [, longest] = [0, 0] } = settings;
  // Leaves time for the first election, but skips the idle time before the first real command.
  const begun = 2 * longest;
  const leader = firstLeaderIn(run);
  const real = eventsIn(run);
  const shift = begun - (real[0]?.at ?? 0);
  const events = real.map((event) => ({ ...event, at: Math.round(event.at + shift) }));
  const members = leader && newVoters(configurationOf(leader.node));
  const cluster = {
    nodes: servers.length,
    capabilities: AS_ETCD,
    // Its snapshots are on the agenda.
    settings: { ...settings, snapshotAfter: 0 },
    ...(members !== undefined && members.length < servers.length && { members }),
  };
  const first = events[0]?.leader ?? leader?.id;
  const seeds = Array.from({ length: TRIES }, (_, i) => i + 1);
  const seed =
    seeds.find((one) => leads(first, createWorld({ ...cluster, seed: one }), begun)) ?? 1;
  const agenda = events.map(({ at, command }) => ({ at, command }));
  return withSameLeaders({ ...cluster, seed, agenda }, events, begun);
}

/**
 * Adds timeouts to the agenda, so that each fault hits a node in the same role. `electionMs` is the longest time that
 * an election takes.
 */
function withSameLeaders(origin: Origin, events: readonly Befalling[], within: number): SameFaults {
  const added: Timed[] = [];
  let differs: SameFaults['differs'] = null;
  let world = createWorld(origin);
  for (const { at, command, leader } of events) {
    if (leader === undefined || command.do === 'request' || command.do === 'compact') continue;
    if (!leads(leader, world, at)) {
      const timeout = timeoutFor(leader, world, at, within);
      if (timeout === undefined) differs ??= { at, leader };
      else {
        added.push(timeout);
        world = planned(world, timeout);
      }
    }
    world = justBefore(world, at);
  }
  const agenda = [...(origin.agenda ?? []), ...added].toSorted(byTime);
  return { origin: { ...origin, agenda }, differs };
}

/** The latest timeout that makes a node the leader at a time, by getting ahead of the election that would happen. */
function timeoutFor(node: NodeId, from: World, until: number, within: number): Timed | undefined {
  let [world, end] = [from, until];
  while (nextEventAt(world) < until) {
    world = advance(world);
    if (world.event.facts.some(({ kind }) => kind === 'became-leader')) end = world.time;
  }
  const start = justBefore(from, end - within);
  return Array.from({ length: TIMES }, (_, i): Timed => {
    return { at: Math.round(end - ((i + 1) * within) / TIMES), command: { do: 'time-out', node } };
  }).find((timeout) => {
    if (timeout.at <= start.time) return false;
    const soon = justBefore(planned(start, timeout), Math.min(until, end + within));
    return leaderOf(soon)?.id === node && leads(node, soon, until);
  });
}

const byTime = (a: Timed, b: Timed) => a.at - b.at;

const planned = (world: World, timed: Timed): World => ({
  ...world,
  agenda: [...world.agenda, timed].toSorted(byTime),
});

/** The world before the commands at a time, which are planned in whole ms. */
const justBefore = (world: World, time: number) => advanceTo(world, time - 0.001);

const leads = (node: NodeId | undefined, world: World, time: number) =>
  leaderOf(justBefore(world, time))?.id === node;

function* worldsOf(run: Chronicle): Generator<World> {
  for (let moment = run.at(0, 0); ;) {
    yield moment.world;
    const next = run.next(0, moment);
    if (next === moment) return;
    moment = next;
  }
}

function firstLeaderIn(run: Chronicle): Server | undefined {
  for (const world of worldsOf(run)) {
    const leader = leaderOf(world);
    if (leader) return leader;
  }
  return undefined;
}

function eventsIn(run: Chronicle): readonly Befalling[] {
  const asked: string[] = [];
  const worlds = [...worldsOf(run)];
  return worlds.flatMap((world, i) => {
    const leader = leaderOf(worlds[i - 1] ?? world)?.id;
    return world.event.facts.flatMap((fact) =>
      commandsFor(fact, world, asked).map((command) => ({ at: world.time, command, leader })),
    );
  });
}

function commandsFor(fact: Fact, world: World, asked: string[]): readonly Command[] {
  if (fact.kind === 'snapshot-taken' || fact.kind === 'configured') return ordersFor(fact, world);
  if (fact.kind === 'timeout-now-sent') return [{ do: 'transfer', to: fact.to }];
  if (fact.kind === 'client-asked') {
    asked.push(fact.command);
    return [{ do: 'request', to: fact.node, command: fact.command }];
  }
  if (fact.kind === 'entry-stored') {
    const { command } = fact;
    const known = asked.indexOf(command);
    if (known !== -1) asked.splice(known, 1);
    // From another client, such as etcdctl; other entries are the cluster's own.
    return known === -1 && parseCommand(command).ok ? [{ do: 'request', to: LEADER, command }] : [];
  }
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
