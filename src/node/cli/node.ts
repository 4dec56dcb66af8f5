import { startNode } from '../http/listening.js';
import { readNodeOptions } from '../http/options.js';
import { LISTENING } from '../http/cluster.js';
import { print } from '../http/printing.js';
import { words } from '../http/words.js';

/** `raftarium node`: starts one process. */
export async function runNodeCommand(args: readonly string[]): Promise<number> {
  const options = await readNodeOptions(args);
  if (options === null) {
    print(words.nodeHelp);
    return 0;
  }
  const { urls, stop } = await startNode(options, (code) => process.exit(code));
  // 'disconnect' means that the parent process is gone.
  for (const signal of ['SIGINT', 'SIGTERM', 'disconnect'] as const) process.on(signal, stop);
  if (process.send) process.send(LISTENING);
  else print(words.listens(options.settings.id, urls, [...options.settings.peers.keys()]));
  return 0;
}
