/* Finds and reads the files that `raftarium judge` is given. */
import { openAsBlob, readdirSync, realpathSync, statSync, type Stats } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import type { TraceInputFile } from '../../external/traces/parse-trace.js';
import { MAX_RECORDING_BYTES } from '../../external/traces/trace-format.js';
import { findRecordings, mayHoldRecordings } from '../../formats/find-recordings.js';
import { walFolderOf } from '../etcd/wal-reader.js';
import { readInputFile, STDIN_FILE_NAME } from './read-input-file.js';

/** The paths of the recordings at a path, and of everything else in that folder that is not empty. */
export interface FoundRecordings {
  readonly recordings: readonly string[];
  readonly others: readonly string[];
  /** The subfolders that cannot be listed. */
  readonly locked: readonly string[];
}

/**
 * Lists the recordings in a folder and its subfolders. Any other path counts as a recording, and reading it reports any
 * error.
 */
export async function listRecordings(path: string): Promise<FoundRecordings> {
  if (path === STDIN_FILE_NAME || entriesOf(path) === null)
    return { recordings: [path], others: [], locked: [] };
  const { files, others, locked } = listFiles(path);
  const found = await findRecordings(
    files,
    async ({ name }, length) => (await openAsBlob(name)).slice(0, length).arrayBuffer(),
    MAX_RECORDING_BYTES,
  );
  const recordings = new Set(found.map(({ name }) => name));
  const otherFiles = files.map(({ name }) => name).filter((name) => !recordings.has(name));
  return { recordings: [...recordings], others: [...otherFiles, ...others], locked };
}

/** Lists the files that are not empty. It follows links, but visits nothing twice. */
function listFiles(root: string): Omit<FoundRecordings, 'recordings'> & {
  readonly files: readonly { readonly name: string; readonly size: number }[];
} {
  const files = [];
  const others: string[] = [];
  const locked: string[] = [];
  const folders = [root];
  const visited = new Set<string>();
  const isFirstVisit = (path: string) => visited.size < visited.add(realpathSync(path)).size;
  for (const folder of folders) {
    const entries = entriesOf(folder);
    if (entries === null) locked.push(folder);
    if (entries === null || !isFirstVisit(folder)) continue;
    for (const entry of entries) {
      const name = join(folder, entry);
      const stats = statOf(name);
      if (stats?.isDirectory() && mayHoldRecordings(entry) && !isEtcdData(name)) folders.push(name);
      else if (!stats?.isFile()) others.push(name);
      else if (stats.size > 0 && isFirstVisit(name)) files.push({ name, size: stats.size });
    }
  }
  return { files, others, locked };
}

/** etcd's data is compared separately, and its values can look like a recording. */
const isEtcdData = (folder: string): boolean =>
  basename(folder) === 'member' && statOf(walFolderOf(dirname(folder))) !== null;

function entriesOf(folder: string): readonly string[] | null {
  try {
    return readdirSync(folder);
  } catch {
    return null;
  }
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
