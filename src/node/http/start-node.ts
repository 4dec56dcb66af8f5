import { createServer, type Server } from 'node:http';
import { hostname } from 'node:os';
import { getRequestListener } from '@hono/node-server';
import type { AllowedOriginsAndHosts } from './access-control.js';
import { warnIfBrowsersBlock } from './blocked-ports.js';
import { CLIENT_TIMEOUT_MS } from './client-response-queue.js';
import { createNodeRoutes } from './routes.js';
import { PersistentStateStore } from './persistent-state-store.js';
import { createIgnoredFolder, defaultDataFolder } from './default-data-folder.js';
import type { NodeFaultKind } from './fault-injector.js';
import { NodeDriver } from './node-driver.js';
import {
  rethrowFsAsUsageError,
  isWildcardAddress,
  listInterfaceAddresses,
  portOf,
  type ListenAddress,
  type NodeCliOptions,
} from './cli-options.js';
import { UsageError } from '../terminal/usage-error.js';
import { printError } from '../terminal/terminal-output.js';
import type { NodeRoutesBackend } from './node-routes-backend.js';
import type { HttpNodeSettings } from './node-settings.js';
import { httpNodeTexts } from './user-facing-texts.js';

/** Responses that were just sent get this long to arrive. */
const SHUTDOWN_GRACE_MS = 50;

const ALL_FAULTS: readonly NodeFaultKind[] = ['pause', 'resume', 'cut', 'heal', 'stop'];

/** Limits for untrusted callers. */
const DEFAULT_LIMITS = {
  /** The time in ms after which an incomplete request is dropped, because its data is kept in memory. */
  requestTimeout: 5000,
  connections: 500,
  clientTimeout: CLIENT_TIMEOUT_MS,
};

export interface RunningHttpNode {
  readonly urls: readonly string[];
  /** Tells the user where the node keeps its state, and whether it has resumed. */
  readonly storageNotice: string;
  readonly stop: () => void;
}

/** Starts the HTTP server, and then the node once it has the port. */
export async function startHttpNode(
  options: NodeCliOptions,
  onExit: (exitCode: number) => void,
  ownLimits: Partial<typeof DEFAULT_LIMITS> = {},
): Promise<RunningHttpNode> {
  const { settings, listen, origins, faults, data } = options;
  const limits = { ...DEFAULT_LIMITS, ...ownLimits };
  const { server, port } = await openHttpServer(listen, limits);
  let storage: NodeStorage = { disk: null, notice: httpNodeTexts.disk.none };
  try {
    const lockAddress = `${listen.host}:${port}`;
    if (data !== null)
      storage = rethrowFsAsUsageError(data, () => openDataFolder(data, settings, lockAddress));
  } catch (error) {
    server.close();
    throw error;
  }
  const { disk, notice: storageNotice } = storage;
  const onDiskFailure = (error: unknown) => {
    printError(httpNodeTexts.disk.failed(data ?? '', error));
    onExit(1);
  };
  warnIfBrowsersBlock(port);
  const urls = reachableUrls({ host: listen.host, port });
  const address = isWildcardAddress(listen.host) ? undefined : urls[0];
  const storedAddress = disk?.saved.node.log.configured?.configuration.addresses?.[settings.id];
  // Compare only the ports, because a machine has many host names.
  if (storedAddress !== undefined && portOf(storedAddress) !== port)
    printError(httpNodeTexts.otherAddressInLog(settings.id, storedAddress, port));
  const driver = new NodeDriver(settings, {
    disk,
    address,
    clientTimeout: limits.clientTimeout,
    warn: printError,
    onDiskFailure,
  });
  const stop = () => {
    driver.stop();
    disk?.close();
    server.close();
    setTimeout(() => {
      server.closeAllConnections();
      onExit(0);
    }, SHUTDOWN_GRACE_MS);
  };
  const access: AllowedOriginsAndHosts = {
    origins,
    originOption: '--cors',
    hostnames: allowedHostnames(options),
    faults: faults ? ALL_FAULTS : [],
  };
  serveNodeRoutes(server, driver, access, stop);
  return { urls, storageNotice, stop };
}

interface NodeStorage {
  readonly disk: PersistentStateStore | null;
  readonly notice: string;
}

function openDataFolder(
  folder: string,
  settings: HttpNodeSettings,
  lockAddress: string,
): NodeStorage {
  if (folder === defaultDataFolder(settings)) createIgnoredFolder(folder);
  const disk = new PersistentStateStore(folder, settings, lockAddress, printError);
  const { currentTerm, log } = disk.saved.node;
  const notice = disk.hasResumed
    ? httpNodeTexts.disk.resumed(folder, currentTerm, log.length)
    : httpNodeTexts.disk.created(folder);
  return { disk, notice };
}

/** Listens with limits on connections and on unfinished requests, but has no routes yet. */
export async function openHttpServer(
  address: ListenAddress,
  { requestTimeout, connections } = DEFAULT_LIMITS,
): Promise<{ readonly server: Server; readonly port: number }> {
  const server = createServer({
    keepAliveTimeout: 60_000,
    requestTimeout,
    connectionsCheckingInterval: requestTimeout / 5,
  });
  server.maxConnections = connections;
  const { port } = await listenAt(server, address);
  return { server, port };
}

export function serveNodeRoutes(
  server: Server,
  node: NodeRoutesBackend,
  access: AllowedOriginsAndHosts,
  stop: () => void,
): void {
  const listener = getRequestListener(createNodeRoutes(node, access, stop).fetch);
  server.on('request', (incoming, outgoing) => void listener(incoming, outgoing));
}

function listenAt(server: Server, { host, port }: ListenAddress): Promise<ListenAddress> {
  return new Promise((resolve, reject) => {
    server.once('error', ({ code }: NodeJS.ErrnoException) =>
      reject(new UsageError(httpNodeTexts.cannotListen(host, port, code))),
    );
    server.listen(port, host, () => resolve(server.address() as unknown as ListenAddress));
  });
}

/**
 * Returns the accepted host names: this machine's names, including the `.local` form, and those on the command line.
 */
function allowedHostnames({ settings, listen, origins }: NodeCliOptions): readonly string[] {
  const machineName = hostname();
  const configuredUrls = [...settings.peers.values(), ...origins.map((origin) => new URL(origin))];
  const names = [machineName, `${machineName.replace(/\..*/, '')}.local`, listen.host];
  return [
    'localhost',
    ...[...names, ...configuredUrls.map((url) => url.hostname)].map((name) => name.toLowerCase()),
  ];
}

function reachableUrls({ host, port }: ListenAddress): readonly string[] {
  if (!isWildcardAddress(host))
    return [`http://${host.includes(':') ? `[${host}]` : host}:${port}`];
  const externalAddresses = listInterfaceAddresses().filter(
    ({ family, internal }) => family === 'IPv4' && !internal,
  );
  const hosts =
    externalAddresses.length === 0
      ? ['127.0.0.1']
      : externalAddresses.map(({ address }) => address);
  return hosts.map((ip) => `http://${ip}:${port}`);
}
