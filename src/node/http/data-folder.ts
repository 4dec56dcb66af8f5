import { randomBytes } from 'node:crypto';
import { mkdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { DISK_FIELDS, type Entry, type NodeId, type OnDisk } from '../../core/raft/node.js';
import type { Disk, Server } from '../../core/server/server.js';
import { lock } from './lock.js';
import { Complaint } from './options.js';
import { Records, syncFolder } from './records.js';
import { firstPeersOf, serverOf, type Settings } from './settings.js';
import { lengthInCommon } from './event-encoding.js';
import { words } from './words.js';

const FORMAT = 1;

/** The fields of the first record that identify the folder. */
interface Label {
  readonly format: number;
  /** Random, so that observers can tell a restart from a new cluster. */
  readonly name: string;
  readonly id: NodeId;
  /** The other initial members; null if the node joined later. */
  readonly peers: readonly NodeId[] | null;
}

/** Term and vote, and the entries that replace those from index `from` on. Only the first has a snapshot. */
type Change = Disk & { readonly from: number };

/** The folder of `--data`, with a node's persistent state (Figure 2, D§3.8). */
export class DataFolder {
  readonly #records: Records;
  readonly #label: Label;
  readonly #release: () => void;
  #saved: Server;

  /** Opens or creates the folder, for the process that listens at `address`. */
  constructor(path: string, settings: Settings, address: string, warn: (sentence: string) => void) {
    mkdirSync(path, { recursive: true });
    this.#release = lock(path, address);
    try {
      this.#records = new Records(join(path, 'raft.log'));
      const records = this.#records.recover(warn) as readonly [(Label & Change)?, ...Change[]];
      const [first] = records;
      const own = labelOf(settings);
      const { format, name, id, peers } = first ?? own;
      if (format !== FORMAT) throw new Complaint(words.disk.newer(path));
      this.#label = { format, name, id, peers };
      this.#saved = serverOf(settings, peers, first && replay(records as readonly Change[]));
      check(path, this.#label, own, this.#saved.node);
      if (first === undefined) {
        this.#rewrite(this.#saved.node);
        syncFolder(dirname(resolve(path)));
      }
    } catch (error) {
      this.#release();
      throw error;
    }
  }

  get name(): string {
    return this.#label.name;
  }

  /** The server as it was last saved or loaded. */
  get saved(): Server {
    return this.#saved;
  }

  /** Returns when all changes since the last call are on the disk. They share one sync. */
  save(server: Server): void {
    const [was, is] = [this.#saved.node, server.node];
    if (DISK_FIELDS.every((field) => was[field] === is[field])) return;
    if (was.log.snapshot !== is.log.snapshot) this.#rewrite(is);
    else this.#records.append(changeOf(is, lengthInCommon(was.log, is.log) + 1));
    this.#saved = server;
  }

  /** A snapshot and the entries after it replace the file in one step, so that they are always consistent. */
  #rewrite(node: OnDisk): void {
    const { start, snapshot } = node.log;
    this.#records.replace({
      ...this.#label,
      ...changeOf(node, start + 1),
      ...(snapshot && { snapshot }),
    });
  }

  close(): void {
    this.#records.close();
    this.#release();
  }
}

function labelOf(settings: Settings): Label {
  const name = randomBytes(4).toString('hex');
  return { format: FORMAT, name, id: settings.id, peers: firstPeersOf(settings) };
}

/** Votes and entries only mean something for the node and the cluster that they were stored for. */
function check(path: string, found: Label, own: Label, { log }: OnDisk): void {
  if (found.id !== own.id) throw new Complaint(words.disk.ofAnother(path, found.id, own.id));
  // Once the log has a configuration, `--peers` no longer defines the members.
  if (log.configured === null && found.peers !== null && found.peers.join() !== own.peers?.join()) {
    throw new Complaint(words.disk.otherPeers(path, found.peers));
  }
}

function changeOf({ currentTerm, votedFor, log }: OnDisk, from: number): Change {
  return { currentTerm, votedFor, from, log: log.slice(from) };
}

function replay(changes: readonly Change[]): Disk {
  const [first, last] = [changes[0], changes.at(-1)] as [Change, Change];
  const log: Entry[] = [];
  for (const change of changes) {
    log.length = change.from - first.from;
    for (const entry of change.log) log.push(entry);
  }
  const [{ snapshot }, { currentTerm, votedFor }] = [first, last];
  return { currentTerm, votedFor, log, ...(snapshot && { snapshot }) };
}
