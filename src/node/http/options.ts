import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { parseArgs } from 'node:util';
import {
  areCompatible,
  CAPABILITIES,
  complete,
  type CapabilityName,
} from '../../core/raft/capabilities.js';
import type { NodeId } from '../../core/raft/node.js';
import { isAddress, isName } from './fields.js';
import { changesMembers, type Settings } from './settings.js';
import { words } from './words.js';

/** An error that the user can fix. Its message is one sentence. */
export class Complaint extends Error {}

function complain(sentence: string): never {
  throw new Complaint(sentence);
}

export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface NodeOptions {
  readonly settings: Settings;
  readonly listen: Address;
  /** Origins whose pages may send requests. */
  readonly origins: readonly string[];
  readonly faults: boolean;
  /** The folder for its persistent state; null if it keeps everything in memory. */
  readonly data: string | null;
}

/** Turns file system errors into usage errors. */
export function inFolder<T>(folder: string, act: () => T): T {
  try {
    return act();
  } catch (error) {
    if (error instanceof Complaint) throw error;
    return complain(words.disk.failed(folder, error));
  }
}

/** Turns errors from `parseArgs` into usage errors. */
export function parsing<T>(parse: () => T): T {
  try {
    return parse();
  } catch (error) {
    // Node's first sentence, without its advice about arguments that start with a dash.
    const [sentence = ''] = (error as Error).message.split('. ');
    return complain(`${sentence.replace(/\.$/, '')}. ${words.seeHelp}`);
  }
}

export const timingOptions = {
  heartbeat: { type: 'string', default: '100' },
  election: { type: 'string', default: '150-300' },
} as const;

export function readTiming({
  heartbeat,
  election,
}: {
  readonly heartbeat: string;
  readonly election: string;
}): Pick<Settings, 'heartbeatInterval' | 'electionTimeout'> {
  return {
    heartbeatInterval: readMs('--heartbeat', heartbeat),
    electionTimeout: readRange(election),
  };
}

export const raftOptions = {
  capabilities: { type: 'string', default: '' },
  'snapshot-after': { type: 'string' },
  data: { type: 'string' },
} as const;

/** As in the simulation: often enough to watch it. */
const SNAPSHOT_AFTER = '20';

/** Adds the capabilities that the listed ones depend on. */
export function readRaft(values: {
  readonly capabilities: string;
  readonly 'snapshot-after'?: string | undefined;
}): Pick<Settings, 'capabilities' | 'snapshotAfter'> {
  const names = values.capabilities.split(/[\s,]+/).filter((name) => name !== '');
  const capabilities = complete(names.map(readCapability));
  if (!areCompatible(capabilities)) complain(words.incompatible);
  const compacts = capabilities.includes('snapshots');
  const { 'snapshot-after': after = compacts ? SNAPSHOT_AFTER : '0' } = values;
  const snapshotAfter = readNumber('--snapshot-after', after, 0, 1_000_000);
  if (snapshotAfter > 0 && !compacts) complain(words.needsSnapshots);
  return { capabilities, snapshotAfter };
}

function readCapability(name: string): CapabilityName {
  return CAPABILITIES.find((known) => known === name) ?? complain(words.badCapability(name));
}

const nodeOptions = {
  id: { type: 'string' },
  listen: { type: 'string', default: '127.0.0.1:7001' },
  peers: { type: 'string', default: '' },
  ...timingOptions,
  ...raftOptions,
  join: { type: 'boolean', default: false },
  cors: { type: 'string', multiple: true, default: [] as string[] },
  'allow-faults': { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** Returns null for `--help`. */
export async function readNodeOptions(args: readonly string[]): Promise<NodeOptions | null> {
  const values = parsing(() => parseArgs({ args: [...args], options: nodeOptions }).values);
  if (values.help) return null;
  const id = readId(values.id ?? complain(words.noId));
  const peers = readPeers(values.peers, id);
  const listen = readAddress(values.listen);
  const raft = readRaft(values);
  const durable = raft.capabilities.find((name) => name === 'snapshots' || changesMembers(name));
  if (values.data === undefined && (values.join || durable !== undefined)) {
    complain(words.needsData(values.join ? '--join' : `--capabilities ${durable}`));
  }
  if (values.join && !raft.capabilities.some(changesMembers))
    complain(words.needsChanges('--join'));
  await findAll(peers, listen);
  return {
    settings: {
      id,
      peers,
      ...readTiming(values),
      ...raft,
      joins: values.join,
    },
    listen,
    origins: values.cors.map(readOrigin),
    faults: values['allow-faults'],
    data: values.data === '' ? complain(words.disk.noName) : (values.data ?? null),
  };
}

function readId(text: string): NodeId {
  return isName(text) ? text : complain(words.badId(text));
}

function readPeers(text: string, self: NodeId): ReadonlyMap<NodeId, URL> {
  const peers = new Map<NodeId, URL>();
  for (const part of text.split(',').filter((one) => one.trim() !== '')) {
    const [, name = '', address = ''] =
      /^([^=]*)=(.*)$/.exec(part.trim()) ?? complain(words.badPeer(part));
    const id = readId(name);
    if (id === self) complain(words.ownPeer(id));
    if (peers.has(id)) complain(words.twice(id));
    peers.set(id, isAddress(address) ? new URL(address) : complain(words.badPeer(part)));
  }
  return peers;
}

/**
 * Looks up the peers' addresses. An unknown name is probably mistyped, not a node that starts later. A node that its
 * peers cannot reach is rejected too: it would start one election after another and keep them from having a leader.
 */
async function findAll(peers: ReadonlyMap<NodeId, URL>, { host, port }: Address): Promise<void> {
  const isClosed = isLoopback(await addressOf(host).catch(() => host));
  await Promise.all(
    Array.from(peers, async ([id, { hostname }]) => {
      const name = hostname.replace(/^\[|\]$/g, '');
      const address = await addressOf(name).catch(() => complain(words.unknownPeer(id, name)));
      if (isClosed && !isHere(address)) complain(words.outOfReach(host, port, id));
    }),
  );
}

async function addressOf(host: string): Promise<string> {
  return isIP(host) === 0 ? (await lookup(host)).address : host;
}

/** `127.0.0.1:7001`, `[::1]:7001`, `localhost:7001` */
function readAddress(text: string): Address {
  const [, v6, name = '', digits = ''] = /^(?:\[(.+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = v6 ?? name;
  const port = Number(digits);
  const isName = v6 === undefined ? /^[\w.-]+$/.test(host) : isIP(host) === 6;
  return isName && digits !== '' && port <= 65_535
    ? { host, port }
    : complain(words.badAddress(text));
}

const readMs = (option: string, text: string) => readNumber(option, text, 10, 60_000);

function readRange(text: string): readonly [number, number] {
  const [, least = '', most = ''] = /^(\d+)-(\d+)$/.exec(text) ?? complain(words.badRange(text));
  const range = [readMs('--election', least), readMs('--election', most)] as const;
  return range[0] <= range[1] ? range : complain(words.badRange(text));
}

function readOrigin(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : null;
  return url !== null && url.origin === text ? text : complain(words.badOrigin(text));
}

export function readNumber(option: string, text: string, least: number, most: number): number {
  const number = Number(text);
  return /^\d+$/.test(text) && number >= least && number <= most
    ? number
    : complain(words.badNumber(option, text, least, most));
}

export function readPage(text: string): URL {
  return URL.canParse(text) ? new URL(text) : complain(words.badOrigin(text));
}

/** True for addresses that only this machine can reach. */
const isLoopback = (address: string) => address === '::1' || address.startsWith('127.');

/** True for addresses that mean all of this machine's interfaces. */
export const isAny = (address: string) => address === '0.0.0.0' || address === '::';

function isHere(address: string): boolean {
  return (
    isLoopback(address) || isAny(address) || ownAddresses().some((own) => own.address === address)
  );
}

export const ownAddresses = () =>
  Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
