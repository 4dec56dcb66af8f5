/* Finds and reads the files that `raftarium judge` is given. */
import { openAsBlob, readdirSync, statSync, type Stats } from 'node:fs';
import { join } from 'node:path';
import type { TraceInputFile } from '../../external/traces/parse-trace.js';
import { MAX_RECORDING_BYTES } from '../../external/traces/trace-format.js';
import { findRecordings } from '../../formats/find-recordings.js';
import { readInputFile, STDIN_FILE_NAME } from './read-input-file.js';

/** The paths of the recordings at a path, and of everything else in that folder that is not empty. */
export interface FoundRecordings {
  readonly recordings: readonly string[];
  readonly others: readonly string[];
}

/** Lists the recordings in a folder. Any other path counts as a recording, and reading it reports any error. */
export async function listRecordings(path: string): Promise<FoundRecordings> {
  if (path === STDIN_FILE_NAME) return { recordings: [path], others: [] };
  let names: readonly string[];
  try {
    names = readdirSync(path).map((name) => join(path, name));
  } catch {
    return { recordings: [path], others: [] };
  }
  const filled = names.filter((name) => statOf(name)?.size !== 0);
  const files = filled.flatMap((name) => {
    const stats = statOf(name);
    return stats?.isFile() === true ? { name, size: stats.size } : [];
  });
  const found = await findRecordings(
    files,
    async ({ name }, length) => (await openAsBlob(name)).slice(0, length).arrayBuffer(),
    MAX_RECORDING_BYTES,
  );
  const recordings = new Set(found.map(({ name }) => name));
  return { recordings: [...recordings], others: filled.filter((name) => !recordings.has(name)) };
}

const TOO_LARGE = `this recording is too large: at most ${MAX_RECORDING_BYTES / 1e6} MB can be read, in all files together. Record a shorter run, or cut it where it went wrong.`;

/** Reads the files of a recording. If they are too large together, it reads none whose size is known. */
export async function readRecordings(
  names: readonly string[],
): Promise<readonly TraceInputFile[] | { readonly error: string }> {
  let total = 0;
  const excess = names.find((name) => (total += statOf(name)?.size ?? 0) > MAX_RECORDING_BYTES);
  if (excess !== undefined) return { error: `${excess}: ${TOO_LARGE}` };
  const files: TraceInputFile[] = [];
  let maxBytes = MAX_RECORDING_BYTES;
  for (const name of names) {
    const file = await readInputFile(name, { maxBytes, refusal: TOO_LARGE });
    if ('error' in file) return { error: `${name}: ${file.error}` };
    files.push({ name, text: file.text });
    maxBytes -= file.text.length;
  }
  return files;
}

function statOf(path: string): Stats | null {
  try {
    return statSync(path);
  } catch {
    return null;
  }
}
