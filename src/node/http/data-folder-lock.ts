import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from './cli-options.js';
import { httpNodeTexts } from './user-facing-texts.js';

/**
 * Claims a folder for the process that listens at `address`, and returns a function that releases it. A killed process
 * leaves its lock behind. The lock is stale if its PID is unused, or if this process now has its address.
 */
export function lockDataFolder(folder: string, address: string): () => void {
  const file = join(folder, 'lock');
  const release = () => rmSync(file, { force: true });
  if (existsSync(file)) {
    const [pid, ownerAddress] = readFileSync(file, 'utf8').trim().split(' ');
    if (ownerAddress !== address && isProcessAlive(Number(pid))) {
      throw new UsageError(httpNodeTexts.disk.inUse(folder, Number(pid), file));
    }
    release();
  }
  writeFileSync(file, `${process.pid} ${address}\n`, { flag: 'wx' });
  return release;
}

function isProcessAlive(pid: number): boolean {
  try {
    return pid > 0 && process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
