import type { Log } from '../../core/raft/log.js';

/** Entries of etcd that can change keys which they do not name (src/node/etcd/commands.ts). */
export const isUnfollowed = (command: string): boolean =>
  /^(?:DEL \S+ and more|transaction|lease ends|unknown entry)$/.test(command);

/** The index of the latest such entry up to an index, even if a snapshot has replaced it; 0 if there is none. */
export function lastUnfollowed(log: Log, upTo: number): number {
  for (let index = Math.min(upTo, log.length); index > log.start; index--) {
    if (isUnfollowed(log.at(index).command)) return index;
  }
  const { unfollowed } = (log.snapshot?.data ?? {}) as { readonly unfollowed?: unknown };
  return typeof unfollowed === 'number' ? unfollowed : 0;
}
