import { startHttpNode } from '../http/start-node.js';
import { parseNodeArgs } from '../http/cli-options.js';
import { LISTENING_IPC_MESSAGE } from '../http/local-cluster.js';
import { printLine } from '../terminal/terminal-output.js';
import { httpNodeTexts } from '../http/user-facing-texts.js';

/** `raftarium node`: starts one process. */
export async function runNodeCommand(args: readonly string[]): Promise<number> {
  const options = await parseNodeArgs(args);
  if (options === null) {
    printLine(httpNodeTexts.nodeHelp);
    return 0;
  }
  const { urls, storageNotice, stop } = await startHttpNode(options, (code) => process.exit(code));
  // 'disconnect' means that the parent process is gone.
  for (const signal of ['SIGINT', 'SIGTERM', 'disconnect'] as const) process.on(signal, stop);
  if (process.send) process.send(LISTENING_IPC_MESSAGE);
  else {
    const { id, peers } = options.settings;
    printLine(`${httpNodeTexts.listening(id, urls, [...peers.keys()])}\n${storageNotice}`);
  }
  return 0;
}
