import { randomInt } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as v from 'valibot';
import { areFree, placesFrom } from '../http/cluster.js';
import { Complaint } from '../http/options.js';
import { deleteAtEnd } from './process.js';
import { placeOf } from './program.js';
import type { Seats } from './roster.js';
import { words } from './words.js';

/** The folder with the data of a cluster. */
export interface Place {
  readonly folder: string;
  readonly seats: Seats;
  /** Remembers the announced addresses, which the members have saved too. */
  readonly keep: (seats: Seats) => void;
  /** Deletes the data, unless the user named the folder. */
  readonly leave: () => void;
}

const NODES = 3;

/** The members remember each other's addresses, so a later start needs the same ports. */
const MEMO = 'raftarium.json';

const memoForm = v.pipe(
  v.string(),
  v.parseJson(),
  v.record(
    v.pipe(v.string(), v.regex(/^S\d+$/)),
    v.object({ url: v.string(), member: v.exactOptional(v.string()) }),
  ),
  v.minEntries(1),
);

/** Prepares the folder that the user named, or a new one. `nodes` is null if the user did not choose. */
export async function prepare(data: string | null, nodes: number | null): Promise<Place> {
  if (data === null) {
    const folder = mkdtempSync(join(tmpdir(), 'raftarium-etcd-'));
    deleteAtEnd(folder);
    const leave = () => rmSync(folder, { recursive: true, force: true });
    return { folder, seats: await freeSeats(nodes), keep: () => undefined, leave };
  }
  const folder = placeOf(data);
  const memo = join(folder, MEMO);
  const keep = (seats: Seats) => writeFileSync(memo, JSON.stringify(seats));
  if (!existsSync(memo)) {
    const seats = await freeSeats(nodes);
    try {
      mkdirSync(folder, { recursive: true });
      if (readdirSync(folder).length === 0) keep(seats);
    } catch {
      throw new Complaint(words.notAFolder(folder));
    }
  }
  const read = v.safeParse(memoForm, existsSync(memo) && readFileSync(memo, 'utf8'));
  if (!read.success) throw new Complaint(words.foreignData(folder));
  const seats = read.output;
  const first = Object.values(seats).filter(({ member }) => member === undefined).length;
  if (nodes !== null && nodes !== first) throw new Complaint(words.otherNodes(data, first));
  return { folder, seats, keep, leave: () => undefined };
}

async function freeSeats(nodes: number | null): Promise<Seats> {
  const urls = await freeAddresses(nodes ?? NODES);
  return Object.fromEntries(urls.map((url, i) => [`S${i + 1}`, { url }]));
}

/** A member's ports are free while it is down, but must not be given to another. */
const given = new Set<string>();

/** Addresses on this machine with random ports where nobody listens now, below those of our own nodes. */
export async function freeAddresses(count: number): Promise<readonly string[]> {
  const places = placesFrom(randomInt(10_000, 14_990), count);
  const urls = places.map(({ url }) => url);
  if (!(await areFree(places)) || urls.some((url) => given.has(url))) return freeAddresses(count);
  for (const url of urls) given.add(url);
  return urls;
}
