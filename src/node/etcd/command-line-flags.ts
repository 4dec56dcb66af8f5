import { join } from 'node:path';
import type { NodeId } from '../../core/raft/node.js';
import type { EtcdTimerSettings } from './timer-estimator.js';
import type { EtcdRoster } from './roster.js';

export interface EtcdMemberConfig {
  readonly id: NodeId;
  /** Contains a folder for each member. */
  readonly folder: string;
  readonly timing: EtcdTimerSettings;
  /** The number of applied entries after which the member takes a snapshot, or null for etcd's default. */
  readonly snapshotCount: number | null;
  /** The URL of the proxy for its clients. */
  readonly client: string;
}

/**
 * The Unix sockets on which a member listens, in its working folder. No browser can connect to them. etcd 3.4 accepts
 * only names of the form `host:port`.
 */
export const PEER_SOCKET = 'peer:0';
export const CLIENT_SOCKET = 'client:0';

/** Builds etcd's command-line flags for a member, which advertises the proxies' addresses instead of its own. */
export function etcdCommandLineFlags(
  { id, folder, timing, snapshotCount, client }: EtcdMemberConfig,
  roster: EtcdRoster,
  members: readonly NodeId[],
): readonly string[] {
  const isFounder = roster.founders.includes(id);
  const initial = new Set(isFounder ? roster.founders : [...members, id]);
  const flags = {
    name: id,
    'data-dir': join(folder, id),
    'listen-peer-urls': `unix://${PEER_SOCKET}`,
    'initial-advertise-peer-urls': roster.urlOf(id),
    'listen-client-urls': `unix://${CLIENT_SOCKET}`,
    'advertise-client-urls': client,
    'initial-cluster': Array.from(initial, (member) => `${member}=${roster.urlOf(member)}`).join(
      ',',
    ),
    'initial-cluster-state': isFounder ? 'new' : 'existing',
    'heartbeat-interval': timing.heartbeatInterval,
    'election-timeout': timing.electionTimeout,
    // Enable pre-vote explicitly, because it is off by default before etcd 3.5.
    'pre-vote': true,
    ...(snapshotCount !== null && { 'snapshot-count': snapshotCount }),
    // Keep all WAL files, because we derive a snapshot's content from the entries that it replaces.
    'max-wals': 0,
    // The JSON gateway calls its own member through the client socket, which some releases of 3.4 and 3.5 cannot do.
    'enable-grpc-gateway': false,
    logger: 'zap',
    'log-outputs': 'stderr',
  };
  return Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
}
