import type { Log } from '../../core/raft/log.js';

/** True for an etcd entry whose effect on the keys cannot be read from the log (src/node/etcd/describe-entries.ts). */
const isOpaqueEtcdCommand = (command: string): boolean =>
  /^(?:DEL \S+ and more|SET .+ with lease|alarm raised|auth enabled|transaction|lease ends|unknown entry)$/.test(
    command,
  );

/** The index of the latest opaque entry up to an index, even if a snapshot has replaced it; 0 if there is none. */
export function lastOpaqueEntryIndex(log: Log, upTo: number): number {
  for (let index = Math.min(upTo, log.length); index > log.start; index--) {
    if (isOpaqueEtcdCommand(log.at(index).command)) return index;
  }
  const { unfollowed } = (log.snapshot?.data ?? {}) as { readonly unfollowed?: unknown };
  return typeof unfollowed === 'number' ? unfollowed : 0;
}
