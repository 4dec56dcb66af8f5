import { AsyncLocalStorage } from 'node:async_hooks';
import { randomUUID } from 'node:crypto';
import { appendFileSync } from 'node:fs';
import type { Raft } from './raft.js';

/** One run of a server. Its lines keep these values, even if it handles a late reply during another test. */
interface Life {
  readonly boot: string;
  readonly cluster: string | undefined;
}

/** Tests that run at the same time each have their own cluster. Code outside of them uses the newest. */
const clusterOfTest = new AsyncLocalStorage<string>();
let newestCluster: string | undefined;
const lives = new WeakMap<Raft, Life>();
/** The latest life that has recorded its start, by cluster and id. */
const started = new Map<string, Life>();

/** Call this in a test before it creates its servers, but not before it restarts them. */
export function recordNewCluster(): void {
  newestCluster = randomUUID();
  clusterOfTest.enterWith(newestCluster);
}

function lifeOf(raft: Raft, ev: string): Life {
  const cluster = clusterOfTest.getStore() ?? newestCluster;
  const key = `${cluster} ${raft.id}`;
  // An unknown object is a copy of a server that has started, or else a new server.
  const known = ev === 'start' ? undefined : (lives.get(raft) ?? started.get(key));
  const life = known ?? { boot: randomUUID(), cluster };
  if (ev === 'start') started.set(key, life);
  lives.set(raft, life);
  return life;
}

export function record(raft: Raft, ev: string, peer?: number, req?: unknown, res?: unknown): void {
  const { role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex } = raft;
  const state = { role, currentTerm, votedFor, log, commitIndex, nextIndex, matchIndex };
  // performance.now() alone starts at 0 in each process.
  const t = performance.timeOrigin + performance.now();
  const line = { t, node: raft.id, ...lifeOf(raft, ev), ev, peer, req, res, state };
  appendFileSync('run.ndjson', `${JSON.stringify(line, plain)}\n`);
}

/** Converts maps, sets and long integers, which JSON does not support. */
function plain(_: string, value: unknown): unknown {
  if (value instanceof Map) return Object.fromEntries(value);
  if (value instanceof Set) return [...value];
  return typeof value === 'bigint' ? String(value) : value;
}
