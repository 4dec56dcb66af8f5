import { randomInt, randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../terminal/usage-error.js';
import { httpNodeTexts } from './user-facing-texts.js';

/** With these limits, a process waits about a second for another one that is taking the lock. */
const MAX_ATTEMPTS = 40;
const MAX_RETRY_DELAY_MS = 50;

/**
 * Locks a folder for the process that listens at `address`, and returns a function that releases the lock. A killed
 * process leaves its lock file behind. That file is ignored if the PID in it is not running, or if the address in it is
 * `address`.
 */
export function lockDataFolder(folder: string, address: string): () => void {
  const file = join(folder, 'lock');
  const contents = `${process.pid} ${address}`;
  runExclusively(folder, () => {
    const [pid, ownerAddress] = readLock(file).split(' ');
    if (ownerAddress !== address && isProcessAlive(Number(pid))) {
      throw new UsageError(httpNodeTexts.disk.inUse(folder, Number(pid), file));
    }
    writeFileSync(file, `${contents}\n`);
  });
  return () => {
    if (readLock(file) === contents) rmSync(file, { force: true });
  };
}

export const isDataFolderInUse = (folder: string): boolean =>
  isProcessAlive(Number.parseInt(readLock(join(folder, 'lock')), 10));

/**
 * Runs `action` with exclusive access to this folder. File systems have no compare-and-swap, so each process creates a
 * claim file and then looks for other claims. If two processes race, at least one sees the other's claim. That process
 * deletes its own claim, and retries after a random delay.
 */
function runExclusively(folder: string, action: () => void): void {
  const ownClaim = join(folder, `claim-${process.pid}-${randomUUID()}`);
  for (let attempt = 1; ; attempt++) {
    writeFileSync(ownClaim, '');
    try {
      const rival = listLiveClaims(folder).find(({ file }) => file !== ownClaim);
      if (rival === undefined) return action();
      if (attempt === MAX_ATTEMPTS)
        throw new UsageError(httpNodeTexts.disk.inUse(folder, rival.pid, rival.file));
    } finally {
      rmSync(ownClaim, { force: true });
    }
    // A synchronous sleep: the node must not handle requests before it has its folder.
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, randomInt(MAX_RETRY_DELAY_MS));
  }
}

function listLiveClaims(folder: string): readonly { file: string; pid: number }[] {
  return readdirSync(folder)
    .map((name) => ({ file: join(folder, name), pid: Number(/^claim-(\d+)-/.exec(name)?.[1]) }))
    .filter(({ pid }) => isProcessAlive(pid));
}

/** Returns the contents of the lock file, or an empty string if there is none. */
function readLock(file: string): string {
  try {
    return readFileSync(file, 'utf8').trim();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return '';
    throw error;
  }
}

function isProcessAlive(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
