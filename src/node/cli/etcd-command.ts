import { parseCommandLine, parseIntegerFlag, parsePageUrlFlag } from '../http/cli-options.js';
import { printLine } from '../terminal/terminal-output.js';
import { EtcdCluster, MAX_ETCD_SERVERS } from '../etcd/cluster.js';
import { prepareEtcdDataFolder } from '../etcd/data-folder.js';
import { findEtcd } from '../etcd/find-etcd.js';
import { etcdCliTexts } from '../etcd/cli-texts.js';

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
const DEFAULT_SPEED = {
  timing: { heartbeatInterval: 100, electionTimeout: 1000 },
  latency: [12, 18],
} as const;
const SLOW_SPEED = {
  timing: { heartbeatInterval: 1000, electionTimeout: 5000 },
  latency: [240, 360],
} as const;

/** `raftarium etcd`: starts real members of etcd on this machine, and prints the link to watch them. */
export async function runEtcdCommand(args: readonly string[]): Promise<number> {
  const { values } = parseCommandLine({ args: [...args], options });
  if (values.help) {
    printLine(etcdCliTexts.help);
    return 0;
  }
  const nodes =
    values.nodes === undefined
      ? null
      : parseIntegerFlag('--nodes', values.nodes, 1, MAX_ETCD_SERVERS);
  const count = values['snapshot-count'];
  const snapshotCount =
    count === undefined ? null : parseIntegerFlag('--snapshot-count', count, 1, 1e9);
  const page = parsePageUrlFlag(values.page);
  const program = await findEtcd(values.etcd ?? null);
  const dataFolder = await prepareEtcdDataFolder(values.data ?? null, nodes);
  const speed = values.slow ? SLOW_SPEED : DEFAULT_SPEED;
  const settings = { program, dataFolder, snapshotCount, origins: [page.origin], print: printLine };
  const cluster = await EtcdCluster.start({ ...settings, ...speed });
  const link = `${page.href}#attach=${cluster.origins.join()}`;
  const clientUrls = cluster.members
    .filter((member) => member.isRunning)
    .map(({ client }) => client);
  printLine(etcdCliTexts.running(program.version, clientUrls.length, link, clientUrls.join()));

  const shutDown = async () => {
    await cluster.end();
    dataFolder.cleanUp();
    process.exit();
  };
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => void shutDown());
  return 0;
}
