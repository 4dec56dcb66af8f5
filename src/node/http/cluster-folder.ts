import { existsSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { array, is, string } from 'valibot';
import { Complaint, inFolder } from './options.js';
import { words } from './words.js';

/* The folder of `raftarium cluster` has a folder for each node, and the options with which the cluster last ran. */

const fileIn = (folder: string): string => join(folder, 'options.json');

/** The saved command line; empty for a new cluster. */
export function optionsIn(folder: string | undefined): readonly string[] {
  if (folder === undefined || !existsSync(fileIn(folder))) return [];
  try {
    const options: unknown = JSON.parse(readFileSync(fileIn(folder), 'utf8'));
    if (is(array(string()), options)) return options;
  } catch {
    // Reported below.
  }
  throw new Complaint(words.disk.badOptions(fileIn(folder)));
}

export function saveOptions(folder: string, options: readonly string[]): void {
  inFolder(folder, () => writeFileSync(fileIn(folder), `${JSON.stringify(options)}\n`));
}

/** Creates the folder if needed; without a name, creates a temporary one. */
export function makeFolder(folder: string | undefined): string {
  return inFolder(folder ?? tmpdir(), () => {
    if (folder === undefined) return mkdtempSync(join(tmpdir(), 'raftarium-cluster-'));
    mkdirSync(folder, { recursive: true });
    return resolve(folder);
  });
}
