import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { MAX_ENTRIES_PER_REQUEST } from '../../../src/core/raft/send-entries.js';
import { pollUntil, type LocalCluster } from '../../../src/node/http/local-cluster.js';
import type { NodeStateResponse } from '../../../src/node/http/state-response.js';
import {
  createNodeClient,
  SLOW_ELECTION_ARGS,
  startCluster,
} from '../../support/real-processes.js';

/** Runs a test with three separate processes. */
async function withCluster(test: (cluster: LocalCluster) => Promise<void>): Promise<void> {
  const cluster = await startCluster(3, [...SLOW_ELECTION_ARGS, '--allow-faults']);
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

/** Cuts off or pauses the leader, and returns its state. Tries again if it was deposed just before. */
function isolateLeader(cluster: LocalCluster, fault: 'cut' | 'pause'): Promise<NodeStateResponse> {
  return pollUntil(`a leader to ${fault}`, async () => {
    const { id } = (await cluster.waitForLeader()).leader;
    expect(await post(cluster, id, `/fault/${fault}`)).toMatchObject({ status: 200 });
    const state = await createNodeClient(cluster.urlOf(id)).state();
    if (state.role === 'leader') return state;
    await post(cluster, id, fault === 'cut' ? '/fault/heal' : '/fault/resume');
    return null;
  });
}

const waitForLeaderAfter = (cluster: LocalCluster, term: number) =>
  pollUntil(`the leader of a term after ${term}`, async () => {
    const states = await cluster.fetchStates();
    return states.find(({ role, currentTerm }) => role === 'leader' && currentTerm > term) ?? null;
  });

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

  it('elect a new leader after kill -9, and catch the old one up when it restarts', () =>
    withCluster(async (cluster) => {
      const { leader } = await cluster.waitForLeader();
      const first = await sendUntilCommitted(cluster, leader.id, 'SET x = 1');
      await waitUntilApplied(cluster, first.index);
      await cluster.stopNode(leader.id, 'SIGKILL');
      const { leader: next } = await cluster.waitForLeader();
      expect(next.currentTerm).toBeGreaterThan(leader.currentTerm);
      const { index } = await sendUntilCommitted(cluster, next.id, 'SET y = 1');
      const log = await waitUntilApplied(cluster, index, 2);
      expect([log[first.index - 1], log[index - 1]]).toMatchObject([
        { command: 'SET x = 1' },
        { command: 'SET y = 1' },
      ]);
      await cluster.startNode(leader.id);
      expect(await waitUntilApplied(cluster, index)).toEqual(log);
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

  it('overwrite a partitioned leader’s uncommitted entry when it rejoins (§5.3)', () =>
    withCluster(async (cluster) => {
      const leader = await isolateLeader(cluster, 'cut');
      const lost = post(cluster, leader.id, '/request', { command: 'SET x = lost' });
      const others = cluster.endpoints.filter(({ id }) => id !== leader.id);
      const next = await waitForLeaderAfter(cluster, leader.currentTerm);
      const { index } = await sendUntilCommitted(cluster, next.id, 'SET x = kept');
      const cutOff = createNodeClient(cluster.urlOf(leader.id));
      await pollUntil('the entry', async () => (await cutOff.state()).lastLogIndex > 0 || null);
      expect(await cutOff.state()).toMatchObject({
        role: 'leader',
        currentTerm: leader.currentTerm,
        cut: others.map(({ id }) => id),
        log: [{ command: 'SET x = lost' }],
        commitIndex: 0,
      });

      await post(cluster, leader.id, '/fault/heal');
      const log = await waitUntilApplied(cluster, index);
      expect(log.map(({ command }) => command)).not.toContain('SET x = lost');
      const { status, body } = await lost;
      expect(status).toBe(503);
      expect(['overwritten', 'timed-out']).toContain((body as { error: string }).error);
    }));

  it('keep committing after an RPC with the highest accepted term', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await cluster.waitForLeader();
      const { id } = followers[0] as NodeStateResponse;
      const maxTerm = Date.now();
      const requestVote = (term: number) =>
        post(cluster, id, '/request_vote', {
          term,
          candidateId: leader.id,
          lastLogIndex: 0,
          lastLogTerm: 0,
        });
      expect(await requestVote(2 * maxTerm)).toMatchObject({ status: 400 });
      expect(await requestVote(maxTerm)).toMatchObject({
        body: { term: maxTerm, voteGranted: true },
      });
      const { index, term } = await sendUntilCommitted(cluster, id, 'SET x = 1');
      expect(term).toBeGreaterThan(maxTerm);
      await waitUntilApplied(cluster, index);
    }));

  it('replace a paused leader, and catch it up when it resumes', () =>
    withCluster(async (cluster) => {
      const leader = await isolateLeader(cluster, 'pause');
      const next = await waitForLeaderAfter(cluster, leader.currentTerm);
      const { index } = await sendUntilCommitted(cluster, next.id, 'SET x = 1');
      expect(await createNodeClient(cluster.urlOf(leader.id)).state()).toMatchObject({
        paused: true,
        lastApplied: 0,
      });
      await post(cluster, leader.id, '/fault/resume');
      await waitUntilApplied(cluster, index);
    }));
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
