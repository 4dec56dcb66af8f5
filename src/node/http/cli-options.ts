import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs, type ParseArgsConfig } from 'node:util';
import {
  areCapabilitiesCompatible,
  CAPABILITY_NAMES,
  withRequiredCapabilities,
  type CapabilityName,
} from '../../core/raft/capabilities.js';
import type { NodeId } from '../../core/raft/node.js';
import { chooseDefaultDataFolder } from './default-data-folder.js';
import { isHttpOrigin, isValidNodeId } from './field-schemas.js';
import { isMembershipCapability, type HttpNodeSettings } from './node-settings.js';
import { httpNodeTexts } from './user-facing-texts.js';
import { UsageError } from '../terminal/usage-error.js';

function throwUsageError(message: string): never {
  throw new UsageError(message);
}

export interface ListenAddress {
  readonly host: string;
  readonly port: number;
}

export interface NodeCliOptions {
  readonly settings: HttpNodeSettings;
  readonly listen: ListenAddress;
  /** Origins whose pages may send requests. */
  readonly origins: readonly string[];
  readonly faults: boolean;
  /** The folder for its persistent state; null if it keeps everything in memory. */
  readonly data: string | null;
}

/** Turns file system errors into usage errors. */
export function rethrowFsAsUsageError<T>(folder: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    if (error instanceof UsageError) throw error;
    return throwUsageError(httpNodeTexts.disk.failed(folder, error));
  }
}

/** Like `parseArgs`, but throws a usage error. */
export function parseCommandLine<Config extends ParseArgsConfig>(
  config: Config,
): ReturnType<typeof parseArgs<Config>> {
  try {
    return parseArgs(config);
  } catch (error) {
    // Keep only the first sentence of Node's message, without its advice about arguments that start with a dash.
    const [message = ''] = (error as Error).message.split('. ');
    return throwUsageError(`${message.replace(/\.$/, '')}. ${httpNodeTexts.seeHelp}`);
  }
}

export const TIMING_FLAGS = {
  heartbeat: { type: 'string', default: '100' },
  election: { type: 'string', default: '150-300' },
} as const;

export function parseTimingFlags({
  heartbeat,
  election,
}: {
  readonly heartbeat: string;
  readonly election: string;
}): Pick<HttpNodeSettings, 'heartbeatInterval' | 'electionTimeout'> {
  return {
    heartbeatInterval: parseMs('--heartbeat', heartbeat),
    electionTimeout: parseElectionRange(election),
  };
}

export const RAFT_FLAGS = {
  capabilities: { type: 'string', default: '' },
  'snapshot-after': { type: 'string' },
  data: { type: 'string' },
} as const;

/**
 * The default number of entries between snapshots. As in the simulation, it is low so that snapshots can be watched.
 */
const DEFAULT_SNAPSHOT_AFTER = '20';

/** Parses `--capabilities` and `--snapshot-after`, and adds the capabilities that the listed ones depend on. */
export function parseRaftFlags(values: {
  readonly capabilities: string;
  readonly 'snapshot-after'?: string | undefined;
}): Pick<HttpNodeSettings, 'capabilities' | 'snapshotAfter'> {
  const names = values.capabilities.split(/[\s,]+/).filter((name) => name !== '');
  const capabilities = withRequiredCapabilities(names.map(parseCapability));
  if (!areCapabilitiesCompatible(capabilities)) throwUsageError(httpNodeTexts.incompatible);
  const compacts = capabilities.includes('snapshots');
  const { 'snapshot-after': after = compacts ? DEFAULT_SNAPSHOT_AFTER : '0' } = values;
  const snapshotAfter = parseIntegerFlag('--snapshot-after', after, 0, 1_000_000);
  if (snapshotAfter > 0 && !compacts) throwUsageError(httpNodeTexts.needsSnapshots);
  return { capabilities, snapshotAfter };
}

function parseCapability(name: string): CapabilityName {
  return (
    CAPABILITY_NAMES.find((capability) => capability === name) ??
    throwUsageError(httpNodeTexts.badCapability(name))
  );
}

const NODE_FLAGS = {
  id: { type: 'string' },
  listen: { type: 'string', default: '127.0.0.1:7001' },
  peers: { type: 'string', default: '' },
  ...TIMING_FLAGS,
  ...RAFT_FLAGS,
  join: { type: 'boolean', default: false },
  'no-disk': { type: 'boolean', default: false },
  cors: { type: 'string', multiple: true, default: [] as string[] },
  'allow-faults': { type: 'boolean', default: false },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** Parses the command line of `raftarium node`. Returns null for `--help`. */
export async function parseNodeArgs(args: readonly string[]): Promise<NodeCliOptions | null> {
  const { values } = parseCommandLine({ args: [...args], options: NODE_FLAGS });
  if (values.help) return null;
  const id = parseNodeId(values.id ?? throwUsageError(httpNodeTexts.noId));
  const peers = parsePeers(values.peers, id);
  const listen = parseListenAddress(values.listen);
  const raft = parseRaftFlags(values);
  const needsDisk = raft.capabilities.find(
    (name) => name === 'snapshots' || isMembershipCapability(name),
  );
  const data = parseDataFlag(values.data);
  if (values['no-disk']) {
    if (data !== null) throwUsageError(httpNodeTexts.needsDisk('--data'));
    if (values.join) throwUsageError(httpNodeTexts.needsDisk('--join'));
    if (needsDisk) throwUsageError(httpNodeTexts.needsDisk(`--capabilities ${needsDisk}`));
  }
  if (values.join && !raft.capabilities.some(isMembershipCapability))
    throwUsageError(httpNodeTexts.needsMembershipCapability('--join'));
  await checkPeersReachable(peers, listen);
  return {
    settings: { id, peers, ...parseTimingFlags(values), ...raft, joins: values.join },
    listen,
    origins: values.cors.map(parseOrigin),
    faults: values['allow-faults'],
    data: values['no-disk']
      ? null
      : (data ??
        rethrowFsAsUsageError('raftarium-data', () => chooseDefaultDataFolder({ id, peers }))),
  };
}

/** Resolves `--data` to an absolute path. Returns null if the flag was not given. */
export function parseDataFlag(text: string | undefined): string | null {
  if (text === '') throwUsageError(httpNodeTexts.disk.noName);
  return text === undefined ? null : resolve(text);
}

/** The port of an `http:` address. */
export const portOf = (address: string): number => Number(new URL(address).port || 80);

function parseNodeId(text: string): NodeId {
  return isValidNodeId(text) ? text : throwUsageError(httpNodeTexts.badId(text));
}

function parsePeers(text: string, self: NodeId): ReadonlyMap<NodeId, URL> {
  const peers = new Map<NodeId, URL>();
  for (const part of text.split(',').filter((item) => item.trim() !== '')) {
    const [, name = '', address = ''] =
      /^([^=]*)=(.*)$/.exec(part.trim()) ?? throwUsageError(httpNodeTexts.badPeer(part));
    const id = parseNodeId(name);
    if (id === self) throwUsageError(httpNodeTexts.selfAsPeer(id));
    if (peers.has(id)) throwUsageError(httpNodeTexts.duplicatePeer(id));
    peers.set(
      id,
      isHttpOrigin(address) ? new URL(address) : throwUsageError(httpNodeTexts.badPeer(part)),
    );
  }
  return peers;
}

/**
 * Throws if a peer's host name does not resolve, which is probably a typo. Also throws if this node listens only on
 * loopback but has a remote peer. The node could then receive no heartbeats from that peer, and its endless elections
 * would keep the cluster from having a leader.
 */
async function checkPeersReachable(
  peers: ReadonlyMap<NodeId, URL>,
  { host, port }: ListenAddress,
): Promise<void> {
  const isLoopbackOnly = isLoopback(await resolveHost(host).catch(() => host));
  await Promise.all(
    Array.from(peers, async ([id, { hostname }]) => {
      const name = hostname.replace(/^\[|\]$/g, '');
      const address = await resolveHost(name).catch(() =>
        throwUsageError(httpNodeTexts.unknownPeer(id, name)),
      );
      if (isLoopbackOnly && !isLocalAddress(address))
        throwUsageError(httpNodeTexts.unreachableFromPeer(host, port, id));
    }),
  );
}

async function resolveHost(host: string): Promise<string> {
  return isIP(host) === 0 ? (await lookup(host)).address : host;
}

/** Parses an address such as `127.0.0.1:7001`, `[::1]:7001` or `localhost:7001`. */
function parseListenAddress(text: string): ListenAddress {
  const [, v6, name = '', digits = ''] = /^(?:\[(.+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = v6 ?? name;
  const port = Number(digits);
  const isValidHost = v6 === undefined ? /^[\w.-]+$/.test(host) : isIP(host) === 6;
  return isValidHost && digits !== '' && port <= 65_535
    ? { host, port }
    : throwUsageError(httpNodeTexts.badAddress(text));
}

const parseMs = (option: string, text: string) => parseIntegerFlag(option, text, 10, 60_000);

function parseElectionRange(text: string): readonly [number, number] {
  const [, min = '', max = ''] =
    /^(\d+)-(\d+)$/.exec(text) ?? throwUsageError(httpNodeTexts.badRange(text));
  const range = [parseMs('--election', min), parseMs('--election', max)] as const;
  return range[0] <= range[1] ? range : throwUsageError(httpNodeTexts.badRange(text));
}

export function parseOrigin(text: string): string {
  return URL.canParse(text) && new URL(text).origin === text
    ? text
    : throwUsageError(httpNodeTexts.badOrigin(text));
}

export function parseIntegerFlag(option: string, text: string, min: number, max: number): number {
  const number = Number(text);
  return /^\d+$/.test(text) && number >= min && number <= max
    ? number
    : throwUsageError(httpNodeTexts.badNumber(option, text, min, max));
}

/**
 * Parses the address of a page on a web server. As in a browser, `localhost:5173` means `http://localhost:5173`. A file
 * is refused, because its origin is `null`, like that of a sandboxed frame on any website.
 */
export function parsePageUrlFlag(text: string): URL {
  const address = /^[\w.-]+:\d+(?:\/|$)/.test(text) ? `http://${text}` : text;
  const url = URL.canParse(address) ? new URL(address) : null;
  return url?.protocol === 'http:' || url?.protocol === 'https:'
    ? url
    : throwUsageError(httpNodeTexts.badPage(text));
}

/** True for addresses that only this machine can reach. */
const isLoopback = (address: string) => address === '::1' || address.startsWith('127.');

/** True for addresses that mean all of this machine's interfaces. */
export const isWildcardAddress = (address: string) => address === '0.0.0.0' || address === '::';

function isLocalAddress(address: string): boolean {
  return (
    isLoopback(address) ||
    isWildcardAddress(address) ||
    listInterfaceAddresses().some((own) => own.address === address)
  );
}

export const listInterfaceAddresses = () =>
  Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);
