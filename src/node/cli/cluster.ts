import { rmSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';
import { makeFolder, optionsIn, saveOptions } from '../http/cluster-folder.js';
import { Cluster, placesFrom, type Place } from '../http/cluster.js';
import {
  Complaint,
  parsing,
  raftOptions,
  readRaft,
  readNumber,
  readPage,
  readTiming,
  timingOptions,
} from '../http/options.js';
import { print } from '../http/printing.js';
import { changesMembers } from '../http/settings.js';
import { words } from '../http/words.js';

const options = {
  nodes: { type: 'string', default: '3' },
  members: { type: 'string' },
  port: { type: 'string', default: '7001' },
  page: { type: 'string', default: 'http://localhost:5173/' },
  ...timingOptions,
  ...raftOptions,
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** Flags that are passed on to each node, and flags that are saved in the cluster's folder. */
const PASSED = ['heartbeat', 'election', 'capabilities', 'snapshot-after'] as const;
const SAVED = [...PASSED, 'nodes', 'members', 'port'] as const;

const parse = (...args: string[]) => parsing(() => parseArgs({ args, options }).values);

/** `raftarium cluster`: starts several processes on this machine, and prints the link to watch them. */
export async function runClusterCommand(args: readonly string[], cliFile: string): Promise<number> {
  const saved = optionsIn(parse(...args).data);
  const values = parse(...saved, ...args);
  if (values.help) {
    print(words.clusterHelp);
    return 0;
  }
  const nodes = readNumber('--nodes', values.nodes, 1, 9);
  const { nodes: before } = parse(...saved);
  if (saved.length > 0 && nodes !== Number(before))
    throw new Complaint(words.disk.otherSize(before));
  const port = readNumber('--port', values.port, 1, 65_536 - nodes);
  const places = withMembers(placesFrom(port, nodes), values.members);
  const page = readPage(values.page);
  readTiming(values);
  const { capabilities } = readRaft(values);
  if (values.members !== undefined && !capabilities.some(changesMembers)) {
    throw new Complaint(words.needsChanges('--members'));
  }
  const lineOf = (names: readonly (typeof SAVED)[number][]) =>
    names.flatMap((name) => (values[name] === undefined ? [] : `--${name}=${values[name]}`));
  const nodeOptions = [...lineOf(PASSED), '--allow-faults', '--cors', page.origin];
  const folder = makeFolder(values.data);
  const cluster = new Cluster(cliFile, places, nodeOptions, folder);

  const lines = createInterface({ input: process.stdin });
  const end = () => {
    cluster.onEnd = () => undefined;
    lines.close();
    return cluster.endAll();
  };
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => void end());
  if (!(await cluster.startAll())) {
    await end();
    if (values.data === undefined) rmSync(folder, { recursive: true });
    return 1;
  }
  saveOptions(folder, lineOf(SAVED));
  cluster.onEnd = (id) => print(words.ended(id));
  print(
    words.clusterRuns(
      places,
      folder,
      `${page.href}#attach=${places.map(({ url }) => url).join(',')}`,
    ),
  );

  lines.on('line', (line) => {
    const id = line.trim().toUpperCase();
    if (!places.some((place) => place.id === id)) {
      print(words.whichNode(places.map((place) => place.id)));
    } else {
      void (cluster.isRunning(id) ? cluster.end(id, 'SIGKILL') : cluster.start(id));
    }
  });
  return 0;
}

/** Nodes that `--members` does not list wait to be added. */
function withMembers(places: readonly Place[], list: string | undefined): readonly Place[] {
  const ids = places.map(({ id }) => id);
  const members = list?.split(',').map((id) => id.trim()) ?? ids;
  if (!members.every((id) => ids.includes(id))) throw new Complaint(words.badMembers(ids));
  return places.map((place) => ({ ...place, joins: !members.includes(place.id) }));
}
