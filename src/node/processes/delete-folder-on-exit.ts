import { spawn } from 'node:child_process';
import { Socket } from 'node:net';

/** Deletes a folder after this program and its children have ended, even after `kill -9`. */
export function deleteFolderOnExit(folder: string): void {
  const child = spawn('/bin/sh', ['-c', 'read -r word; sleep 1; rm -rf "$1"', 'sh', folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  child.unref();
  if (child.stdin instanceof Socket) child.stdin.unref();
}
