// @module-tag slow
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { CAPABILITY_NAMES } from '../../src/core/raft/capabilities.js';
import { LocalCluster, pollUntil, type NodeEndpoint } from '../../src/node/http/local-cluster.js';
import { createTempFolder } from '../node/http/in-process-cluster.js';
import { readEvents, type EventStreamReader } from '../support/event-stream-reader.js';
import {
  buildCli,
  createNodeClient,
  electLeader,
  reserveEndpoints,
  type NodeClient,
} from '../support/real-processes.js';
import { listFieldPaths } from './field-paths.js';

/* Other programs and later releases read this JSON. A field may be added to a snapshot, but never renamed or removed. */

/** Only the test starts elections. */
const TIMING = ['--heartbeat=50', '--election=60000-60000'];

/** Real processes, with all events that they report. */
class ObservedNodes {
  readonly folder = createTempFolder();
  readonly #readers: EventStreamReader[] = [];
  readonly #cluster: LocalCluster;

  constructor(cliFile: string, endpoints: readonly NodeEndpoint[], options: readonly string[]) {
    this.#cluster = new LocalCluster(
      cliFile,
      endpoints,
      [...TIMING, '--allow-faults', ...options],
      this.folder,
    );
    onTestFinished(() => this.#cluster.stopAll());
  }

  async start(id: string): Promise<NodeClient> {
    if (!(await this.#cluster.startNode(id))) throw new Error(`${id} did not start`);
    const url = this.#cluster.urlOf(id);
    this.#readers.push(await readEvents(url, '?after=0'));
    return createNodeClient(url);
  }

  /** Lists the fields of `GET /state`, of `GET /events` and of the data folders. */
  async listFields(): Promise<string> {
    await pollUntil('a heartbeat and a failed call', () => {
      const kinds = this.#readers.flatMap(({ events }) => events.map(({ input }) => input.kind));
      return (kinds.includes('deadline') && kinds.includes('failure')) || null;
    });
    const states = await pollUntil('the states of all nodes', async () => {
      const reached = await this.#cluster.fetchStates();
      return reached.length === this.#readers.length ? reached : null;
    });
    // A reader without a position gets the whole state first.
    const lateReaders = await Promise.all(
      states.map(({ id }) => readEvents(this.#cluster.urlOf(id))),
    );
    const readers = [...this.#readers, ...lateReaders];
    await pollUntil('the events up to these states', () => {
      const latest = readers.map(({ events }) => events.at(-1));
      const isCaughtUp = latest.every((event) =>
        states.some(({ id, seq }) => event?.node === id && event.seq >= seq),
      );
      return isCaughtUp || null;
    });
    const events = readers.flatMap((reader) => reader.events);
    const records = states.flatMap(({ id }) => readRecords(join(this.folder, id)));
    return [
      `GET /state\n${listFieldPaths(states)}`,
      // Which facts and bodies occur depends on timing. `raftarium scenario` and docs/reference/http.md pin their fields.
      `GET /events\n${listFieldPaths(events, ['facts', 'body'])}`,
      `raft.log\n${listFieldPaths(records)}`,
    ].join('\n');
  }
}

function readRecords(dataFolder: string): unknown[] {
  const lines = readFileSync(join(dataFolder, 'raft.log'), 'utf8').split('\n').slice(0, -1);
  return lines.map((line): unknown => JSON.parse(line.replace(/^[\da-f]{8} /, '')));
}

/** Repeats the request after 503, as a client does. */
async function postOk(node: NodeClient, path: string, body: object): Promise<unknown> {
  const response = await pollUntil(`a response to ${path}`, async () => {
    const attempt = await node.post(path, body);
    return attempt.status === 503 ? null : attempt;
  });
  expect(response).toMatchObject({ status: 200 });
  return response.body;
}

const waitForLeader = (node: NodeClient, id: string) =>
  pollUntil(`the leader ${id}`, async () => (await node.state()).leaderId === id || null);

describe('GET /state, GET /events and the data folder', () => {
  it('have the released fields when nodes run plain Raft', async () => {
    const nodes = new ObservedNodes(await buildCli(), await reserveEndpoints(3), []);
    // Calls to S3 fail, because it never starts.
    const [s1, s2] = await Promise.all([nodes.start('S1'), nodes.start('S2')]);
    await electLeader(s1);
    await waitForLeader(s2, 'S1');
    await postOk(s2, '/request', { command: 'SET x = 1' });
    // The first commit rewrites raft.log with the cluster's ID, so only a second one leaves an appended line.
    await postOk(s2, '/request', { command: 'SET x = 2' });
    await postOk(s1, '/fault/cut', { peer: 'S3' });
    await expect(await nodes.listFields()).toMatchFileSnapshot('fields/node.txt');
  });

  it('have the released fields when nodes use all capabilities', async () => {
    const endpoints = (await reserveEndpoints(4)).map((endpoint) => ({
      ...endpoint,
      joins: endpoint.id === 'S4',
    }));
    const capabilities = CAPABILITY_NAMES.filter((name) => name !== 'single-server');
    const nodes = new ObservedNodes(await buildCli(), endpoints, [
      `--capabilities=${capabilities.join()}`,
    ]);
    const [s1, s2, s4] = await Promise.all([
      nodes.start('S1'),
      nodes.start('S2'),
      nodes.start('S4'),
    ]);
    await electLeader(s1);
    await waitForLeader(s2, 'S1');
    await postOk(s2, '/request', { command: 'ADD n 1', client: 'C1', sequence: 1 });
    await postOk(s1, '/request', { command: 'GET n', read: 'index' });
    await postOk(s1, '/compact', { index: 2 });
    // S3 never starts, so each majority needs the other three. S4 catches up from the snapshot.
    const members = { voters: ['S1', 'S2', 'S3', 'S4'], addresses: { S4: s4.url }, catchUp: true };
    await postOk(s1, '/members', members);
    await postOk(s1, '/compact', {});
    await postOk(s1, '/transfer', { to: 'S2' });
    await postOk(s2, '/request', { command: 'ADD n 1', client: 'C1', sequence: 2 });
    await expect(await nodes.listFields()).toMatchFileSnapshot('fields/node-capabilities.txt');
  });
});

/** Starts a single node on a copy of a data folder that release 0.1.0 wrote. */
async function startOnReleasedFolder(): Promise<NodeClient> {
  const options = ['--capabilities=snapshots,sessions', '--snapshot-after=20', '--election=10-10'];
  const nodes = new ObservedNodes(await buildCli(), await reserveEndpoints(1), options);
  cpSync('tests/compat/data-folder', join(nodes.folder, 'S1'), { recursive: true });
  const node = await nodes.start('S1');
  await waitForLeader(node, 'S1');
  // Entries from earlier terms are committed along with the first new one (§5.4.2).
  await postOk(node, '/request', { command: 'GET n' });
  return node;
}

describe('a node started on a data folder from an earlier release', () => {
  it('restores the keys from the snapshot and from the log', async () => {
    const node = await startOnReleasedFolder();
    const keys = Array.from({ length: 30 }, (_, i) => [`k${i + 1}`, `${i + 1}`]);
    expect((await node.state()).machine).toEqual({ ...Object.fromEntries(keys), n: '1' });
  });

  it('does not apply a command twice when its client repeats it', async () => {
    const node = await startOnReleasedFolder();
    const retry = { command: 'ADD n 1', client: 'C1', sequence: 1 };
    expect(await postOk(node, '/request', retry)).toMatchObject({ result: '1' });
    expect((await node.state()).machine['n']).toBe('1');
  });
});
