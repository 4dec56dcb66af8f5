import { request } from 'node:http';
import { beforeEach, describe, expect, it } from 'vitest';
import type { NodeEndpoint } from '../../../src/node/http/local-cluster.js';
import type { NodeStateResponse } from '../../../src/node/http/state-response.js';
import { startNode, withNode, type NodeClient } from '../../support/real-processes.js';
import { httpNodeTexts } from '../../../src/node/http/user-facing-texts.js';

let node: NodeClient;
let endpoints: readonly NodeEndpoint[];

// A node for all tests would reach its election timeout on a slow machine.
beforeEach(async () => {
  const started = await startNode(['--cors', 'http://page.test']);
  ({ node, endpoints } = started);
  return started.stop;
});

/** The part of a state that only a step can change. */
async function fetchStableState(client: NodeClient) {
  const { electionDeadline, heartbeatDeadline, now, ...rest } = await client.state();
  return {
    ...rest,
    seq: rest.seq,
    hasTimers: [electionDeadline !== null, heartbeatDeadline !== null, now > 0],
  };
}

const vote = { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 };
const append = {
  term: 1,
  leaderId: 'S2',
  prevLogIndex: 0,
  prevLogTerm: 0,
  entries: [{ term: 1, command: 'SET x = 1' }],
  leaderCommit: 0,
};
const TERM_TOO_HIGH = `must be ${httpNodeTexts.plausibleTerm}`;
const without = (body: object, field: string) =>
  Object.fromEntries(Object.entries(body).filter(([key]) => key !== field));

describe('GET /state', () => {
  it('shows the initial state of Figure 2 when the node has just started', async () => {
    const { status, body, headers } = await node.call('/state');
    expect(status).toBe(200);
    expect(headers.get('content-type')).toContain('application/json');
    expect(body).toEqual({
      id: 'S1',
      role: 'follower',
      currentTerm: 0,
      votedFor: null,
      log: [],
      lastLogIndex: 0,
      commitIndex: 0,
      lastApplied: 0,
      leaderId: null,
      electionDeadline: expect.any(Number),
      heartbeatDeadline: null,
      machine: {},
      peers: { S2: endpoints[1]?.url, S3: endpoints[2]?.url },
      heartbeatInterval: 60_000,
      electionTimeout: [60_000, 60_000],
      boot: expect.any(String),
      seq: 1,
      now: expect.any(Number),
      paused: false,
      cut: [],
      allowsFaults: false,
      capabilities: [],
      disk: null,
      snapshotAfter: 0,
    });
    const { electionDeadline } = body as NodeStateResponse;
    expect(electionDeadline).toBeGreaterThan(0);
    expect(electionDeadline).toBeLessThanOrEqual(60_000);
  });

  it(
    'returns the first 1000 entries by default, and the range given by ?from and ?limit',
    { tags: 'slow' },
    async () => {
      const entries = Array.from({ length: 1200 }, (_, i) => ({
        term: 1,
        command: `SET x = ${i}`,
      }));
      await node.post('/append_entries', { ...append, entries });
      const logAt = async (query: string) =>
        ((await node.call(`/state${query}`)).body as NodeStateResponse).log;
      expect(await node.state()).toMatchObject({
        lastLogIndex: 1200,
        log: entries.slice(0, 1000),
      });
      expect(await logAt('?limit=5000')).toEqual(entries);
      expect(await logAt('?from=1001')).toEqual(entries.slice(1000));
      expect(await logAt('?from=1200&limit=1')).toEqual(entries.slice(-1));
      expect(await logAt('?from=7&limit=2')).toEqual(entries.slice(6, 8));
      expect(await logAt('?from=1201')).toEqual([]);
      expect(await logAt('?limit=0')).toEqual([]);
    },
  );

  it.each([
    ['from=0', `from must be ${httpNodeTexts.integer(1)}.`],
    ['from=1e3', `from must be ${httpNodeTexts.integer(1)}.`],
    ['limit=-1', `limit must be ${httpNodeTexts.integer(0)}.`],
    ['limit=', `limit must be ${httpNodeTexts.integer(0)}.`],
  ])('responds with 400 to ?%s', async (query, error) => {
    expect(await node.call(`/state?${query}`)).toMatchObject({ status: 400, body: { error } });
  });
});

describe('a node that gets an invalid body', () => {
  const cases: readonly [path: string, body: unknown, error: string][] = [
    ...['/request_vote', '/append_entries', '/request'].flatMap(
      (path): [string, unknown, string][] => [
        [path, null, 'The body must be an object.'],
        [path, 'term', 'The body must be an object.'],
        [path, [1], 'The body must be an object.'],
      ],
    ),
    ...Object.keys(vote).map((field): [string, unknown, string] => [
      '/request_vote',
      without(vote, field),
      `${field} is missing.`,
    ]),
    ...Object.keys(append).map((field): [string, unknown, string] => [
      '/append_entries',
      without(append, field),
      `${field} is missing.`,
    ]),
    ['/request_vote', { ...vote, term: -1 }, `term must be ${httpNodeTexts.integer(0)}.`],
    ['/request_vote', { ...vote, term: 1.5 }, `term must be ${httpNodeTexts.integer(0)}.`],
    ['/request_vote', { ...vote, term: '1' }, `term must be ${httpNodeTexts.integer(0)}.`],
    ['/request_vote', { ...vote, term: 1e300 }, `term must be ${httpNodeTexts.integer(0)}.`],
    ['/request_vote', { ...vote, term: Number.MAX_SAFE_INTEGER }, `term ${TERM_TOO_HIGH}`],
    ['/request_vote', { ...vote, lastLogTerm: 2 ** 48 }, `lastLogTerm ${TERM_TOO_HIGH}`],
    ['/append_entries', { ...append, term: 2 ** 48 }, `term ${TERM_TOO_HIGH}`],
    ['/append_entries', { ...append, prevLogTerm: 2 ** 48 }, `prevLogTerm ${TERM_TOO_HIGH}`],
    ['/request_vote', { ...vote, candidateId: 'S9' }, 'candidateId must be one of S2, S3.'],
    ['/request_vote', { ...vote, candidateId: 'S1' }, 'candidateId must be one of S2, S3.'],
    [
      '/request_vote',
      { ...vote, lastLogTerm: null },
      `lastLogTerm must be ${httpNodeTexts.integer(0)}.`,
    ],
    ['/append_entries', { ...append, leaderId: 7 }, 'leaderId must be one of S2, S3.'],
    ['/append_entries', { ...append, entries: {} }, 'entries must be a list.'],
    ['/append_entries', { ...append, entries: [4] }, 'entries[0] must be an object.'],
    [
      '/append_entries',
      { ...append, entries: [append.entries[0], { term: 1 }] },
      'entries[1].command is missing.',
    ],
    [
      '/append_entries',
      { ...append, entries: [{ term: 0, command: 'GET x' }] },
      `entries[0].term must be ${httpNodeTexts.integer(1)}.`,
    ],
    [
      '/append_entries',
      { ...append, entries: [{ term: 2, command: 'GET x' }] },
      `entries must be ${httpNodeTexts.entriesOfLaterTerm}.`,
    ],
    [
      '/append_entries',
      { ...append, entries: [{ term: 1, command: 7 }] },
      `entries[0].command must be ${httpNodeTexts.text}.`,
    ],
    ['/request', {}, 'command is missing.'],
    ['/request', { command: 5 }, `command must be ${httpNodeTexts.text}.`],
    [
      '/request',
      { command: ' ' },
      'command must be in the form SET x = 5, ADD x 1, GET x or DEL x.',
    ],
    ['/request', { command: 'PUT x' }, 'command must be one that begins with SET, ADD, GET or DEL'],
    ['/request', { command: 'SET x' }, 'command must be one with a value'],
    ['/request', { command: 'GET' }, 'command must be one with a key'],
    ['/request', { command: 'GET x y' }, 'command must be one with a single key'],
    ['/request', { command: `SET x = ${'5'.repeat(40)}` }, 'command must be at most 40 characters'],
  ];

  it.each(cases)('%s rejects %j with 400 and the error: %s', async (path, body, error) => {
    const before = await fetchStableState(node);
    const response = await node.post(path, body);
    expect(response.status).toBe(400);
    expect(response.body).toEqual({ error: expect.stringContaining(error) });
    expect(await fetchStableState(node)).toEqual(before);
  });

  it.each(['', '{', 'term=1', '{"term":1}x', '\u0000'])(
    'responds with 400 when the body %j is not JSON',
    async (body) => {
      const before = await fetchStableState(node);
      const response = await node.call('/request_vote', { method: 'POST', body });
      expect(response).toMatchObject({ status: 400, body: { error: 'The body must be JSON.' } });
      expect(await fetchStableState(node)).toEqual(before);
    },
  );

  it.each([
    ['with Content-Length', false],
    ['in chunks', true],
  ])('responds with 413 when a body over 1 MiB is sent %s', async (_, chunked) => {
    const before = await fetchStableState(node);
    const command = 'x'.repeat(1024 * 1024);
    expect(await postLargeBody(JSON.stringify({ command }), chunked)).toBe(413);
    expect(await fetchStableState(node)).toEqual(before);
  });

  it('reads a body of exactly 1 MiB', async () => {
    const padded = JSON.stringify({ command: 'PUT x' }).padEnd(1024 * 1024);
    expect(await postLargeBody(padded, false)).toBe(400);
    expect(await postLargeBody(padded, true)).toBe(400);
  });
});

/** Posts to `/request`, and returns the status even if the node ends the request early. */
function postLargeBody(body: string, chunked: boolean): Promise<number> {
  return new Promise((resolve, reject) => {
    const headers = chunked ? {} : { 'Content-Length': Buffer.byteLength(body) };
    const call = request(`${node.url}/request`, { method: 'POST', headers }, (response) => {
      response.resume();
      resolve(response.statusCode ?? 0);
    });
    call.on('error', reject);
    call.write(body.slice(0, 1000));
    call.end(body.slice(1000));
  });
}

describe('a node that gets an unknown route or method', () => {
  it.each(['/', '/states', '/state/', '/fault/pause', '/request_vote/1'])(
    'responds with 404 to %s',
    async (path) => {
      const { status, body } = await node.post(path, vote);
      expect({ status, body }).toEqual({
        status: 404,
        body: { error: httpNodeTexts.notFound(path) },
      });
    },
  );

  it.each([
    ['GET', '/request_vote', 'POST'],
    ['PUT', '/append_entries', 'POST'],
    ['DELETE', '/request', 'POST'],
    ['POST', '/state', 'GET'],
    ['POST', '/events', 'GET'],
    ['OPTIONS', '/request', 'POST'],
  ])('responds to %s %s with 405 and Allow: %s', async (method, path, allowed) => {
    const before = await fetchStableState(node);
    const { status, body, headers } = await node.call(path, { method });
    expect({ status, body }).toEqual({
      status: 405,
      body: { error: httpNodeTexts.methodNotAllowed(allowed) },
    });
    expect(headers.get('allow')).toBe(allowed);
    expect(await fetchStableState(node)).toEqual(before);
  });

  it('responds with 405 to HEAD instead of treating it as GET', async () => {
    for (const path of ['/state', '/events']) {
      expect((await fetch(node.url + path, { method: 'HEAD' })).status).toBe(405);
    }
  });
});

describe('a page from another origin', () => {
  it('is allowed when --cors names its origin', async () => {
    const { status, headers } = await node.call('/state', {
      headers: { Origin: 'http://page.test' },
    });
    expect(status).toBe(200);
    expect(headers.get('access-control-allow-origin')).toBe('http://page.test');
  });

  it('gets a successful preflight response for posting JSON', async () => {
    const response = await fetch(`${node.url}/request`, {
      method: 'OPTIONS',
      headers: {
        Origin: 'http://page.test',
        'Access-Control-Request-Method': 'POST',
        'Access-Control-Request-Headers': 'content-type',
      },
    });
    expect(response.status).toBe(204);
    expect(response.headers.get('access-control-allow-methods')).toContain('POST');
    expect(response.headers.get('access-control-allow-headers')).toContain('content-type');
  });

  it('gets 403 and changes nothing when --cors does not name its origin', async () => {
    const before = await fetchStableState(node);
    const response = await node.post('/request_vote', vote, { Origin: 'http://evil.test' });
    expect(response.status).toBe(403);
    expect(response.headers.get('access-control-allow-origin')).toBeNull();
    expect(await fetchStableState(node)).toEqual(before);
  });

  it('gets 403 when it uses its own host name for this address (DNS rebinding)', async () => {
    const status = await new Promise((resolve, reject) => {
      const headers = { Host: 'evil.test:7001' };
      const call = request(`${node.url}/state`, { headers }, ({ statusCode }) =>
        resolve(statusCode),
      );
      call.on('error', reject).end();
    });
    expect(status).toBe(403);
  });
});

it.each([
  ['/request_vote', { term: 1, candidateId: 'S2', lastLogIndex: 0, lastLogTerm: 0 }, 'candidateId'],
  ['/timeout_now', { term: 1, leaderId: 'S2' }, 'leaderId'],
  ['/fault/cut', { peer: 'S2' }, 'peer'],
])('a node without peers says so when %s names one', (path, body, field) =>
  withNode(
    async (lone) => {
      expect((await lone.post(path, body)).body).toEqual({
        error: `${field} must be the name of a peer, but this node has no peers.`,
      });
    },
    ['--peers=', '--allow-faults'],
  ),
);

it('the warning about a peer’s error status says if the reply was empty', () => {
  expect(httpNodeTexts.requestRejectedByPeer('S2', '/request_vote', 500, '\n')).toBe(
    'Warning: S2 replied to /request_vote with status 500: (empty)',
  );
});
