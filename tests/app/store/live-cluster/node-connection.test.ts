import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { ClusterAttachment } from '../../../../src/app/store/live-cluster/cluster-attachment.js';
import { NodeConnection } from '../../../../src/app/store/live-cluster/node-connection.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { DEFAULT_SETTINGS } from '../../../../src/core/simulation/settings.js';
import type { LiveNodeInfo } from '../../../../src/external/live/parse-node-responses.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';
import { FakeEventSource } from '../../../support/fake-event-source.js';
import { SimulatedProcesses } from '../../../support/simulated-processes.js';

const nodeInfo: LiveNodeInfo = {
  id: 'S1',
  boot: 'S1-1',
  now: 0,
  peers: {},
  heartbeatInterval: 50,
  electionTimeout: [150, 300],
  allowsFaults: false,
};

const steps = new SimulatedProcesses({ seed: 1 })
  .advanceBy(2000)
  .arrivals.flatMap(({ heard }) =>
    heard.kind === 'step' && heard.step.node === 'S1' ? [heard.step] : [],
  );

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('EventSource', FakeEventSource);
  FakeEventSource.opened = [];
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('The connection to a real node', () => {
  it('requests the full state after an invalid step, and disconnects when that is invalid too', () => {
    const heard: number[] = [];
    let disconnects = 0;
    const listener = {
      onConnected: () => undefined,
      onStep: ({ seq }: { readonly seq: number }) => heard.push(seq),
      onDisconnected: () => disconnects++,
    };
    const connection = new NodeConnection('S1', 'http://127.0.0.1:7001', listener, nodeInfo);
    const [first] = FakeEventSource.opened;
    expect(first?.query).toBe('?boot=S1-1&after=0');
    first?.emit(JSON.stringify(steps[0]));
    first?.emit('{"seq":2}');
    expect(first?.isClosed).toBe(true);
    const second = FakeEventSource.opened[1];
    expect(second?.query).toBe('?boot=S1-1');
    second?.emit(JSON.stringify({ ...steps[3], input: { kind: 'snapshot' } }));
    second?.emit(JSON.stringify(steps[4]));
    expect(heard).toEqual([1, 4, 5]);
    expect(disconnects).toBe(0);
    second?.emit('nonsense');
    FakeEventSource.opened[2]?.emit('nonsense');
    expect([disconnects, FakeEventSource.opened.length]).toEqual([1, 3]);
    connection.close();
  });

  it.each([
    ['the full state if the node has no new step', 1, '?boot=S1-1'],
    ['the missed steps otherwise', 2, '?boot=S1-1&after=1'],
  ])('requests, after it was lost, %s', async (_, seq, query) => {
    vi.stubGlobal('fetch', () => Promise.resolve({ json: () => ({ ...nodeInfo, seq }) }));
    const listener = { onConnected() {}, onStep() {}, onDisconnected() {} };
    const connection = new NodeConnection('S1', 'http://127.0.0.1:7001', listener, nodeInfo);
    FakeEventSource.opened[0]?.emit(JSON.stringify(steps[0]));
    FakeEventSource.opened[0]?.dispatchEvent(new Event('error'));
    await vi.advanceTimersByTimeAsync(1000);
    expect(FakeEventSource.opened[1]?.query).toBe(query);
    connection.close();
  });
});

it('a page that watches a user’s nodes learns of each later warning from their proxies', async () => {
  const info = { ...nodeInfo, inferred: true };
  let state: LiveNodeInfo = info;
  vi.stubGlobal('fetch', () => Promise.resolve({ json: () => state }));
  vi.stubGlobal('window', { location: new URL('http://localhost/') });
  const attachment = new ClusterAttachment(
    createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences),
    [{ id: 'S1', origin: 'http://127.0.0.1:7001', info }],
    DEFAULT_SETTINGS,
  );
  await vi.advanceTimersByTimeAsync(3000);
  expect(attachment.store.getState().warnings).toEqual([]);
  state = { ...info, warnings: ['Unknown route.'] };
  await vi.advanceTimersByTimeAsync(3000);
  expect(attachment.store.getState().warnings).toEqual(['Unknown route.']);
  state = { ...info, warnings: ['Unknown route.', 'Unreadable.'] };
  await vi.advanceTimersByTimeAsync(3000);
  expect(attachment.store.getState().warnings).toEqual(['Unknown route.', 'Unreadable.']);
  attachment.close();
});
