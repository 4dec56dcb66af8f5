import { createHash } from 'node:crypto';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from '../terminal/usage-error.js';
import { isDataFolderInUse } from './data-folder-lock.js';
import { createFolderDurably } from './durable-files.js';
import type { HttpNodeSettings } from './node-settings.js';
import { hasStoredState, readStoredPeers } from './persistent-state-store.js';
import { httpNodeTexts } from './user-facing-texts.js';

type NodeAndPeers = Pick<HttpNodeSettings, 'id' | 'peers'>;

/**
 * Returns the folder of a node without `--data`, such as `raftarium-data/S1-3f2a9c01` in the working directory. The
 * digits are a hash of its ID and of its peers' names and addresses, so clusters on different ports get different
 * folders. The ID is in the hash too, because some file systems do not distinguish `S1` from `s1`.
 */
export function defaultDataFolder({ id, peers }: NodeAndPeers): string {
  const peerList = Array.from(peers, ([peer, { hostname, port }]) =>
    [peer, hostname === 'localhost' ? '127.0.0.1' : hostname, port].join(' '),
  );
  const hash = createHash('sha256').update([id, ...peerList.toSorted()].join());
  return resolve('raftarium-data', `${id}-${hash.digest('hex').slice(0, 8)}`);
}

/** Creates a folder that git ignores, in whichever repository it is. */
export function createIgnoredFolder(folder: string): void {
  createFolderDurably(folder);
  writeFileSync(join(folder, '.gitignore'), '*\n');
}

/**
 * Returns the default folder. Throws if the node would start empty there, although another default folder may hold its
 * votes and entries. A changed address can mean a peer that has moved, or a new cluster, and only the user knows which.
 */
export function chooseDefaultDataFolder(node: NodeAndPeers): string {
  const folder = defaultDataFolder(node);
  const parent = dirname(folder);
  if (hasStoredState(folder) || !existsSync(parent)) return folder;
  const earlier = readdirSync(parent)
    .filter((name) => name.startsWith(`${node.id}-`))
    .map((name) => join(parent, name))
    .filter((other) => mayHoldStateOf(node, other));
  if (earlier.length > 0)
    throw new UsageError(httpNodeTexts.disk.changedPeers(node.id, earlier, folder));
  return folder;
}

/** False for the folder of a node that is running, or that has no peer's name in common with this one. */
function mayHoldStateOf({ peers }: NodeAndPeers, folder: string): boolean {
  if (!hasStoredState(folder) || isDataFolderInUse(folder)) return false;
  try {
    return readStoredPeers(folder)?.some((peer) => peers.has(peer)) ?? true;
  } catch {
    // A damaged folder does not say whose it is.
    return true;
  }
}
