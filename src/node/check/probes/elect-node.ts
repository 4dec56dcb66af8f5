import { HttpNode, type HttpNodeContext } from '../http-node.js';
import type { NodeProcess } from '../node-process.js';
import type { AppendCall } from '../node-under-test.js';
import { ELECTION_WAIT_MS } from './vote-probes.js';

/** The time limit in ms for a candidate to act on its votes, and for a leader to send a request. */
const WAIT_FOR_LEADER = 3000;

interface ElectedNode {
  submit(command: string): void;
  /** Resolves with false if the leader's requests do not make `isDone` true in time. */
  waitUntil(isDone: () => boolean): Promise<boolean>;
}

export const acknowledge = (call: AppendCall): void =>
  void call.reply({ term: call.request.term, success: true });

/** Grants the node every vote. Resolves after its first AppendEntries, or with null if it sends none. */
export async function electNode(
  process: NodeProcess,
  context: HttpNodeContext,
  onAppend: (call: AppendCall) => void,
): Promise<ElectedNode | null> {
  const paths = new Set<string>();
  const node = new HttpNode(process, context, (call) => {
    paths.add(call.path);
    if (call.path === '/append_entries') onAppend(call);
    else call.reply({ term: call.request.term, voteGranted: true });
  });
  const waitUntil = async (isDone: () => boolean, ms = WAIT_FOR_LEADER) => {
    const until = node.now() + ms;
    while (!isDone() && node.now() < until) await node.waitForCall(until - node.now());
    return isDone();
  };
  const leads =
    (await waitUntil(() => paths.size > 0, ELECTION_WAIT_MS)) &&
    (await waitUntil(() => paths.has('/append_entries')));
  return leads ? { submit: (command) => node.submit(command), waitUntil } : null;
}
