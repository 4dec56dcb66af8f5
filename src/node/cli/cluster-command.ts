import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import {
  checkStoredPorts,
  createClusterFolder,
  loadClusterOptions,
  saveClusterOptions,
} from '../http/cluster-folder.js';
import { LocalCluster, consecutiveEndpoints, type NodeEndpoint } from '../http/local-cluster.js';
import {
  parseCommandLine,
  RAFT_FLAGS,
  parseDataFlag,
  parseRaftFlags,
  parseIntegerFlag,
  parseOrigin,
  parsePageUrlFlag,
  parseTimingFlags,
  TIMING_FLAGS,
} from '../http/cli-options.js';
import { UsageError } from '../terminal/usage-error.js';
import { printLine } from '../terminal/terminal-output.js';
import { isMembershipCapability } from '../http/node-settings.js';
import { httpNodeTexts } from '../http/user-facing-texts.js';

const options = {
  nodes: { type: 'string', default: '3' },
  members: { type: 'string' },
  port: { type: 'string', default: '7001' },
  page: { type: 'string', default: 'http://localhost:5173/' },
  cors: { type: 'string', multiple: true, default: [] as string[] },
  ...TIMING_FLAGS,
  ...RAFT_FLAGS,
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** Flags that are passed on to each node, and flags that are saved in the cluster's folder. */
const NODE_FLAG_NAMES = ['heartbeat', 'election', 'capabilities', 'snapshot-after'] as const;
const SAVED_FLAG_NAMES = [...NODE_FLAG_NAMES, 'nodes', 'members', 'port'] as const;

const parseFlags = (...args: string[]) => parseCommandLine({ args, options }).values;

/** `raftarium cluster`: starts several processes on this machine, and prints the link to watch them. */
export async function runClusterCommand(args: readonly string[], cliFile: string): Promise<number> {
  const data = parseDataFlag(parseFlags(...args).data);
  const savedArgs = loadClusterOptions(data);
  const values = parseFlags(...savedArgs, ...args);
  if (values.help) {
    printLine(httpNodeTexts.clusterHelp);
    return 0;
  }
  const nodes = parseIntegerFlag('--nodes', values.nodes, 1, 9);
  const { nodes: savedNodeCount } = parseFlags(...savedArgs);
  if (savedArgs.length > 0 && nodes !== Number(savedNodeCount))
    throw new UsageError(httpNodeTexts.disk.otherSize(savedNodeCount));
  const port = parseIntegerFlag('--port', values.port, 1, 65_536 - nodes);
  const endpoints = markJoiningNodes(consecutiveEndpoints(port, nodes), values.members);
  const page = parsePageUrlFlag(values.page);
  parseTimingFlags(values);
  const { capabilities } = parseRaftFlags(values);
  if (values.members !== undefined && !capabilities.some(isMembershipCapability)) {
    throw new UsageError(httpNodeTexts.needsMembershipCapability('--members'));
  }
  const toArgs = (names: readonly (typeof SAVED_FLAG_NAMES)[number][]) =>
    names.flatMap((name) => (values[name] === undefined ? [] : `--${name}=${values[name]}`));
  const corsArgs = [page.origin, ...values.cors.map(parseOrigin)].map(
    (origin) => `--cors=${origin}`,
  );
  const nodeArgs = [...toArgs(NODE_FLAG_NAMES), '--allow-faults', ...corsArgs];
  const folder = createClusterFolder(data);
  checkStoredPorts(folder, endpoints);
  const hasResumed = endpoints.some(({ id }) => existsSync(join(folder, id)));
  const cluster = new LocalCluster(cliFile, endpoints, nodeArgs, folder);

  const input = createInterface({ input: process.stdin });
  const shutDown = () => {
    cluster.onExit = () => undefined;
    input.close();
    return cluster.stopAll();
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => void shutDown());
  if (!(await cluster.startAll())) {
    await shutDown();
    if (data === null) rmSync(folder, { recursive: true });
    return 1;
  }
  saveClusterOptions(folder, toArgs(SAVED_FLAG_NAMES));
  cluster.onExit = (id) => printLine(httpNodeTexts.nodeStopped(id));
  const link = `${page.href}#attach=${endpoints.map(({ url }) => url).join()}`;
  printLine(httpNodeTexts.clusterStarted(endpoints, folder, hasResumed, link));

  const ids = endpoints.map(({ id }) => id);
  input.on('line', (line) => {
    const id = line.trim().toUpperCase();
    if (!ids.includes(id)) printLine(httpNodeTexts.whichNode(ids));
    else if (cluster.isRunning(id)) void cluster.stopNode(id, 'SIGKILL');
    else void cluster.startNode(id);
  });
  return 0;
}

/** Sets `joins` on the nodes that `--members` does not list. They wait to be added to the cluster. */
function markJoiningNodes(
  endpoints: readonly NodeEndpoint[],
  list: string | undefined,
): readonly NodeEndpoint[] {
  const ids = endpoints.map(({ id }) => id);
  const members = list?.split(',').map((id) => id.trim()) ?? ids;
  if (!members.every((id) => ids.includes(id))) throw new UsageError(httpNodeTexts.badMembers(ids));
  return endpoints.map((endpoint) => ({ ...endpoint, joins: !members.includes(endpoint.id) }));
}
