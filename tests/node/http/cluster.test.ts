import { setTimeout as delay } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { MAX_ENTRIES } from '../../../src/core/raft/progress.js';
import { until, type Cluster } from '../../../src/node/http/cluster.js';
import type { State } from '../../../src/node/http/state.js';
import { clientOf, PATIENT, startCluster } from '../../support/real-processes.js';

/** Runs a test with three separate processes. */
async function withCluster(test: (cluster: Cluster) => Promise<void>): Promise<void> {
  const cluster = await startCluster(3, [...PATIENT, '--allow-faults']);
  try {
    await test(cluster);
  } finally {
    await cluster.endAll();
  }
}

const post = (cluster: Cluster, id: string, path: string, body: unknown = {}) =>
  clientOf(cluster.urlOf(id)).post(path, body);

/** Repeats a command until it succeeds. Only for commands that may run twice. */
function request(
  cluster: Cluster,
  id: string,
  command: string,
): Promise<{ readonly index: number; readonly term: number }> {
  return until(`the answer to ${command}`, async () => {
    const { status, body } = await post(cluster, id, '/request', { command });
    return status === 200 ? (body as { index: number; term: number }) : null;
  });
}

/** Waits until all running nodes have applied the same log up to an index, and returns it. */
function applied(cluster: Cluster, index: number, nodes = 3): Promise<State['log']> {
  return until(`index ${index} on ${nodes} nodes`, async () => {
    const states = await cluster.states();
    const logs = states.map(({ log, lastApplied }) => JSON.stringify(log.slice(0, lastApplied)));
    const isDone =
      states.length === nodes &&
      states.every(({ lastApplied }) => lastApplied >= index) &&
      new Set(logs).size === 1;
    return isDone ? (states[0] as State).log : null;
  });
}

describe.concurrent('three processes', () => {
  it('elect one leader that the others follow (§5.2)', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await until('all three to settle', async () => {
        const settled = await cluster.settled();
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
      const { leader, followers } = await cluster.settled();
      const atLeader = await request(cluster, leader.id, 'set x 5');
      const atFollower = await request(cluster, (followers[0] as State).id, 'GET x');
      expect(atLeader).toMatchObject({ result: '5' });
      expect(atFollower).toMatchObject({ result: '5' });
      expect(atFollower.index).toBeGreaterThan(atLeader.index);
      const log = await applied(cluster, atFollower.index);
      expect(log[atLeader.index - 1]).toEqual({ term: atLeader.term, command: 'SET x = 5' });
      const machines = await until('the states of all three', async () => {
        const states = await cluster.states();
        return states.length === 3 ? states.map(({ machine }) => machine) : null;
      });
      expect(machines).toEqual([{ x: '5' }, { x: '5' }, { x: '5' }]);
    }));

  it('elect a new leader after kill -9, and catch the old one up when it restarts', () =>
    withCluster(async (cluster) => {
      const { leader } = await cluster.settled();
      await request(cluster, leader.id, 'SET x = 1');
      await applied(cluster, 1);
      await cluster.end(leader.id, 'SIGKILL');
      const { leader: next } = await cluster.settled();
      expect(next.currentTerm).toBeGreaterThan(leader.currentTerm);
      const { index } = await request(cluster, next.id, 'SET y = 1');
      expect(await applied(cluster, index, 2)).toMatchObject([
        { command: 'SET x = 1' },
        { command: 'SET y = 1' },
      ]);
      await cluster.start(leader.id);
      expect(await applied(cluster, index)).toHaveLength(index);
    }));

  it('replicate a long log in full when a follower restarts with an empty one', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await cluster.settled();
      const commands = Array.from({ length: 2 * MAX_ENTRIES + 50 }, (_, i) => `SET x = ${i}`);
      await Promise.all(commands.map((command) => request(cluster, leader.id, command)));
      const log = await applied(cluster, commands.length);
      const { id } = followers[0] as State;
      await cluster.end(id, 'SIGKILL');
      await cluster.start(id);
      expect(await applied(cluster, log.length)).toEqual(log);
    }));

  it('overwrite a partitioned leader’s uncommitted entry when it rejoins (§5.3)', () =>
    withCluster(async (cluster) => {
      const { leader } = await cluster.settled();
      expect(await post(cluster, leader.id, '/fault/cut')).toMatchObject({ status: 200 });
      const lost = post(cluster, leader.id, '/request', { command: 'SET x = lost' });
      const others = cluster.places.filter(({ id }) => id !== leader.id);
      const next = await until('another leader', async () => {
        const states = await cluster.states();
        return states.find(({ id, role }) => id !== leader.id && role === 'leader') ?? null;
      });
      const { index } = await request(cluster, next.id, 'SET x = kept');
      expect(await clientOf(cluster.urlOf(leader.id)).state()).toMatchObject({
        role: 'leader',
        currentTerm: leader.currentTerm,
        cut: others.map(({ id }) => id),
        log: [{ command: 'SET x = lost' }],
        commitIndex: 0,
      });

      await post(cluster, leader.id, '/fault/heal');
      const log = await applied(cluster, index);
      expect(log.map(({ command }) => command)).not.toContain('SET x = lost');
      const { status, body } = await lost;
      expect(status).toBe(503);
      expect(['overwritten', 'timed-out']).toContain((body as { error: string }).error);
    }));

  it('keep committing after an RPC with the highest accepted term', () =>
    withCluster(async (cluster) => {
      const { leader, followers } = await cluster.settled();
      const { id } = followers[0] as State;
      const named = Date.now();
      const ask = (term: number) =>
        post(cluster, id, '/request_vote', {
          term,
          candidateId: leader.id,
          lastLogIndex: 0,
          lastLogTerm: 0,
        });
      expect(await ask(2 * named)).toMatchObject({ status: 400 });
      expect(await ask(named)).toMatchObject({ body: { term: named, voteGranted: true } });
      const { index, term } = await request(cluster, id, 'SET x = 1');
      expect(term).toBeGreaterThan(named);
      await applied(cluster, index);
    }));

  it('replace a paused leader, and catch it up when it resumes', () =>
    withCluster(async (cluster) => {
      const { leader } = await cluster.settled();
      await post(cluster, leader.id, '/fault/pause');
      const next = await until('another leader', async () => {
        const states = await cluster.states();
        return states.find(({ id, role }) => id !== leader.id && role === 'leader') ?? null;
      });
      const { index } = await request(cluster, next.id, 'SET x = 1');
      expect(await clientOf(cluster.urlOf(leader.id)).state()).toMatchObject({
        paused: true,
        lastApplied: 0,
      });
      await post(cluster, leader.id, '/fault/resume');
      await applied(cluster, index);
    }));
});

describe.concurrent('200 requests from 8 concurrent clients, with the leader killed midway', () => {
  const CLIENTS = 8;
  const EACH = 25;

  interface Acknowledged {
    readonly command: string;
    readonly index: number;
    readonly term: number;
  }

  it('are stored on all nodes at the index and term that were acknowledged', () =>
    withCluster(async (cluster) => {
      const { leader } = await cluster.settled();
      const acknowledged: Acknowledged[] = [];
      let killed: Promise<void> | null = null;

      /** A command with an unknown result is not repeated; another one follows. */
      const client = async (number: number) => {
        for (let sent = 0, done = 0; done < EACH; sent++) {
          const { id } = cluster.places[(number + sent) % 3] as { id: string };
          const command = `SET c${number} = ${sent}`;
          // oxlint-disable no-await-in-loop
          const said = await post(cluster, id, '/request', { command }).catch(() => null);
          if (said?.status !== 200) await delay(20);
          // oxlint-enable no-await-in-loop
          if (said?.status !== 200) continue;
          acknowledged.push({ command, ...(said.body as { index: number; term: number }) });
          done++;
          if (acknowledged.length === 80) killed = cluster.end(leader.id, 'SIGKILL');
        }
      };
      await Promise.all(Array.from({ length: CLIENTS }, (_, number) => client(number)));
      await (killed as Promise<void> | null);
      expect(acknowledged).toHaveLength(CLIENTS * EACH);
      expect(new Set(acknowledged.map(({ term }) => term)).size).toBeGreaterThan(1);

      const last = Math.max(...acknowledged.map(({ index }) => index));
      await applied(cluster, last, 2);
      await cluster.start(leader.id);
      const log = await applied(cluster, last);
      for (const { command, index, term } of acknowledged) {
        expect(log[index - 1]).toEqual({ term, command });
      }
    }));
});
