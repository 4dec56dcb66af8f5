import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { attachToCluster } from '../../../../src/app/store/live-cluster/attach-to-cluster.js';
import type { ClusterAttachment } from '../../../../src/app/store/live-cluster/cluster-attachment.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import type { SimulationCommand } from '../../../../src/core/simulation/command.js';
import type { LiveNodeInfo } from '../../../../src/external/live/parse-node-responses.js';
import { FakeEventSource } from '../../../support/fake-event-source.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { SimulatedProcesses } from '../../../support/simulated-processes.js';

/** How long the page waits for a first step before it shows the servers. */
const FIRST_DATA_TIMEOUT_MS = 10_000;

const IDS = ['S1', 'S2', 'S3'];
const originOf = (id: string) => `http://127.0.0.1:700${id.slice(1)}`;

/** Three servers behind a mocked `fetch`. They answer every POST with `reply`. */
function mockServers(changes: Partial<LiveNodeInfo> = {}) {
  const servers = {
    posts: [] as string[],
    reply: { status: 200, body: {} },
    ids: [...IDS],
    changes,
  };
  vi.stubGlobal('fetch', async (url: string, { body }: { body?: string }) => {
    const id = servers.ids.find((one) => url.startsWith(originOf(one)));
    if (id === undefined) throw new TypeError('connection refused');
    if (body !== undefined) {
      servers.posts.push(`${id} ${new URL(url).pathname} ${body}`);
      return { status: servers.reply.status, json: async () => servers.reply.body };
    }
    const peers = servers.ids.filter((one) => one !== id).map((one) => [one, originOf(one)]);
    const info: LiveNodeInfo = {
      id,
      boot: `${id}-1`,
      now: 0,
      peers: Object.fromEntries(peers),
      heartbeatInterval: 100,
      electionTimeout: [150, 300],
      allowsFaults: true,
      ...servers.changes,
    };
    return { status: 200, json: async () => info };
  });
  return servers;
}

async function attach(changes?: Partial<LiveNodeInfo>, addresses = originOf('S1')) {
  const servers = mockServers(changes);
  const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
  const attaching = attachToCluster(page, addresses);
  await vi.advanceTimersByTimeAsync(FIRST_DATA_TIMEOUT_MS);
  expect(await attaching).toBeNull();
  const attachment = page.store.getState().liveSource as ClusterAttachment;

  /** Carries out a command, and returns the notice that it causes. */
  async function noticeAfter(command: SimulationCommand) {
    page.dispatch(command);
    await vi.advanceTimersByTimeAsync(500);
    return attachment.store.getState().notice;
  }
  return { page, servers, attachment, noticeAfter };
}

/** Streams the steps of a simulated cluster to the page, as they happen. */
async function streamSteps(ms: number, nodes = 3): Promise<void> {
  const { arrivals } = new SimulatedProcesses({ seed: 1, nodes }).advanceBy(ms);
  let { now } = arrivals[0]!;
  for (const arrival of arrivals) {
    if (arrival.heard.kind !== 'step') continue;
    const { step } = arrival.heard;
    await vi.advanceTimersByTimeAsync(Math.max(0, arrival.now - now));
    now = Math.max(now, arrival.now);
    const stream = FakeEventSource.opened.findLast(({ url }) =>
      url.startsWith(originOf(step.node)),
    );
    stream?.emit(JSON.stringify(step));
  }
  await vi.advanceTimersByTimeAsync(500);
}

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('EventSource', FakeEventSource);
  FakeEventSource.opened = [];
  const location = new URL('http://localhost/');
  const replaceState = (_state: unknown, _title: string, url: string) => (location.href = url);
  vi.stubGlobal('window', { location, history: { replaceState } });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('Attaching to one server', () => {
  it('connects to its peers too, and keeps them in the address until the page detaches', async () => {
    const { page } = await attach();
    expect(FakeEventSource.opened).toHaveLength(3);
    expect(window.location.hash).toContain(IDS.map(originOf).join());
    page.detachLiveSource();
    expect(FakeEventSource.opened.every(({ isClosed }) => isClosed)).toBe(true);
    expect(window.location.hash).toBe('');
  });

  it('is refused for a text that is no address', async () => {
    const page = createRaftarium({ seed: 1 }, returningVisitorPreferences);
    expect(await attachToCluster(page, '7001')).toMatchObject({ kind: 'bad-address' });
  });

  it('shows and records the servers’ steps', async () => {
    const { page, attachment } = await attach();
    await streamSteps(300);
    const { servers } = page.store.getState().branch.tip.world;
    expect(servers.map(({ node }) => node.currentTerm)).toEqual([1, 1, 1]);
    expect(await attachment.recording.toFile().text()).toContain('became-leader');
  });

  it('adds a server that a step mentions later', async () => {
    const { servers, attachment } = await attach();
    servers.ids.push('S4');
    await streamSteps(300, 4);
    expect(attachment.store.getState().nodes.map(({ id }) => id)).toEqual([...IDS, 'S4']);
    expect(FakeEventSource.opened.some(({ url }) => url.startsWith(originOf('S4')))).toBe(true);
  });

  it('adds a server that starts later at a given address', async () => {
    const configuration = { voters: [IDS], learners: [] };
    const { servers, attachment } = await attach(
      { configuration },
      ['S1', 'S4'].map(originOf).join(),
    );
    servers.ids.push('S4');
    await vi.advanceTimersByTimeAsync(500);
    expect(attachment.store.getState().nodes.map(({ id }) => id)).toEqual([...IDS, 'S4']);
  });

  it('shows the warnings of a proxy as they come', async () => {
    const { servers, attachment } = await attach({ inferred: true });
    servers.changes = { inferred: true, warnings: ['S1 is slow'] };
    await vi.advanceTimersByTimeAsync(2000);
    expect(attachment.store.getState().warnings).toEqual(['S1 is slow']);
  });
});

describe('A command for real servers', () => {
  it.each<[SimulationCommand, string]>([
    [{ do: 'kill', node: 'S2' }, 'S2 /fault/stop {}'],
    [{ do: 'cut', from: 'S1', to: 'S3' }, 'S1 /fault/cut {"peer":"S3"}'],
    [{ do: 'compact', node: 'S2', index: 1 }, 'S2 /compact {"index":1}'],
    [{ do: 'request', to: 'S3', command: 'GET x' }, 'S3 /request {"command":"GET x"}'],
  ])('%j is sent as %s', async (command, post) => {
    const { servers, attachment, noticeAfter } = await attach();
    expect(attachment.refusalOf(command)).toBeUndefined();
    expect(attachment.supportsCommand(command)).toBe(true);
    expect(await noticeAfter(command)).toBeNull();
    expect(servers.posts).toEqual([post]);
  });

  it.each<[SimulationCommand, string, string | undefined]>([
    [{ do: 'restart', node: 'S1' }, 'no-restart', 'noRestart'],
    [{ do: 'time-out', node: 'S1' }, 'only-simulated', 'onlySimulated'],
    [{ do: 'kill', node: 'S1' }, 'no-faults', 'noFaults'],
    [{ do: 'transfer', to: 'S1' }, 'no-leader', undefined],
    [{ do: 'request', to: 'leader', command: 'GET x' }, 'no-leader', undefined],
  ])('%j is not sent, with the notice %s', async (command, kind, refusal) => {
    const { servers, attachment, noticeAfter } = await attach({ allowsFaults: false });
    expect(attachment.refusalOf(command)).toBe(refusal);
    expect(await noticeAfter(command)).toMatchObject({ kind });
    expect(servers.posts).toEqual([]);
  });

  it.each([
    [404, '', 'only-simulated'],
    [400, 'start it with --capabilities snapshots', 'capability-off'],
    [503, 'timed-out', 'unfinished'],
    [409, 'too early', 'refused'],
  ])('that gets the status %i with “%s” has the notice %s', async (status, error, kind) => {
    const { servers, noticeAfter } = await attach();
    servers.reply = { status, body: { error } };
    expect(await noticeAfter({ do: 'compact', node: 'S1', index: 1 })).toMatchObject({ kind });
  });

  it.each([
    [[], '{"command":"ADD n 1","client":"C1"}'],
    [['sessions'], '{"command":"ADD n 1","client":"C1","sequence":1}'],
  ])('with a sequence number goes to servers with %j as %s', async (capabilities, body) => {
    const { servers, noticeAfter } = await attach({ capabilities });
    await noticeAfter({ do: 'request', to: 'S1', command: 'ADD n 1', client: 'C1', sequence: 1 });
    expect(servers.posts).toEqual([`S1 /request ${body}`]);
  });

  it('is no longer shown as a request if the server cannot read it', async () => {
    const { page, servers, noticeAfter } = await attach();
    servers.reply = { status: 400, body: { error: 'too long' } };
    const notice = await noticeAfter({ do: 'request', to: 'S1', command: 'GET x' });
    expect(notice).toEqual({ kind: 'refused', node: 'S1', reason: 'too long' });
    expect(page.store.getState().clientRequest).toBeNull();
  });

  it('can restart a server behind a proxy, but cannot compact its log', async () => {
    const { servers, attachment, noticeAfter } = await attach({ inferred: true });
    expect(await noticeAfter({ do: 'restart', node: 'S1' })).toBeNull();
    expect(servers.posts).toEqual(['S1 /fault/start {}']);
    expect(attachment.supportsCommand({ do: 'restart', node: 'S1' })).toBe(true);
    expect(attachment.supportsCommand({ do: 'compact', node: 'S1', index: 1 })).toBe(false);
  });

  it('is refused while the page shows the past', async () => {
    const { page, servers, noticeAfter } = await attach();
    await streamSteps(1500);
    page.seekStart();
    expect(await noticeAfter({ do: 'kill', node: 'S1' })).toEqual({ kind: 'in-the-past' });
    expect(servers.posts).toEqual([]);
  });

  it.each(['startOver', 'showCounterexample'] as const)('cannot be %s', async (action) => {
    const { page, attachment } = await attach();
    page[action]({ seed: 2 });
    expect(attachment.store.getState().notice).toEqual({ kind: 'only-simulated' });
    expect(page.store.getState().liveSource).toBe(attachment);
  });
});
