import type { Server } from 'node:http';
import type { NodeRoutesBackend } from '../http/node-routes-backend.js';
import { serveNodeRoutes } from '../http/start-node.js';

const FAULTS = ['pause', 'resume', 'cut', 'heal', 'stop', 'start'] as const;

/** Serves another program's node to pages from these origins. The server outlives the node, so they can restart it. */
export function serveObservedNode(
  server: Server,
  node: NodeRoutesBackend,
  origins: readonly string[],
): void {
  const access = { origins, hostnames: ['localhost'], faults: FAULTS };
  serveNodeRoutes(server, node, access, () => undefined);
}
