import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import {
  PERSISTENT_FIELDS,
  type Entry,
  type NodeId,
  type PersistentState,
} from '../../core/raft/node.js';
import type { DiskContents, RaftServer } from '../../core/server/raft-server.js';
import { lockDataFolder } from './data-folder-lock.js';
import { UsageError } from './cli-options.js';
import { ChecksummedJsonLinesFile, fsyncFolder } from './checksummed-json-lines-file.js';
import { initialPeerIds, initialRaftServerState, type HttpNodeSettings } from './node-settings.js';
import { commonLogPrefixLength } from './event-encoding.js';
import { httpNodeTexts } from './user-facing-texts.js';

const FORMAT_VERSION = 1;

/** The fields of the first record that identify the folder. */
interface FolderIdentity {
  readonly format: number;
  /** Random, so that observers can tell a restart from a new cluster. */
  readonly name: string;
  readonly id: NodeId;
  /** The other initial members; null if the node joined later. */
  readonly peers: readonly NodeId[] | null;
}

/** Term and vote, and the entries that replace those from index `from` on. Only the first has a snapshot. */
type StateRecord = DiskContents & { readonly from: number };

/** The folder of `--data`, with a node's persistent state (Figure 2, D§3.8). */
export class PersistentStateStore {
  readonly #records: ChecksummedJsonLinesFile;
  readonly #identity: FolderIdentity;
  readonly #unlock: () => void;
  #saved: RaftServer;

  /** Opens or creates the folder, for the process that listens at `address`. */
  constructor(
    path: string,
    settings: HttpNodeSettings,
    address: string,
    warn: (message: string) => void,
  ) {
    mkdirSync(path, { recursive: true });
    this.#unlock = lockDataFolder(path, address);
    try {
      this.#records = new ChecksummedJsonLinesFile(join(path, 'raft.log'));
      const records = this.#records.recover(warn) as readonly [
        (FolderIdentity & StateRecord)?,
        ...StateRecord[],
      ];
      const [first] = records;
      const expected = createIdentity(settings);
      const { format, name, id, peers } = first ?? expected;
      if (format !== FORMAT_VERSION) throw new UsageError(httpNodeTexts.disk.newerFormat(path));
      this.#identity = { format, name, id, peers };
      this.#saved = initialRaftServerState(
        settings,
        peers,
        first && replayRecords(records as readonly StateRecord[]),
      );
      checkIdentity(path, this.#identity, expected, this.#saved.node);
      if (first === undefined) {
        this.#rewrite(this.#saved.node);
        fsyncFolder(dirname(resolve(path)));
      }
    } catch (error) {
      this.#unlock();
      throw error;
    }
  }

  get name(): string {
    return this.#identity.name;
  }

  /** The server as it was last saved or loaded. */
  get saved(): RaftServer {
    return this.#saved;
  }

  /** Returns when all changes since the last call are on the disk. They share one sync. */
  save(server: RaftServer): void {
    const [before, after] = [this.#saved.node, server.node];
    if (PERSISTENT_FIELDS.every((field) => before[field] === after[field])) return;
    if (before.log.snapshot !== after.log.snapshot) this.#rewrite(after);
    else
      this.#records.append(toStateRecord(after, commonLogPrefixLength(before.log, after.log) + 1));
    this.#saved = server;
  }

  /** A snapshot and the entries after it replace the file in one step, so that they are always consistent. */
  #rewrite(node: PersistentState): void {
    const { start, snapshot } = node.log;
    this.#records.replace({
      ...this.#identity,
      ...toStateRecord(node, start + 1),
      ...(snapshot && { snapshot }),
    });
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

/** Votes and entries only mean something for the node and the cluster that they were stored for. */
function checkIdentity(
  path: string,
  found: FolderIdentity,
  expected: FolderIdentity,
  { log }: PersistentState,
): void {
  if (found.id !== expected.id)
    throw new UsageError(httpNodeTexts.disk.belongsToOtherNode(path, found.id, expected.id));
  // Once the log has a configuration, `--peers` no longer defines the members.
  if (
    log.configured === null &&
    found.peers !== null &&
    found.peers.join() !== expected.peers?.join()
  ) {
    throw new UsageError(httpNodeTexts.disk.otherPeers(path, found.peers));
  }
}

function toStateRecord({ currentTerm, votedFor, log }: PersistentState, from: number): StateRecord {
  return { currentTerm, votedFor, from, log: log.slice(from) };
}

function replayRecords(records: readonly StateRecord[]): DiskContents {
  const [first, last] = [records[0], records.at(-1)] as [StateRecord, StateRecord];
  const log: Entry[] = [];
  for (const record of records) {
    log.length = record.from - first.from;
    for (const entry of record.log) log.push(entry);
  }
  const [{ snapshot }, { currentTerm, votedFor }] = [first, last];
  return { currentTerm, votedFor, log, ...(snapshot && { snapshot }) };
}
