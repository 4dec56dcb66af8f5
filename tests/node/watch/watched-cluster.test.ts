// @module-tag slow
import { execPath } from 'node:process';
import { expect, it, onTestFinished } from 'vitest';
import {
  parseLiveNodeInfo,
  parseStepEvent,
} from '../../../src/external/live/parse-node-responses.js';
import type { UserSpecifiedRoutes } from '../../../src/node/dialect/routes.js';
import { pollUntil } from '../../../src/node/http/local-cluster.js';
import { watchCliTexts } from '../../../src/node/watch/cli-texts.js';
import { WatchedCluster } from '../../../src/node/watch/watched-cluster.js';
import { readEvents } from '../../support/event-stream-reader.js';
import { createNodeClient, type NodeClient } from '../../support/real-processes.js';
import { editedExampleCommand, OTHER_LANGUAGES } from '../check/example-node.js';

function createCluster(command: readonly string[], routes: UserSpecifiedRoutes = {}) {
  const lines: string[] = [];
  const print = (line: string) => void lines.push(line);
  const program = { command, routes: { submit: '/submit', ...routes }, isDurable: true, print };
  const cluster = new WatchedCluster(program);
  onTestFinished(() => cluster.end());
  return { cluster, lines };
}

/** Sends a command to the leader among these nodes until one has committed it, and returns that node. */
const commit = (nodes: readonly NodeClient[], command: string) =>
  pollUntil(command, async () => {
    const states = await Promise.all(nodes.map((node) => node.state()));
    const leader = nodes[states.findIndex(({ role }) => role === 'leader')];
    return leader && (await leader.post('/request', { command })).status === 200 ? leader : null;
  });

const waitForValue = (node: NodeClient, x: string) =>
  pollUntil(`x = ${x}`, async () => (await node.state()).machine['x'] === x || null);

it('shows the example node through a cut, a crash and a restart', { timeout: 60_000 }, async () => {
  const { cluster } = createCluster([execPath, 'examples/node.mjs']);
  const nodes = (await cluster.start([])).map(createNodeClient);
  const first = await commit(nodes, 'SET x = 1');
  expect(await first.state()).toMatchObject({ inferred: true });
  const reader = await readEvents(first.url);

  await first.post('/fault/cut', {});
  const others = nodes.filter((node) => node !== first);
  await commit(others, 'SET x = 2');
  expect((await first.state()).machine).toEqual({ x: '1' });

  await first.post('/fault/stop', {});
  await first.post('/fault/heal', {});
  await commit(others, 'SET x = 3');
  expect(await first.state()).toMatchObject({ down: true, commitIndex: 0 });

  await first.post('/fault/start', {});
  await waitForValue(first, '3');
  await pollUntil('the event', () => reader.events.at(-1)?.state.machine['x'] === '3' || null);
  reader.end();
  const unreadable = reader.events.filter((event) => !parseStepEvent(JSON.stringify(event)));
  expect(unreadable).toEqual([]);
});

it.each(Object.entries(OTHER_LANGUAGES).filter(([name]) => !name.includes('pre-vote')))(
  'shows a write on a node with %s',
  { timeout: 60_000 },
  async (_, edits) => {
    const { cluster } = createCluster(editedExampleCommand(...edits));
    const nodes = (await cluster.start([])).map(createNodeClient);
    const leader = await commit(nodes, 'SET x = 1');
    expect((await leader.state()).machine).toEqual({ x: '1' });
  },
);

it('does not confirm a repeated write with the entry of the first', async () => {
  const { cluster } = createCluster(editedExampleCommand());
  const nodes = (await cluster.start([])).map(createNodeClient);
  const { commitIndex } = await (await commit(nodes, 'SET x = 1')).state();
  const reply = await pollUntil('the second write', async () => {
    const leader = await commit(nodes, 'SET x = 2');
    const { status, body } = await leader.post('/request', { command: 'SET x = 1' });
    return status === 200 ? (body as { index: number }) : null;
  });
  expect(reply.index).toBeGreaterThan(commitIndex);
});

/** Neither the route nor the fields say which RPC this is. */
const asksOnlyWithTerm = () =>
  editedExampleCommand([
    "call(peer, '/request_vote', body)",
    "call(peer, '/a', { term: body.term })",
  ]);

it('warns about a call that it does not recognise', async () => {
  const { cluster, lines } = createCluster(asksOnlyWithTerm());
  await cluster.start([]);
  const warnings = ['S1', 'S2', 'S3'].map((name) => watchCliTexts.unknownRoute(name, 'POST', '/a'));
  await expect.poll(() => lines.filter((line) => warnings.includes(line))).toHaveLength(1);
});

it('parses an unrecognised call as the RPC that an option specifies', async () => {
  const { cluster } = createCluster(asksOnlyWithTerm(), { vote: '/a' });
  const node = createNodeClient((await cluster.start([]))[0] ?? '');
  await expect.poll(async () => (await node.state()).role).toBe('candidate');
});

it('reports a program that exits before it listens', async () => {
  const { cluster, lines } = createCluster(['sh', '-c', 'printf oops; exit 3']);
  await expect(cluster.start([])).rejects.toThrow(/^S\d did not listen on 127\.0\.0\.1:\d+\.$/);
  expect(lines.join('\n')).toMatch(/(S\d) \| oops\n\1 exited with code 3\./);
});

it('forwards a node’s rejection of a write, and the warnings about its messages', async () => {
  const { cluster, lines } = createCluster(
    editedExampleCommand(["['/submit', handleSubmit],", ''], ['success: true', "success: 'maybe'"]),
  );
  const node = createNodeClient((await cluster.start([]))[0] ?? '');
  const error = expect.stringContaining('S1 replied to POST /submit with status 404');
  expect(await node.post('/request', { command: 'SET x = 1' })).toMatchObject({
    status: 400,
    body: { error },
  });
  expect(lines).toContainEqual(error);
  const warnings = await pollUntil('two warnings', async () => {
    const soFar = parseLiveNodeInfo(await node.state())?.warnings ?? [];
    return soFar.length >= 2 ? soFar : null;
  });
  expect(lines).toEqual(expect.arrayContaining([...warnings]));
});
