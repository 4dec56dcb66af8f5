import { termAt, type NodeId } from '../../core/raft/node.js';
import { findLeader, rulesOf, type World } from '../../core/simulation/world.js';

/** The progress of a client's write, in the terms used for beginners. */
export type LatestWriteStatus =
  | {
      readonly kind: 'copying';
      readonly leader: NodeId;
      readonly others: readonly NodeId[];
      readonly command: string;
      readonly needed: number;
      readonly nodes: number;
    }
  | {
      readonly kind: 'safe';
      readonly leader: NodeId;
      readonly command: string;
      /** The number of servers that have it. */
      readonly copies: number;
      readonly nodes: number;
    };

/** The newest write, in progress or safe. Null if there is none, or if a problem has to be explained first. */
export function latestWriteStatus(world: World): LatestWriteStatus | null {
  const { servers, cuts, oddities, preset } = world;
  const { id: leader, node } = findLeader(world) ?? {};
  const isHealthy =
    servers.length > 1 &&
    servers.every(({ status }) => status === 'up') &&
    cuts.length === 0 &&
    Object.keys(oddities.mistakes).length === 0 &&
    preset === 'figure-2' &&
    world.capabilities.length === 0;
  if (!isHealthy || leader === undefined || node === undefined || node.log.length === 0)
    return null;
  const { log, commitIndex, currentTerm } = node;
  const index = log.length;
  const { command, term } = log.at(index);
  const common = { leader, command, nodes: servers.length };
  const needed = rulesOf(world).majority(servers.length);
  if (commitIndex === index) {
    const copies = servers.filter(
      (server) => server.node.log.length >= index && termAt(server.node.log, index) === term,
    ).length;
    // Replacing a disk can remove a copy.
    return copies < needed ? null : { kind: 'safe', ...common, copies };
  }
  const others = servers.map(({ id }) => id).filter((id) => id !== leader);
  return term === currentTerm ? { kind: 'copying', ...common, others, needed } : null;
}
