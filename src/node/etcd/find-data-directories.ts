import { readdirSync, statSync, type Stats } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { listWalFiles, walFolderOf } from './wal-reader.js';

/**
 * Finds the members' data directories at `path`, which may belong to one member or to a whole cluster. It includes the
 * directories that cannot be read, so that no member is left out silently. If there are neither data directories nor
 * recordings, it looks for folders that were given to etcd as `--wal-dir`.
 */
export function findEtcdDataDirectories(path: string, hasRecordings = false): readonly string[] {
  const folder = resolve(path);
  if (basename(folder) === 'member' && hasLog(dirname(folder))) return [dirname(folder)];
  const grandparent = dirname(dirname(folder));
  if (folder === walFolderOf(grandparent) && hasLog(grandparent)) return [grandparent];
  if (mayBeDataDirectory(folder)) return [folder];
  const names = listFolder(folder);
  const paths = names.map((name) => join(folder, name)).toSorted();
  const members = paths.filter(mayBeDataDirectory);
  // A folder of recordings can contain an unreadable folder too.
  if (!members.some(hasLog) && hasRecordings) return [];
  return members.length > 0 ? members : [folder, ...paths].filter(hasLog);
}

const hasLog = (folder: string) => listWalFiles(folder).length > 0;

/** Returns true for a folder that has the layout of a data directory, or whose layout cannot be read. */
function mayBeDataDirectory(folder: string): boolean {
  if (statOf(folder)?.isDirectory() !== true) return false;
  try {
    statSync(walFolderOf(folder));
    return true;
  } catch (error) {
    const isMissing = ['ENOENT', 'ENOTDIR'].includes((error as NodeJS.ErrnoException).code ?? '');
    return !isMissing || statOf(join(folder, 'member', 'snap')) !== null;
  }
}

function statOf(path: string): Stats | null {
  try {
    return statSync(path);
  } catch {
    return null;
  }
}

function listFolder(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
