import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import type { Raft } from './raft.js';

let cluster: string | undefined;

/** Call this before a test creates its servers, but not before it restarts them. */
export function recordNewCluster(): void {
  cluster = randomUUID();
}

export function record(raft: Raft, ev: string, peer?: number, req?: unknown, res?: unknown): void {
  const { role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex } = raft;
  const state = { role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex };
  // performance.now() alone starts at 0 in each process.
  const t = performance.timeOrigin + performance.now();
  const line = { t, cluster, node: raft.id, ev, peer, req, res, state };
  appendFileSync('run.ndjson', `${JSON.stringify(line, plain)}\n`);
}

/** Converts maps, sets and long integers, which JSON does not support. */
function plain(_: string, value: unknown): unknown {
  if (value instanceof Map) return Object.fromEntries(value);
  if (value instanceof Set) return [...value];
  return typeof value === 'bigint' ? String(value) : value;
}
