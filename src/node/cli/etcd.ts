import { parseArgs } from 'node:util';
import { parsing, readNumber, readPage } from '../http/options.js';
import { print } from '../http/printing.js';
import { EtcdCluster, MOST_SERVERS } from '../etcd/cluster.js';
import { prepare } from '../etcd/places.js';
import { findEtcd } from '../etcd/program.js';
import { words } from '../etcd/words.js';

const options = {
  etcd: { type: 'string' },
  nodes: { type: 'string' },
  data: { type: 'string' },
  'snapshot-count': { type: 'string' },
  slow: { type: 'boolean', default: false },
  page: { type: 'string', default: 'http://localhost:5173/' },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** Times in ms: etcd's own settings with a typical network, and settings slow enough to watch each message. */
const USUAL = {
  timing: { heartbeatInterval: 100, electionTimeout: 1000 },
  latency: [12, 18],
} as const;
const SLOW = {
  timing: { heartbeatInterval: 1000, electionTimeout: 5000 },
  latency: [240, 360],
} as const;

/** `raftarium etcd`: starts real members of etcd on this machine, and prints the link to watch them. */
export async function runEtcdCommand(args: readonly string[]): Promise<number> {
  const { values } = parsing(() => parseArgs({ args: [...args], options }));
  if (values.help) {
    print(words.help);
    return 0;
  }
  const nodes =
    values.nodes === undefined ? null : readNumber('--nodes', values.nodes, 1, MOST_SERVERS);
  const count = values['snapshot-count'];
  const snapshotCount = count === undefined ? null : readNumber('--snapshot-count', count, 1, 1e9);
  const page = readPage(values.page);
  const program = await findEtcd(values.etcd ?? null);
  const place = await prepare(values.data ?? null, nodes);
  const speed = values.slow ? SLOW : USUAL;
  const settings = { program, place, snapshotCount, origins: [page.origin], say: print };
  const cluster = await EtcdCluster.start({ ...settings, ...speed });
  const link = `${page.href}#attach=${cluster.origins.join()}`;
  const clients = cluster.members.filter((one) => one.isRunning).map(({ client }) => client);
  print(words.runs(program.version, clients.length, link, clients.join()));

  const end = async () => {
    await cluster.end();
    place.leave();
    process.exit();
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => void end());
  return 0;
}
