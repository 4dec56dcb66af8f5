import { join } from 'node:path';
import type { NodeId } from '../../core/raft/node.js';
import type { EtcdTimerSettings } from './timer-estimator.js';
import type { EtcdRoster } from './roster.js';

export interface EtcdMemberConfig {
  readonly id: NodeId;
  /** Contains a folder for each member. */
  readonly folder: string;
  readonly timing: EtcdTimerSettings;
  /** Number of applied entries after which it takes a snapshot; null for etcd's own setting. */
  readonly snapshotCount: number | null;
  /** Its own addresses for peers and clients. */
  readonly peerUrl: string;
  readonly client: string;
}

/** The member advertises the proxy's address instead of its own. */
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
    // On by default since 3.5.
    'pre-vote': true,
    ...(snapshotCount !== null && { 'snapshot-count': snapshotCount }),
    // Keeps all files, because the content of a snapshot is derived from the entries that it replaces.
    'max-wals': 0,
    // Pages of other websites may not read anything, under this name or another.
    'host-whitelist': 'localhost,127.0.0.1',
    cors: client,
    logger: 'zap',
    'log-outputs': 'stderr',
  };
  return Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
}
