import { describe, expect, it } from 'vitest';
import { NodeDriver } from '../../../src/node/http/node-driver.js';
import { withNode, type NodeClient } from '../../support/real-processes.js';

const FAULTS = ['--allow-faults'] as const;

const voteRequest = (candidateId: string, term: number) => ({
  term,
  candidateId,
  lastLogIndex: 0,
  lastLogTerm: 0,
});

/** Returns S1's reply, or 'nothing' after a timeout. */
async function requestVote(node: NodeClient, candidate: string, term: number, timeoutMs = 500) {
  const body = JSON.stringify(voteRequest(candidate, term));
  const signal = AbortSignal.timeout(timeoutMs);
  try {
    return (await node.call('/request_vote', { method: 'POST', body, signal })).body;
  } catch {
    return 'nothing';
  }
}

describe.concurrent('a peer that is cut off', () => {
  it('gets no reply until its link is healed, while other peers do', { tags: 'slow' }, async () => {
    await withNode(async (node) => {
      expect((await node.post('/fault/cut', { peer: 'S2' })).body).toEqual({
        paused: false,
        cut: ['S2'],
      });
      expect(await requestVote(node, 'S2', 1)).toBe('nothing');
      expect(await node.state()).toMatchObject({ currentTerm: 0, cut: ['S2'] });
      expect(await requestVote(node, 'S3', 2, 60_000)).toEqual({ term: 2, voteGranted: true });
      expect((await node.post('/fault/heal?peer=S2', {})).body).toEqual({
        paused: false,
        cut: [],
      });
      expect(await requestVote(node, 'S2', 3, 60_000)).toEqual({ term: 3, voteGranted: true });
    }, FAULTS);
  });

  it('must be one of the node’s peers, or the fault gets 400', async () => {
    await withNode(async (node) => {
      const error = 'peer must be one of S2, S3.';
      for (const peer of ['S1', 'S9', '']) {
        const response = await node.call(`/fault/cut?peer=${peer}`, { method: 'POST' });
        expect(response).toMatchObject({ status: 400, body: { error } });
      }
      expect(await node.state()).toMatchObject({ cut: [] });
    }, FAULTS);
  });
});

describe.concurrent('a fault whose body is not an object', () => {
  it('gets 400 instead of applying to all peers', async () => {
    await withNode(async (node) => {
      const call = (fault: string, body: string) =>
        node.call(`/fault/${fault}`, { method: 'POST', body });
      const response = await Promise.all([
        ...['[]', '[1]', 'null', '1', '"S2"'].map((body) => call('cut', body)),
        ...['heal', 'pause', 'resume', 'stop'].map((fault) => call(fault, '[]')),
      ]);
      const rejection = { status: 400, body: { error: 'The body must be an object.' } };
      expect(response).toMatchObject(response.map(() => rejection));
      expect(await node.state()).toMatchObject({ cut: [], paused: false });
    }, FAULTS);
  });
});

describe.concurrent('a paused node', () => {
  it(
    'handles no RPC until it resumes, and then replies to the waiting callers',
    { tags: 'slow' },
    async () => {
      await withNode(async (node) => {
        await node.post('/fault/pause', {});
        let hasReplied = false;
        const reply = requestVote(node, 'S2', 4, 60_000).finally(() => (hasReplied = true));
        expect(await requestVote(node, 'S3', 1)).toBe('nothing');
        expect(await node.state()).toMatchObject({ paused: true, currentTerm: 0 });
        expect(hasReplied).toBe(false);
        await node.post('/fault/resume', {});
        expect(await reply).toEqual({ term: 4, voteGranted: true });
      }, FAULTS);
    },
  );

  it('queues at most 100 RPCs and drops the rest', async () => {
    const driver = new NodeDriver(
      {
        id: 'S1',
        peers: new Map([['S2', new URL('http://127.0.0.1:1')]]),
        heartbeatInterval: 60_000,
        electionTimeout: [60_000, 60_000],
        capabilities: [],
        snapshotAfter: 0,
        joins: false,
      },
      { disk: null, warn: () => undefined, onDiskFailure: () => undefined },
    );
    driver.applyFault('pause', null);
    const calls = Array.from({ length: 130 }, (_, i) =>
      driver.handleRpc('S2', { path: '/request_vote', body: voteRequest('S2', i + 1) }, `S2-${i}`),
    );
    expect(await Promise.all(calls.slice(100))).toEqual(Array.from({ length: 30 }, () => null));
    driver.applyFault('resume', null);
    const replies = await Promise.all(calls.slice(0, 100));
    driver.stop();
    expect(replies.map((response) => response?.body)).toEqual(
      Array.from({ length: 100 }, (_, i) => ({ term: i + 1, voteGranted: true })),
    );
  });
});
