import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Creates a folder and its missing parents. Each new folder needs a sync of the folder that holds it. */
export function createFolderDurably(path: string): void {
  const folder = resolve(path);
  if (existsSync(folder)) return;
  const parent = dirname(folder);
  if (parent !== folder) createFolderDurably(parent);
  // With `recursive`, it is no error if another process has just created the folder.
  mkdirSync(folder, { recursive: true });
  fsyncFolder(parent);
}

/** Writes a file and syncs its contents. Its directory entry is durable only after `fsyncFolder`. */
export function writeAndSyncFile(path: string, contents: string | Buffer): void {
  writeFileSync(path, contents);
  fsyncPath(path, 'r+');
}

/** Replaces a file's contents. A crash or a full disk leaves either the old file or the new one. */
export function replaceFileDurably(path: string, contents: string): void {
  const tempPath = `${path}.new`;
  writeAndSyncFile(tempPath, contents);
  renameSync(tempPath, path);
  fsyncFolder(dirname(path));
}

/** Makes a folder's entries durable. Windows cannot sync folders. */
export function fsyncFolder(path: string): void {
  if (process.platform !== 'win32') fsyncPath(path, 'r');
}

export function fsyncPath(path: string, flags: 'r' | 'r+'): void {
  const fd = openSync(path, flags);
  fsyncSync(fd);
  closeSync(fd);
}
