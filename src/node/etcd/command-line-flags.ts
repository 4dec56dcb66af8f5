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
  /** The URLs on which the member itself listens for peers and for clients. */
  readonly peerUrl: string;
  readonly client: string;
}

/** Builds etcd's command-line flags for a member, which advertises the proxy's address instead of its own. */
export function etcdCommandLineFlags(
  { id, folder, timing, snapshotCount, peerUrl, client }: EtcdMemberConfig,
  roster: EtcdRoster,
  members: readonly NodeId[],
): readonly string[] {
  const isFounder = roster.founders.includes(id);
  const initial = new Set(isFounder ? roster.founders : [...members, id]);
  const flags = {
    name: id,
    'data-dir': join(folder, id),
    'listen-peer-urls': peerUrl,
    'initial-advertise-peer-urls': roster.urlOf(id),
    'listen-client-urls': client,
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
    // Block other websites from reading anything, whether cross-origin or through another host name.
    'host-whitelist': 'localhost,127.0.0.1',
    cors: client,
    logger: 'zap',
    'log-outputs': 'stderr',
  };
  return Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
}
