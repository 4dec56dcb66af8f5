import { setTimeout as delay } from 'node:timers/promises';
import { LocalCluster, findFreeEndpoints, pollUntil } from '../http/local-cluster.js';
import { parseCommandLine, parseTimingFlags, TIMING_FLAGS } from '../http/cli-options.js';
import type { NodeStateResponse } from '../http/state-response.js';
import { printLine } from '../terminal/terminal-output.js';
import { httpNodeTexts } from '../http/user-facing-texts.js';

const options = {
  ...TIMING_FLAGS,
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** How long a leader must last to count as stable. This is more than ten heartbeats. */
const STABLE_LEADER_MS = 1500;

/**
 * `raftarium demo`: three processes elect a leader, replicate, lose the leader and get it back. Each step is
 * checked.
 */
export async function runDemoCommand(args: readonly string[], cliFile: string): Promise<number> {
  const { values } = parseCommandLine({ args: [...args], options });
  if (values.help) {
    printLine(httpNodeTexts.demo.help);
    return 0;
  }
  parseTimingFlags(values);
  const { heartbeat, election } = values;
  const nodeArgs = ['--heartbeat', heartbeat, '--election', election];
  const cluster = new LocalCluster(cliFile, await findFreeEndpoints(3), nodeArgs);
  try {
    await cluster.startAll();
    await runDemoSteps(cluster);
  } finally {
    await cluster.stopAll();
  }
  return 0;
}

async function runDemoSteps(cluster: LocalCluster): Promise<void> {
  const { demo } = httpNodeTexts;
  printLine(demo.started(cluster.endpoints));
  const { leader, followers } = await waitForStableLeader(cluster);
  printLine(demo.elected(leader.id, leader.currentTerm));

  const [follower] = followers as [NodeStateResponse];
  const first = await sendCommand(cluster, follower, 'SET x = 5');
  await waitUntilApplied(cluster, 3, first);
  printLine(demo.replicated(first, follower.id));

  await cluster.stopNode(leader.id, 'SIGKILL');
  const { leader: newLeader } = await cluster.waitForLeader();
  printLine(demo.survived(leader.id, newLeader.id, newLeader.currentTerm));
  const second = await sendCommand(cluster, newLeader, 'SET y = 7');
  await waitUntilApplied(cluster, 2, second);
  printLine(demo.replicatedAfterCrash(second));

  await cluster.startNode(leader.id);
  await waitUntilApplied(cluster, 3, second);
  printLine(demo.caughtUp(leader.id));
}

function waitForStableLeader(cluster: LocalCluster) {
  return pollUntil(httpNodeTexts.demo.stableLeader, async () => {
    const before = await cluster.waitForLeader();
    await delay(STABLE_LEADER_MS);
    const after = await cluster.waitForLeader();
    return before.leader.currentTerm === after.leader.currentTerm ? after : null;
  });
}

interface CommittedEntry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

/** Sends a client's request, and repeats it while there is no leader. */
function sendCommand(
  cluster: LocalCluster,
  { id }: NodeStateResponse,
  command: string,
): Promise<CommittedEntry> {
  return pollUntil(httpNodeTexts.demo.replyTo(command), async () => {
    const body = JSON.stringify({ command });
    const response = await fetch(`${cluster.urlOf(id)}/request`, { method: 'POST', body });
    const { index, term } = (await response.json()) as CommittedEntry;
    return response.status === 200 ? { index, term, command } : null;
  });
}

/** Waits until exactly `nodes` nodes have applied the entry. */
function waitUntilApplied(
  cluster: LocalCluster,
  nodes: number,
  { index, term, command }: CommittedEntry,
) {
  return pollUntil(httpNodeTexts.demo.commandApplied(command), async () => {
    const states = await cluster.fetchStates();
    // If a new leader has no entry from its own term, send it a command. It cannot commit the older entry otherwise
    // (§5.4.2).
    const idleLeader = states.find(
      ({ role, commitIndex, log, currentTerm }) =>
        role === 'leader' && commitIndex < index && log.at(-1)?.term !== currentTerm,
    );
    if (idleLeader) await sendCommand(cluster, idleLeader, 'GET x');
    const holders = states.filter(({ log, lastApplied }) => {
      const entry = log[index - 1];
      return entry?.term === term && entry.command === command && lastApplied >= index;
    });
    return holders.length === nodes ? true : null;
  });
}
