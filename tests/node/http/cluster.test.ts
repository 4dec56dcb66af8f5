// @module-tag slow
import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { MAX_ENTRIES_PER_REQUEST } from '../../../src/core/raft/send-entries.js';
import { pollUntil, type LocalCluster } from '../../../src/node/http/local-cluster.js';
import type { NodeStateResponse } from '../../../src/node/http/state-response.js';
import {
  createNodeClient,
  electLeader,
  SLOW_ELECTION_ARGS,
  startCluster,
} from '../../support/real-processes.js';
import { InProcessCluster } from './in-process-cluster.js';

/** Runs a test with three separate processes. */
async function withCluster(test: (cluster: LocalCluster) => Promise<void>): Promise<void> {
  const cluster = await startCluster(3, SLOW_ELECTION_ARGS);
  try {
    await test(cluster);
  } finally {
    await cluster.stopAll();
  }
}

const post = (cluster: LocalCluster, id: string, path: string, body: unknown = {}) =>
  createNodeClient(cluster.urlOf(id)).post(path, body);

/** Repeats a command until it succeeds. Only for commands that may run twice. */
function sendUntilCommitted(
  cluster: LocalCluster,
  id: string,
  command: string,
): Promise<{ readonly index: number; readonly term: number }> {
  return pollUntil(`the answer to ${command}`, async () => {
    const { status, body } = await post(cluster, id, '/request', { command });
    return status === 200 ? (body as { index: number; term: number }) : null;
  });
}

/** Waits until all running nodes have applied the same log up to an index, and returns that part. */
function waitUntilApplied(
  cluster: LocalCluster,
  index: number,
  nodes = 3,
): Promise<NodeStateResponse['log']> {
  return pollUntil(`index ${index} on ${nodes} nodes`, async () => {
    const states = await cluster.fetchStates();
    // After an unplanned election, the leader commits earlier entries only with one of its own term (§5.4.2).
    const idleLeader = states.find(
      ({ role, commitIndex, log, currentTerm }) =>
        role === 'leader' && commitIndex < index && log.at(-1)?.term !== currentTerm,
    );
    if (idleLeader) await post(cluster, idleLeader.id, '/request', { command: 'GET x' });
    const logs = states.map(({ log }) => log.slice(0, index));
    const isDone =
      states.length === nodes &&
      states.every(({ lastApplied }) => lastApplied >= index) &&
      new Set(logs.map((log) => JSON.stringify(log))).size === 1;
    return isDone ? (logs[0] ?? null) : null;
  });
}

describe.concurrent('three processes', () => {
  it('elect one leader that the others follow (§5.2)', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await pollUntil('all three to settle', async () => {
        const settled = await cluster.waitForLeader();
        return settled.followers.length === 2 ? settled : null;
      });
      expect(followers.map(({ role }) => role)).toEqual(['follower', 'follower']);
      expect(leader).toMatchObject({ votedFor: leader.id, electionDeadline: null });
      expect(Object.keys(leader.nextIndex ?? {})).toHaveLength(2);
      expect(leader.heartbeatDeadline).toBeLessThanOrEqual(100);
      for (const { nextIndex, heartbeatDeadline, electionDeadline } of followers) {
        expect([nextIndex, heartbeatDeadline]).toEqual([undefined, null]);
        expect(electionDeadline).toBeLessThanOrEqual(3000);
      }
    }));

  it('apply a command that is sent to the leader or to a follower (§5.3, §8)', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await cluster.waitForLeader();
      const atLeader = await sendUntilCommitted(cluster, leader.id, 'set x 5');
      const atFollower = await sendUntilCommitted(
        cluster,
        (followers[0] as NodeStateResponse).id,
        'GET x',
      );
      expect(atLeader).toMatchObject({ result: '5' });
      expect(atFollower).toMatchObject({ result: '5' });
      expect(atFollower.index).toBeGreaterThan(atLeader.index);
      const log = await waitUntilApplied(cluster, atFollower.index);
      expect(log[atLeader.index - 1]).toEqual({ term: atLeader.term, command: 'SET x = 5' });
      const machines = await pollUntil('the states of all three', async () => {
        const states = await cluster.fetchStates();
        return states.length === 3 ? states.map(({ machine }) => machine) : null;
      });
      expect(machines).toEqual([{ x: '5' }, { x: '5' }, { x: '5' }]);
    }));

  it('replicate a long log in full when a follower restarts with an empty one', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await cluster.waitForLeader();
      const commands = Array.from(
        { length: 2 * MAX_ENTRIES_PER_REQUEST + 50 },
        (_, i) => `SET x = ${i}`,
      );
      const replies = await Promise.all(
        commands.map((command) => sendUntilCommitted(cluster, leader.id, command)),
      );
      const log = await waitUntilApplied(cluster, Math.max(...replies.map(({ index }) => index)));
      const { id } = followers[0] as NodeStateResponse;
      await cluster.stopNode(id, 'SIGKILL');
      await cluster.startNode(id);
      expect(await waitUntilApplied(cluster, log.length)).toEqual(log);
    }));
});

const waitForValue = (nodes: InProcessCluster, x: string) =>
  Promise.all(
    nodes.endpoints.map(({ id }) => nodes.waitForState(id, ({ machine }) => machine['x'] === x)),
  );

describe('three nodes', () => {
  it('overwrite a partitioned leader’s uncommitted entry when it rejoins (§5.3)', async () => {
    const nodes = await InProcessCluster.startWithLeader('');
    await nodes.client('S1').post('/fault/cut', {});
    const lost = nodes.client('S1').post('/request', { command: 'SET x = lost' });
    await electLeader(nodes.client('S2'));
    await nodes.sendCommand('S2', 'SET x = kept');
    expect(await nodes.waitForState('S1', ({ lastLogIndex }) => lastLogIndex > 0)).toMatchObject({
      role: 'leader',
      currentTerm: 1,
      cut: ['S2', 'S3'],
      log: [{ command: 'SET x = lost' }],
      commitIndex: 0,
    });
    await nodes.client('S1').post('/fault/heal', {});
    // S2's calls across the cut never time out here, so another leader must reach S1.
    await electLeader(nodes.client('S3'));
    await nodes.sendCommand('S3', 'GET x');
    const [{ log } = { log: [] }] = await waitForValue(nodes, 'kept');
    expect(log.map(({ command }) => command)).not.toContain('SET x = lost');
    expect(await lost).toMatchObject({ status: 503, body: { error: 'overwritten' } });
  });

  it('keep committing after an RPC with the highest accepted term', async () => {
    const nodes = await InProcessCluster.startWithLeader('');
    const maxTerm = Date.now();
    const requestVote = (term: number) =>
      nodes
        .client('S2')
        .post('/request_vote', { term, candidateId: 'S1', lastLogIndex: 0, lastLogTerm: 0 });
    expect(await requestVote(2 * maxTerm)).toMatchObject({ status: 400 });
    expect(await requestVote(maxTerm)).toMatchObject({
      body: { term: maxTerm, voteGranted: true },
    });
    await electLeader(nodes.client('S2'));
    expect(await nodes.sendCommand('S2', 'SET x = 1')).toMatchObject({ term: maxTerm + 1 });
    await waitForValue(nodes, '1');
  });

  it('replace a paused leader, and catch it up when it resumes', async () => {
    const nodes = await InProcessCluster.startWithLeader('');
    await nodes.client('S1').post('/fault/pause', {});
    await electLeader(nodes.client('S2'));
    await nodes.sendCommand('S2', 'SET x = 1');
    expect(await nodes.client('S1').state()).toMatchObject({ paused: true, lastApplied: 0 });
    await nodes.client('S1').post('/fault/resume', {});
    await waitForValue(nodes, '1');
  });
});

describe.concurrent('200 requests from 8 concurrent clients, with the leader killed midway', () => {
  const CLIENTS = 8;
  const REQUESTS_PER_CLIENT = 25;

  interface Acknowledged {
    readonly command: string;
    readonly index: number;
    readonly term: number;
  }

  it('are stored on all nodes at the index and term that were acknowledged', () =>
    withCluster(async (cluster) => {
      const acknowledged: Acknowledged[] = [];
      const killed = pollUntil('80 replies', async () => {
        if (acknowledged.length < 80) return null;
        const { leader } = await cluster.waitForLeader();
        await cluster.stopNode(leader.id, 'SIGKILL');
        return leader.id;
      });

      /** A command with an unknown result is not repeated; another one follows. */
      const client = async (number: number) => {
        for (let sent = 0, done = 0; done < REQUESTS_PER_CLIENT; sent++) {
          const { id } = cluster.endpoints[(number + sent) % 3] as { id: string };
          const command = `SET c${number} = ${sent}`;
          if (done === REQUESTS_PER_CLIENT - 1) await killed;
          const response = await post(cluster, id, '/request', { command }).catch(() => null);
          if (response?.status !== 200) await delay(20);
          if (response?.status !== 200) continue;
          acknowledged.push({ command, ...(response.body as { index: number; term: number }) });
          done++;
        }
      };
      await Promise.all(Array.from({ length: CLIENTS }, (_, number) => client(number)));
      expect(acknowledged).toHaveLength(CLIENTS * REQUESTS_PER_CLIENT);
      expect(new Set(acknowledged.map(({ term }) => term)).size).toBeGreaterThan(1);

      const last = Math.max(...acknowledged.map(({ index }) => index));
      await waitUntilApplied(cluster, last, 2);
      await cluster.startNode(await killed);
      const log = await waitUntilApplied(cluster, last);
      for (const { command, index, term } of acknowledged) {
        expect(log[index - 1]).toEqual({ term, command });
      }
    }));
});
