import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { array, is, string } from 'valibot';
import { UsageError, rethrowFsAsUsageError } from './cli-options.js';
import { httpNodeTexts } from './user-facing-texts.js';

/* The folder of `raftarium cluster` has a folder for each node, and the options with which the cluster last ran. */

const optionsFileIn = (folder: string): string => join(folder, 'options.json');

/** The saved command line; empty for a new cluster. */
export function loadClusterOptions(folder: string | undefined): readonly string[] {
  if (folder === undefined || !existsSync(optionsFileIn(folder))) return [];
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
    writeFileSync(optionsFileIn(folder), `${JSON.stringify(options)}\n`),
  );
}

/** Creates the folder if needed; without a name, creates a temporary one. */
export function createClusterFolder(folder: string | undefined): string {
  return rethrowFsAsUsageError(folder ?? tmpdir(), () => {
    if (folder === undefined) return mkdtempSync(join(tmpdir(), 'raftarium-cluster-'));
    mkdirSync(folder, { recursive: true });
    return resolve(folder);
  });
}
