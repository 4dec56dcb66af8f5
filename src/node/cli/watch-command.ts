import { parsePageUrlFlag, parseCommandLine } from '../http/cli-options.js';
import { requireUnix } from '../processes/user-program.js';
import { UsageError } from '../terminal/usage-error.js';
import { printLine } from '../terminal/terminal-output.js';
import { watchCliTexts } from '../watch/cli-texts.js';
import { WatchedCluster } from '../watch/watched-cluster.js';
import { parseRouteOptions, ROUTE_OPTIONS } from './route-options.js';

const options = {
  ...ROUTE_OPTIONS,
  durable: { type: 'boolean', default: false },
  page: { type: 'string', default: 'http://localhost:5173/' },
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** `raftarium cluster -- COMMAND`: starts three of the user's nodes, and prints the link to watch them. */
export async function runWatchCommand(
  args: readonly string[],
  command: readonly string[],
): Promise<number> {
  const { values } = parseCommandLine({ args: [...args], options });
  if (values.help) {
    printLine(watchCliTexts.help);
    return 0;
  }
  if (!command[0]) throw new UsageError(watchCliTexts.noCommand);
  const routes = parseRouteOptions(values);
  requireUnix();
  const page = parsePageUrlFlag(values.page);
  const cluster = new WatchedCluster({
    command,
    routes,
    isDurable: values.durable,
    print: printLine,
  });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => void cluster.end().then(() => process.exit()));
  try {
    const origins = await cluster.start([page.origin]);
    printLine(watchCliTexts.running(`${page.href}#attach=${origins.join()}`));
    return 0;
  } catch (error) {
    await cluster.end();
    throw error;
  }
}
