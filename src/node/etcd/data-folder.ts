import { randomInt } from 'node:crypto';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import * as v from 'valibot';
import { replaceFileDurably } from '../http/durable-files.js';
import { areEndpointsFree, consecutiveEndpoints } from '../http/local-cluster.js';
import { UsageError } from '../terminal/usage-error.js';
import { deleteFolderOnExit } from '../processes/delete-folder-on-exit.js';
import type { RosterEntries } from './roster.js';
import { etcdCliTexts } from './cli-texts.js';

/** The folder with the data of a cluster. */
export interface EtcdDataFolder {
  readonly folder: string;
  readonly servers: RosterEntries;
  /** Saves the members' advertised addresses, which the members have stored too. */
  readonly saveRoster: (servers: RosterEntries) => void;
  /** Deletes the data, unless the user named the folder. */
  readonly cleanUp: () => void;
}

const DEFAULT_NODE_COUNT = 3;

/** The file that stores the members' addresses. The members remember these, so a later start needs the same ports. */
const ROSTER_FILE = 'raftarium.json';

const rosterFileSchema = v.pipe(
  v.string(),
  v.parseJson(),
  v.record(
    v.pipe(v.string(), v.regex(/^S\d+$/)),
    v.object({ url: v.string(), member: v.exactOptional(v.string()) }),
  ),
  v.minEntries(1),
);

/** Prepares the folder that the user named, or a new one. `nodes` is null if the user did not choose. */
export async function prepareEtcdDataFolder(
  data: string | null,
  nodes: number | null,
): Promise<EtcdDataFolder> {
  if (data === null) {
    const folder = mkdtempSync(resolve(tmpdir(), 'raftarium-etcd-'));
    deleteFolderOnExit(folder);
    const cleanUp = () => rmSync(folder, { recursive: true, force: true });
    return { folder, servers: await newRosterEntries(nodes), saveRoster: () => undefined, cleanUp };
  }
  const folder = resolve(data);
  const rosterFile = join(folder, ROSTER_FILE);
  const saveRoster = (servers: RosterEntries) =>
    replaceFileDurably(rosterFile, JSON.stringify(servers));
  if (!existsSync(rosterFile)) {
    const servers = await newRosterEntries(nodes);
    try {
      mkdirSync(folder, { recursive: true });
      if (readdirSync(folder).length === 0) saveRoster(servers);
    } catch {
      throw new UsageError(etcdCliTexts.notAFolder(folder));
    }
  }
  const parsed = v.safeParse(
    rosterFileSchema,
    existsSync(rosterFile) && readFileSync(rosterFile, 'utf8'),
  );
  if (!parsed.success) throw new UsageError(etcdCliTexts.foreignData(folder));
  const servers = parsed.output;
  const founderCount = Object.values(servers).filter(({ member }) => member === undefined).length;
  if (nodes !== null && nodes !== founderCount)
    throw new UsageError(etcdCliTexts.nodeCountMismatch(data, founderCount));
  return { folder, servers, saveRoster, cleanUp: () => undefined };
}

/** The path of a Unix socket may have about 100 bytes. This leaves room for the folder's name and the socket's. */
const MAX_SOCKET_PARENT_BYTES = 60;

/** Creates a temporary folder for the members' sockets. The data folder may have too long a path, or be on a share. */
export function createSocketFolder(): string {
  const parent = Buffer.byteLength(tmpdir()) <= MAX_SOCKET_PARENT_BYTES ? tmpdir() : '/tmp';
  const folder = mkdtempSync(resolve(parent, 'raftarium-ipc-'));
  deleteFolderOnExit(folder);
  return folder;
}

async function newRosterEntries(nodes: number | null): Promise<RosterEntries> {
  const urls = await findFreeAddresses(nodes ?? DEFAULT_NODE_COUNT);
  return Object.fromEntries(urls.map((url, i) => [`S${i + 1}`, { url }]));
}

/** The URLs assigned so far. A member's ports are free while it is down, but must not be given to another member. */
const assignedUrls = new Set<string>();

/** Returns local URLs with random free ports, below the range that our own nodes use. */
export async function findFreeAddresses(count: number): Promise<readonly string[]> {
  // Start above port 10080, which `fetch` refuses to connect to.
  const endpoints = consecutiveEndpoints(randomInt(10_100, 14_990), count);
  const urls = endpoints.map(({ url }) => url);
  if (!(await areEndpointsFree(endpoints)) || urls.some((url) => assignedUrls.has(url)))
    return findFreeAddresses(count);
  for (const url of urls) assignedUrls.add(url);
  return urls;
}
