import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import {
  PERSISTENT_FIELDS,
  type Entry,
  type NodeId,
  type PersistentState,
} from '../../core/raft/node.js';
import type { DiskContents, RaftServer } from '../../core/server/raft-server.js';
import { lockDataFolder } from './data-folder-lock.js';
import { UsageError } from '../terminal/usage-error.js';
import { ChecksummedJsonLinesFile } from './checksummed-json-lines-file.js';
import { createFolderDurably } from './durable-files.js';
import { initialPeerIds, initialRaftServerState, type HttpNodeSettings } from './node-settings.js';
import { commonLogPrefixLength } from './event-encoding.js';
import { httpNodeTexts } from './user-facing-texts.js';

const FORMAT_VERSION = 1;

/** The fields of the first record that identify the folder. */
interface FolderIdentity {
  readonly format: number;
  /** A random name for the folder, which lets observers distinguish a restart from a new cluster. */
  readonly name: string;
  readonly id: NodeId;
  /** The other initial members; null if the node joined later. */
  readonly peers: readonly NodeId[] | null;
  /** The cluster's ID, once the node has learned it (cluster-id.ts). */
  readonly clusterId?: string | undefined;
}

/**
 * A record in the state file: the term, the vote, and the entries that replace those from index `from` on. Only the
 * first record can have a snapshot.
 */
type StateRecord = DiskContents & {
  readonly from: number;
  /** The record's line number, which reveals a missing line. Optional in format 1. */
  readonly line?: number;
};

const logFileIn = (folder: string) => new ChecksummedJsonLinesFile(join(folder, 'raft.log'));

/** A node's data folder, with its persistent state (Figure 2, D§3.8). */
export class PersistentStateStore {
  /** True if the folder already held a state when it was opened. */
  readonly hasResumed: boolean;
  readonly #records: ChecksummedJsonLinesFile;
  readonly #unlock: () => void;
  #identity: FolderIdentity;
  #lineCount: number;
  #saved: RaftServer;

  /** Opens or creates the folder, for the process that listens at `address`. */
  constructor(
    path: string,
    settings: HttpNodeSettings,
    address: string,
    warn: (message: string) => void,
  ) {
    createFolderDurably(path);
    this.#records = logFileIn(path);
    this.#unlock = lockDataFolder(path, address);
    try {
      const { records, torn } = this.#records.read();
      const stored = replayRecords(this.#records.path, records);
      const expected = createIdentity(settings);
      const { format, name, id, peers, clusterId } = stored?.identity ?? expected;
      this.#identity = { format, name, id, peers, clusterId };
      this.hasResumed = stored !== null;
      this.#lineCount = records.length;
      this.#saved = initialRaftServerState(settings, peers, stored?.contents);
      checkIdentity(path, this.#identity, expected, this.#saved.node);
      if (stored === null) this.#rewrite(this.#saved.node);
      else this.#records.recover(torn, warn);
    } catch (error) {
      this.close();
      throw error;
    }
  }

  get clusterId(): string | undefined {
    return this.#identity.clusterId;
  }

  get name(): string {
    return this.#identity.name;
  }

  /** The server as it was last saved or loaded. */
  get saved(): RaftServer {
    return this.#saved;
  }

  /** Writes all changes since the last call to disk, with a single sync, and returns when they are durable. */
  save(server: RaftServer, clusterId: string | undefined): void {
    const [before, after] = [this.#saved.node, server.node];
    if (before.log.snapshot !== after.log.snapshot || clusterId !== this.clusterId) {
      this.#identity = { ...this.#identity, clusterId };
      this.#rewrite(after);
    } else if (PERSISTENT_FIELDS.some((field) => before[field] !== after[field])) {
      const from = commonLogPrefixLength(before.log, after.log) + 1;
      this.#records.append({ line: ++this.#lineCount, ...toStateRecord(after, from) });
    }
    this.#saved = server;
  }

  /**
   * Atomically replaces the file with the current state, so that the snapshot and the entries after it are always
   * consistent.
   */
  #rewrite(node: PersistentState): void {
    const { start, snapshot } = node.log;
    this.#records.replace({
      ...this.#identity,
      ...toStateRecord(node, start + 1),
      ...(snapshot && { snapshot }),
    });
    this.#lineCount = 1;
  }

  close(): void {
    this.#records.close();
    this.#unlock();
  }
}

function createIdentity(settings: HttpNodeSettings): FolderIdentity {
  const name = randomBytes(4).toString('hex');
  return { format: FORMAT_VERSION, name, id: settings.id, peers: initialPeerIds(settings) };
}

/**
 * Throws if the folder belongs to another node or other peers. Votes and entries are valid only for the node and
 * cluster that stored them.
 */
function checkIdentity(
  path: string,
  found: FolderIdentity,
  expected: FolderIdentity,
  { log }: PersistentState,
): void {
  if (found.id !== expected.id)
    throw new UsageError(httpNodeTexts.disk.belongsToOtherNode(path, found.id, expected.id));
  // Skip the check of `--peers` once the log has a configuration, because the log then defines the members.
  if (log.configured !== null || found.peers === null) return;
  if (found.peers.join() !== expected.peers?.join())
    throw new UsageError(httpNodeTexts.disk.otherPeers(path, found.peers));
}

function toStateRecord({ currentTerm, votedFor, log }: PersistentState, from: number): StateRecord {
  return { currentTerm, votedFor, from, log: log.slice(from) };
}

/** Rebuilds the persistent state from the file's records. Returns null if there are none. */
function replayRecords(
  file: string,
  parsed: readonly unknown[],
): { readonly identity: FolderIdentity; readonly contents: DiskContents } | null {
  if (parsed.length === 0) return null;
  const records = parsed as readonly [FolderIdentity & StateRecord, ...StateRecord[]];
  const [first] = records;
  if (first.format > FORMAT_VERSION) throw new UsageError(httpNodeTexts.disk.newerFormat(file));
  if (first.format !== FORMAT_VERSION) throw new UsageError(httpNodeTexts.disk.outOfOrder(file, 1));
  const log: Entry[] = [];
  for (const [i, { from, line = i + 1, log: entries }] of records.entries()) {
    const kept = from - first.from;
    const follows = line === i + 1 && kept >= 0 && kept <= log.length;
    if (!follows) throw new UsageError(httpNodeTexts.disk.outOfOrder(file, i + 1));
    log.length = kept;
    for (const entry of entries) log.push(entry);
  }
  const { snapshot } = first;
  const { currentTerm, votedFor } = records.at(-1) ?? first;
  return {
    identity: first,
    contents: { currentTerm, votedFor, log, ...(snapshot && { snapshot }) },
  };
}

export const hasStoredState = (folder: string): boolean => existsSync(logFileIn(folder).path);

/** Reads a folder's state. It writes nothing, so the folder may be in use. */
function readFolder(folder: string): ReturnType<typeof replayRecords> {
  const file = logFileIn(folder);
  return replayRecords(file.path, file.read().records);
}

function latestConfigurationIn(contents: DiskContents | undefined): Entry['configuration'] {
  const entry = contents?.log.findLast(({ configuration }) => configuration !== undefined);
  return entry?.configuration ?? contents?.snapshot?.lastConfig ?? undefined;
}

/** Reads the members' addresses from a folder's latest configuration. */
export const readStoredAddresses = (folder: string): Readonly<Record<NodeId, string>> =>
  latestConfigurationIn(readFolder(folder)?.contents)?.addresses ?? {};

/** Reads the peers of a folder's node. Returns null if its log decides the members, so that any `--peers` may fit. */
export function readStoredPeers(folder: string): readonly NodeId[] | null {
  const stored = readFolder(folder);
  return latestConfigurationIn(stored?.contents) === undefined
    ? (stored?.identity.peers ?? null)
    : null;
}
