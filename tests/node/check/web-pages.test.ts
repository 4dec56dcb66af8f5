import { spawn } from 'node:child_process';
import { expect, it, onTestFinished, vi } from 'vitest';
import { PeerListeners, type PeerRequest } from '../../../src/node/check/peer-listeners.js';
import { findFreeEndpoints } from '../../../src/node/http/local-cluster.js';
import { createTempFolder } from '../http/in-process-cluster.js';

const VOTE = JSON.stringify({ term: 9000, candidateId: 1, lastLogIndex: 0, lastLogTerm: 0 });

const freeAddress = async () => new URL((await findFreeEndpoints(1))[0]!.url).host;

const askForVote = (address: string, headers = {}) =>
  fetch(`http://${address}/request_vote`, { method: 'POST', body: VOTE, headers });

it('The checker takes no request from a web page for one of the tested node', async () => {
  const address = await freeAddress();
  const onRequest = vi.fn<(request: PeerRequest) => void>(({ response }) => void response.end());
  const listeners = new PeerListeners([address], onRequest);
  onTestFinished(() => listeners.close());
  await listeners.opened;
  expect((await askForVote(address, { origin: 'https://site.example' })).status).toBe(403);
  expect((await askForVote(address)).status).toBe(200);
  expect(onRequest.mock.calls).toMatchObject([[{ peer: 1, text: VOTE }]]);
});

it('The example server refuses web pages', { tags: 'slow' }, async () => {
  const address = await freeAddress();
  const place = {
    RAFT_ID: '0',
    RAFT_LISTEN: address,
    RAFT_PEERS: '',
    RAFT_DATA: createTempFolder(),
  };
  const server = spawn(process.execPath, ['examples/node.mjs'], { env: place });
  onTestFinished(() => void server.kill());
  const fromPage = () => askForVote(address, { origin: 'https://site.example' });
  expect((await vi.waitFor(fromPage, { timeout: 20_000 })).status).toBe(403);
  expect(await (await askForVote(address)).json()).toEqual({ term: 9000, voteGranted: true });
});
