import { createHash } from 'node:crypto';
import { readdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { createFolderDurably } from './durable-files.js';
import type { HttpNodeSettings } from './node-settings.js';

/**
 * Returns the folder of a node without `--data`, such as `raftarium-data/S1-3f2a9c01` in the working directory. The
 * digits are a hash of its ID and of its peers' names and addresses, so clusters on different ports get different
 * folders. The ID is in the hash too, because some file systems do not distinguish `S1` from `s1`.
 */
export function defaultDataFolder({ id, peers }: Pick<HttpNodeSettings, 'id' | 'peers'>): string {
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

/** Lists the default folders in which a node with the same ID has run with other peers. */
export function listOtherDefaultFolders(folder: string, id: string): readonly string[] {
  return readdirSync(dirname(folder))
    .filter((name) => name.startsWith(`${id}-`) && name !== basename(folder))
    .map((name) => join(dirname(folder), name));
}
