import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Cluster, freePlaces, until } from '../http/cluster.js';
import { parsing, readTiming, timingOptions } from '../http/options.js';
import type { State } from '../http/state.js';
import { print } from '../http/printing.js';
import { words } from '../http/words.js';

const options = {
  ...timingOptions,
  help: { type: 'boolean', short: 'h', default: false },
} as const;

/** More than ten heartbeats. */
const STABLE = 1500;

/**
 * `raftarium demo`: three processes elect a leader, replicate, lose the leader and get it back. Each step is
 * checked.
 */
export async function runDemoCommand(args: readonly string[], cliFile: string): Promise<number> {
  const { values } = parsing(() => parseArgs({ args: [...args], options }));
  if (values.help) {
    print(words.demo.help);
    return 0;
  }
  readTiming(values);
  const { heartbeat, election } = values;
  const nodeOptions = ['--heartbeat', heartbeat, '--election', election];
  const cluster = new Cluster(cliFile, await freePlaces(3), nodeOptions);
  try {
    await cluster.startAll();
    await play(cluster);
  } finally {
    await cluster.endAll();
  }
  return 0;
}

async function play(cluster: Cluster): Promise<void> {
  const { demo } = words;
  print(demo.started(cluster.places));
  const { leader, followers } = await stableLeader(cluster);
  print(demo.elected(leader.id, leader.currentTerm));

  const [follower] = followers;
  const first = await request(cluster, follower as State, 'SET x = 5');
  await haveApplied(cluster, 3, first);
  print(demo.replicated(first, (follower as State).id));

  await cluster.end(leader.id, 'SIGKILL');
  const { leader: next } = await cluster.settled();
  print(demo.survived(leader.id, next.id, next.currentTerm));
  const second = await request(cluster, next, 'SET y = 7');
  await haveApplied(cluster, 2, second);
  print(demo.wentOn(second));

  await cluster.start(leader.id);
  await haveApplied(cluster, 3, second);
  print(demo.caughtUp(leader.id));
}

function stableLeader(cluster: Cluster) {
  return until(words.demo.stableLeader, async () => {
    const before = await cluster.settled();
    await delay(STABLE);
    const after = await cluster.settled();
    return before.leader.currentTerm === after.leader.currentTerm ? after : null;
  });
}

interface Entry {
  readonly index: number;
  readonly term: number;
  readonly command: string;
}

/** Sends a client's request, and repeats it while there is no leader. */
function request(cluster: Cluster, { id }: State, command: string): Promise<Entry> {
  return until(words.demo.answerTo(command), async () => {
    const body = JSON.stringify({ command });
    const answer = await fetch(`${cluster.urlOf(id)}/request`, { method: 'POST', body });
    const { index, term } = (await answer.json()) as Entry;
    return answer.status === 200 ? { index, term, command } : null;
  });
}

/** Waits until exactly `nodes` nodes have applied the entry. */
function haveApplied(cluster: Cluster, nodes: number, { index, term, command }: Entry) {
  return until(words.demo.onAll(command), async () => {
    const states = await cluster.states();
    const holders = states.filter(({ log, lastApplied }) => {
      const entry = log[index - 1];
      return entry?.term === term && entry.command === command && lastApplied >= index;
    });
    return holders.length === nodes ? true : null;
  });
}
