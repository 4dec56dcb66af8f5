import type { CapabilityName } from '../../core/raft/capabilities.js';
import { EMPTY_CONFIGURATION, type NodeId } from '../../core/raft/configuration.js';
import {
  createRaftServer,
  type DiskContents,
  type RaftServer,
} from '../../core/server/raft-server.js';

/** Start-up settings of a process. Times in ms. */
export interface HttpNodeSettings {
  readonly id: NodeId;
  /** Addresses of the other nodes. */
  readonly peers: ReadonlyMap<NodeId, URL>;
  readonly heartbeatInterval: number;
  /** Range of the random election timeouts (§5.2). */
  readonly electionTimeout: readonly [number, number];
  readonly capabilities: readonly CapabilityName[];
  /** Number of applied entries after which it takes a snapshot; 0 for never. */
  readonly snapshotAfter: number;
  /** True if the node waits to be added to a cluster. `peers` then gives addresses, not members. */
  readonly joins: boolean;
}

export const isMembershipCapability = (name: CapabilityName): boolean =>
  name === 'learners' || name === 'joint-consensus' || name === 'single-server';

/** Returns the sorted IDs of the other initial members, or null if the node joins an existing cluster. */
export const initialPeerIds = ({ peers, joins }: HttpNodeSettings): readonly NodeId[] | null =>
  joins ? null : [...peers.keys()].toSorted();

/** Creates a server from its settings and disk contents, without starting it. */
export function initialRaftServerState(
  settings: HttpNodeSettings,
  peers = initialPeerIds(settings),
  disk?: DiskContents,
): RaftServer {
  const { id, capabilities } = settings;
  if (peers === null) return createRaftServer(id, [], disk, EMPTY_CONFIGURATION);
  const initialConfiguration = { voters: [[id, ...peers].toSorted()], learners: [] };
  return createRaftServer(
    id,
    peers,
    disk,
    capabilities.some(isMembershipCapability) ? initialConfiguration : null,
  );
}
