/* Decides which server of a trial an action hits, when another server leads than in the original run. */
import type { NodeId } from '../../core/raft/node.js';
import type { SimulationCommand } from '../../core/simulation/command.js';
import { findWorkingLeader, nodesConnectedTo } from '../../core/simulation/reachable-nodes.js';
import type { World } from '../../core/simulation/world.js';

/** The trial's server for each server of the original run. No two have the same. */
type Counterparts = ReadonlyMap<NodeId, NodeId>;

/** These commands undo an earlier one, so they go to the same servers, even if the roles have changed. */
const REPAIRS: ReadonlySet<SimulationCommand['do']> = new Set([
  'restart',
  'thaw',
  'heal',
  'reconnect',
]);
const CUTS: ReadonlySet<SimulationCommand['do']> = new Set(['cut', 'isolate', 'partition']);

const SERVER_FIELDS = new Set(['node', 'from', 'to', 'groups', 'peers', 'voters', 'learners']);

/** Lists the servers that a command acts on. */
export function targetsOf(command: SimulationCommand): readonly NodeId[] {
  if (command.do === 'partition') return command.groups.flat();
  const named: Partial<Record<'do' | 'node' | 'from' | 'to', string | null>> = command;
  return [named.node, named.from, named.to].filter((id) => typeof id === 'string');
}

function withCounterparts(
  command: SimulationCommand,
  counterparts: Counterparts,
): SimulationCommand {
  const replace = (value: unknown): unknown =>
    Array.isArray(value) ? value.map(replace) : (counterparts.get(value as NodeId) ?? value);
  const fields = Object.entries(command).filter(([name]) => SERVER_FIELDS.has(name));
  return { ...command, ...Object.fromEntries(fields.map(([name, ids]) => [name, replace(ids)])) };
}

/**
 * Pairs the original run's servers with a trial's. For example, S1 led when it was crashed, and S3 leads in the trial. The
 * two then change places, so S3 crashes, and a later restart of S1 also goes to S3.
 */
export class ServerMapping {
  #counterparts: Counterparts;
  /** The counterparts at the latest command that cut a server's links. */
  readonly #atCut = new Map<NodeId, Counterparts>();

  constructor({ servers }: World) {
    this.#counterparts = new Map(servers.map(({ id }) => [id, id]));
  }

  /** Makes a trial's server the counterpart of an original one. */
  pair(original: NodeId, inTrial: NodeId): void {
    const previous = this.#counterparts.get(original)!;
    const swap = (id: NodeId): NodeId => (id === inTrial ? previous : id);
    const others = [...this.#counterparts].map(([id, other]) => [id, swap(other)] as const);
    this.#counterparts = new Map([...others, [original, inTrial]]);
  }

  /** Returns the command for a trial's world. `leader` was the working leader when the original command was given. */
  translate(command: SimulationCommand, leader: NodeId | null, world: World): SimulationCommand {
    const targets = targetsOf(command).filter((id) => this.#counterparts.has(id));
    if (!REPAIRS.has(command.do)) this.#matchRoles(targets, leader, world);
    if (CUTS.has(command.do)) for (const id of targets) this.#atCut.set(id, this.#counterparts);
    const repairsLinks = command.do === 'heal' || command.do === 'reconnect';
    const atCut = repairsLinks ? targets.flatMap((id) => this.#atCut.get(id) ?? []) : [];
    return withCounterparts(command, atCut[0] ?? this.#counterparts);
  }

  #matchRoles(targets: readonly NodeId[], leader: NodeId | null, world: World): void {
    const trialLeader = findWorkingLeader(world)?.id;
    if (trialLeader === undefined) return;
    if (leader !== null) return this.pair(leader, trialLeader);
    // The original command hit no leader, so a follower takes the place of the trial's leader.
    const hit = targets.map((id) => this.#counterparts.get(id));
    const onLeader = targets[hit.indexOf(trialLeader)];
    const follower = nodesConnectedTo(world, trialLeader).find((id) => !hit.includes(id));
    if (onLeader !== undefined && follower !== undefined) this.pair(onLeader, follower);
  }
}
