import type { RaftServer } from '../server/raft-server.js';
import type { SimulationCommand } from './command.js';
import { isInFlight } from './exchange.js';
import { seededRandom, RandomPurpose } from './random.js';
import type { RandomFaultSchedule, World } from './world.js';

/** The mean time between faults at strength 1. At strength 0.1, it is ten times as long. */
const MEAN_FAULT_INTERVAL_MS = 20;

/** Relative frequency of each fault. */
const FAULT_WEIGHTS = {
  drop: 30,
  delay: 15,
  duplicate: 15,
  cut: 8,
  heal: 12,
  kill: 4,
  restart: 10,
  freeze: 3,
  thaw: 10,
} as const;

/** The time of the next fault, in ms. */
export function nextFaultAt(seed: number, strength: number, now: number): number {
  const random = seededRandom(seed, RandomPurpose.weather, 0, 0, now);
  return now + 1 + Math.floor((random * 2 * MEAN_FAULT_INTERVAL_MS) / strength);
}

/** Picks a random fault and the time of the next fault, based on the run's seed. Most nodes are kept running. */
export function drawRandomFault(
  world: World,
  { strength }: RandomFaultSchedule,
  now: number,
): { readonly command: SimulationCommand; readonly next: number } {
  const random = seededRandom(world.seed, RandomPurpose.weather, 1, 0, now);
  const command = pickByWeight(possibleFaults(world, now), random);
  return { command, next: nextFaultAt(world.seed, strength, now) };
}

/** Picks a fault with a probability proportional to its weight. `random` is from 0 to 1. */
function pickByWeight(faults: readonly SimulationCommand[], random: number): SimulationCommand {
  let remaining = random * faults.reduce((sum, { do: kind }) => sum + weightOf(kind), 0);
  for (const fault of faults) {
    remaining -= weightOf(fault.do);
    if (remaining < 0) return fault;
  }
  return faults[0] ?? { do: 'heal-all' };
}

function weightOf(kind: SimulationCommand['do']): number {
  return kind in FAULT_WEIGHTS ? FAULT_WEIGHTS[kind as keyof typeof FAULT_WEIGHTS] : 0;
}

/** One fault of each kind that is possible now, each at a fixed place in the list. */
function possibleFaults(world: World, now: number): readonly SimulationCommand[] {
  const { seed, servers, exchanges, cuts } = world;
  const pick = <T>(from: readonly T[], slot: number): T | undefined =>
    from[Math.floor(from.length * seededRandom(seed, RandomPurpose.weather, 2, slot, now))];
  const serversWithStatus = (status: RaftServer['status']) =>
    servers.filter((server) => server.status === status);
  const up = serversWithStatus('up');
  const faults: SimulationCommand[] = [];
  const message = pick(exchanges.filter(isInFlight), 0);
  if (message !== undefined) {
    const { id: exchange } = message;
    faults.push({ do: 'drop', exchange }, { do: 'delay', exchange, by: 60 });
    faults.push({ do: 'duplicate', exchange });
  }
  const [from, to] = [pick(servers, 1)?.id, pick(servers, 2)?.id];
  if (from !== undefined && to !== undefined && from !== to) faults.push({ do: 'cut', from, to });
  const [cutFrom, cutTo] = pick(cuts, 3)?.split('>') ?? [];
  if (cutFrom !== undefined && cutTo !== undefined) {
    faults.push({ do: 'heal', from: cutFrom, to: cutTo });
  }
  const victim = pick(up, 4);
  const leavesMajority = 2 * (up.length - 1) > servers.length;
  if (victim !== undefined && leavesMajority) {
    faults.push({ do: 'kill', node: victim.id }, { do: 'freeze', node: victim.id });
  }
  const [down, paused] = [pick(serversWithStatus('down'), 5), pick(serversWithStatus('paused'), 6)];
  if (down !== undefined) faults.push({ do: 'restart', node: down.id });
  if (paused !== undefined) faults.push({ do: 'thaw', node: paused.id });
  return faults;
}
