import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { array, is, string } from 'valibot';
import { portOf, rethrowFsAsUsageError } from './cli-options.js';
import { UsageError } from '../terminal/usage-error.js';
import { createFolderDurably, replaceFileDurably } from './durable-files.js';
import type { NodeEndpoint } from './local-cluster.js';
import { readStoredAddresses } from './persistent-state-store.js';
import { httpNodeTexts } from './user-facing-texts.js';

/* The folder of `raftarium cluster` has a folder for each node, and the options with which the cluster last ran. */

const optionsFileIn = (folder: string): string => join(folder, 'options.json');

/** Returns the cluster's saved command-line arguments, or none for a new cluster. */
export function loadClusterOptions(folder: string | null): readonly string[] {
  if (folder === null || !existsSync(optionsFileIn(folder))) return [];
  try {
    const options: unknown = JSON.parse(readFileSync(optionsFileIn(folder), 'utf8'));
    if (is(array(string()), options)) return options;
  } catch {
    // Reported below.
  }
  throw new UsageError(httpNodeTexts.disk.badOptions(optionsFileIn(folder)));
}

export function saveClusterOptions(folder: string, options: readonly string[]): void {
  rethrowFsAsUsageError(folder, () =>
    replaceFileDurably(optionsFileIn(folder), `${JSON.stringify(options)}\n`),
  );
}

/** Creates the folder if needed; without a name, creates a temporary one. */
export function createClusterFolder(folder: string | null): string {
  return rethrowFsAsUsageError(folder ?? tmpdir(), () => {
    if (folder === null) return mkdtempSync(join(tmpdir(), 'raftarium-cluster-'));
    createFolderDurably(folder);
    return folder;
  });
}

/**
 * Throws if every member's port differs from the port stored in a node's log. After a membership change, nodes call the
 * stored addresses, where another cluster may now listen. It is fine for only some ports to differ, because `POST
 * /members` can move a member.
 */
export function checkStoredPorts(folder: string, endpoints: readonly NodeEndpoint[]): void {
  for (const owner of endpoints) {
    const addresses = rethrowFsAsUsageError(folder, () =>
      readStoredAddresses(join(folder, owner.id)),
    );
    const members = endpoints.flatMap(({ id, url }, i) => {
      const stored = addresses[id];
      if (stored === undefined) return [];
      return { hasMoved: portOf(stored) !== portOf(url), firstPort: portOf(stored) - i };
    });
    if (members[0] !== undefined && members.every(({ hasMoved }) => hasMoved))
      throw new UsageError(httpNodeTexts.disk.otherPort(members[0].firstPort));
  }
}
