import { createServer, type Server } from 'node:http';
import { hostname } from 'node:os';
import { getRequestListener } from '@hono/node-server';
import type { Access } from './access.js';
import { apiOf } from './api.js';
import { DataFolder } from './data-folder.js';
import { Driver, type Fault } from './driver.js';
import {
  Complaint,
  inFolder,
  isAny,
  ownAddresses,
  type Address,
  type NodeOptions,
} from './options.js';
import { complain } from './printing.js';
import type { Served } from './served.js';
import { words } from './words.js';

/** Responses that were just sent get this long to arrive. */
const LAST_WORDS = 50;

const FAULTS: readonly Fault[] = ['pause', 'resume', 'cut', 'heal', 'stop'];

/** Limits for untrusted callers. */
const usual = {
  /** In ms. Unfinished requests are dropped after this time, because their data is kept in memory. */
  requestTimeout: 5000,
  connections: 500,
};

/**
 * Starts the HTTP server, and then the node once it has the port. Returns its addresses and a function to stop it.
 */
export async function startNode(
  options: NodeOptions,
  ended: (exitCode: number) => void,
  { requestTimeout, connections } = usual,
): Promise<{ readonly urls: readonly string[]; readonly stop: () => void }> {
  const { settings, listen, origins, faults, data } = options;
  const { server, port } = await openServer(listen, { requestTimeout, connections });
  let disk: DataFolder | null = null;
  try {
    const at = `${listen.host}:${port}`;
    if (data !== null) disk = inFolder(data, () => new DataFolder(data, settings, at, complain));
  } catch (error) {
    server.close();
    throw error;
  }
  const fail = (error: unknown) => {
    complain(words.disk.failed(data ?? '', error));
    ended(1);
  };
  const urls = urlsOf({ host: listen.host, port });
  const address = isAny(listen.host) ? undefined : urls[0];
  const driver = new Driver(settings, { disk, address, warn: complain, fail });
  const stop = () => {
    driver.stop();
    disk?.close();
    server.close();
    setTimeout(() => {
      server.closeAllConnections();
      ended(0);
    }, LAST_WORDS);
  };
  const access: Access = { origins, names: namesOf(options), faults: faults ? FAULTS : [] };
  answerAt(server, driver, access, stop);
  return { urls, stop };
}

/** Listens with limits on connections and on unfinished requests, but has no routes yet. */
export async function openServer(
  address: Address,
  { requestTimeout, connections } = usual,
): Promise<{ readonly server: Server; readonly port: number }> {
  const server = createServer({
    keepAliveTimeout: 60_000,
    requestTimeout,
    connectionsCheckingInterval: requestTimeout / 5,
  });
  server.maxConnections = connections;
  const { port } = await listening(server, address);
  return { server, port };
}

export function answerAt(server: Server, node: Served, access: Access, stop: () => void): void {
  const answer = getRequestListener(apiOf(node, access, stop).fetch);
  server.on('request', (incoming, outgoing) => void answer(incoming, outgoing));
}

function listening(server: Server, { host, port }: Address): Promise<Address> {
  return new Promise((resolve, reject) => {
    server.once('error', ({ code }: NodeJS.ErrnoException) =>
      reject(new Complaint(words.cannotListen(host, port, code))),
    );
    server.listen(port, host, () => resolve(server.address() as unknown as Address));
  });
}

/** This machine's names, also with `.local`, and those on the command line. */
function namesOf({ settings, listen, origins }: NodeOptions): readonly string[] {
  const own = hostname();
  const told = [...settings.peers.values(), ...origins.map((origin) => new URL(origin))];
  const names = [own, `${own.replace(/\..*/, '')}.local`, listen.host];
  return [
    'localhost',
    ...[...names, ...told.map((url) => url.hostname)].map((name) => name.toLowerCase()),
  ];
}

function urlsOf({ host, port }: Address): readonly string[] {
  if (!isAny(host)) return [`http://${host.includes(':') ? `[${host}]` : host}:${port}`];
  const outside = ownAddresses().filter(({ family, internal }) => family === 'IPv4' && !internal);
  const hosts = outside.length === 0 ? ['127.0.0.1'] : outside.map(({ address }) => address);
  return hosts.map((one) => `http://${one}:${port}`);
}
