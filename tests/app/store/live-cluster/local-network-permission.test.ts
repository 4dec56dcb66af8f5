import { afterEach, describe, expect, it, vi } from 'vitest';
import { attachToCluster } from '../../../../src/app/store/live-cluster/attach-to-cluster.js';
import {
  queryLocalNetworkPermission,
  addressSpaceOf,
} from '../../../../src/app/store/live-cluster/local-network-permission.js';
import { DEFAULT_RUN_ORIGIN } from '../../../../src/app/store/runs/default-run.js';
import { createRaftarium } from '../../../../src/app/store/store.js';
import { returningVisitorPreferences } from '../../../support/preferences.js';

/** A browser that asks the user, with its names for the permission. */
function stubBrowser(page: string, ...names: readonly string[]) {
  const permission = Object.assign(new EventTarget(), { state: 'prompt' });
  const query = ({ name }: { readonly name: string }) =>
    names.includes(name) ? Promise.resolve(permission) : Promise.reject(new TypeError(name));
  vi.stubGlobal('navigator', { permissions: { query } });
  vi.stubGlobal('window', { location: new URL(page) });
  const answerPrompt = (state: string) => {
    permission.state = state;
    permission.dispatchEvent(new Event('change'));
  };
  // No call is made before the user has answered; a cancelled one fails.
  const fakeFetch = (_: string, { signal }: { readonly signal: AbortSignal }) =>
    new Promise((resolve, reject) => {
      const fail = () => reject(new TypeError('Failed to fetch'));
      signal.addEventListener('abort', fail);
      permission.addEventListener('change', () =>
        permission.state === 'granted' ? resolve({ json: () => ({}) }) : fail(),
      );
    });
  vi.stubGlobal('fetch', fakeFetch);
  return { permission, answer: answerPrompt };
}

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

describe('The permission to reach local nodes', () => {
  it.each([
    ['http://127.0.0.1:7001', 'loopback'],
    ['http://localhost:7001', 'loopback'],
    ['http://[::1]:7001', 'loopback'],
    ['http://192.168.0.7:7001', 'local'],
    ['http://172.20.0.7:7001', 'local'],
    ['http://node.local:7001', 'local'],
    ['http://172.32.0.7:7001', 'public'],
    ['https://node.example', 'public'],
  ])('classifies %s as %s', (origin, space) => {
    expect(addressSpaceOf(origin)).toBe(space);
  });

  it.each(['loopback-network', 'local-network-access'])(
    'is found when the browser calls it %s',
    async (name) => {
      const { permission } = stubBrowser('https://raft.example/', name);
      expect(await queryLocalNetworkPermission('http://127.0.0.1:7001')).toBe(permission);
    },
  );

  it('is null when the browser lacks it or the page is at least as local as the node', async () => {
    stubBrowser('https://raft.example/');
    expect(await queryLocalNetworkPermission('http://127.0.0.1:7001')).toBeNull();
    stubBrowser('http://localhost:5173/', 'loopback-network');
    expect(await queryLocalNetworkPermission('http://127.0.0.1:7001')).toBeNull();
    stubBrowser('http://192.168.0.2/', 'loopback-network', 'local-network');
    expect(await queryLocalNetworkPermission('http://192.168.0.7:7001')).toBeNull();
    expect(await queryLocalNetworkPermission('http://127.0.0.1:7001')).not.toBeNull();
  });

  it.each([
    ['granted', 'no-node'],
    ['denied', 'not-allowed'],
  ])(
    'is awaited without a timeout, and when it is %s, attaching reports %s',
    async (state, kind) => {
      vi.useFakeTimers();
      const { answer: answerPrompt } = stubBrowser('https://raft.example/', 'loopback-network');
      const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
      const events: unknown[] = [];
      const attached = attachToCluster(raftarium, '127.0.0.1:7001', () => events.push('asked'));
      void attached.then((problem) => events.push(problem?.kind));
      await vi.advanceTimersByTimeAsync(60_000);
      expect(events).toEqual(['asked']);
      answerPrompt(state);
      await vi.advanceTimersByTimeAsync(10);
      expect(events).toEqual(['asked', kind]);
    },
  );
});

describe('A connection that gets no reply', () => {
  // `URL` gives a file the origin "null", as Firefox does.
  it.each([
    ['file:///home/raftarium.html', '127.0.0.1:7001', 'opened-as-file'],
    ['https://raft.example/', '127.0.0.1:7001', 'mixed-content'],
    ['https://raft.example/', 'https://node.example', 'nobody-answers'],
    ['http://localhost:5173/', '127.0.0.1:7001', 'nobody-answers'],
  ])('from %s to %s is reported as %s', async (page, address, kind) => {
    stubBrowser(page);
    vi.stubGlobal('fetch', () => Promise.reject(new TypeError('Failed to fetch')));
    const raftarium = createRaftarium(DEFAULT_RUN_ORIGIN, returningVisitorPreferences);
    expect(await attachToCluster(raftarium, address)).toEqual({ kind });
  });
});
