import { afterEach, describe, expect, it, vi } from 'vitest';
import { attach } from '../../../src/app/store/attached/attach.js';
import { permissionFor, spaceOf } from '../../../src/app/store/attached/permission.js';
import { opening } from '../../../src/app/store/default-run.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { preferences } from '../../support/preferences.js';

/** A browser that asks the user, with its names for the permission. */
function browser(page: string, ...names: readonly string[]) {
  const permission = Object.assign(new EventTarget(), { state: 'prompt' });
  const query = ({ name }: { readonly name: string }) =>
    names.includes(name) ? Promise.resolve(permission) : Promise.reject(new TypeError(name));
  vi.stubGlobal('navigator', { permissions: { query } });
  vi.stubGlobal('window', { location: new URL(page) });
  const answer = (state: string) => {
    permission.state = state;
    permission.dispatchEvent(new Event('change'));
  };
  // No call is made before the user has answered; a cancelled one fails.
  const call = (_: string, { signal }: { readonly signal: AbortSignal }) =>
    new Promise((resolve, reject) => {
      const fail = () => reject(new TypeError('Failed to fetch'));
      signal.addEventListener('abort', fail);
      permission.addEventListener('change', () =>
        permission.state === 'granted' ? resolve({ json: () => ({}) }) : fail(),
      );
    });
  vi.stubGlobal('fetch', call);
  return { permission, answer };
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
    expect(spaceOf(origin)).toBe(space);
  });

  it.each(['loopback-network', 'local-network-access'])(
    'is found when the browser calls it %s',
    async (name) => {
      const { permission } = browser('https://raft.example/', name);
      expect(await permissionFor('http://127.0.0.1:7001')).toBe(permission);
    },
  );

  it('is null when the browser lacks it or the page is at least as local as the node', async () => {
    browser('https://raft.example/');
    expect(await permissionFor('http://127.0.0.1:7001')).toBeNull();
    browser('http://localhost:5173/', 'loopback-network');
    expect(await permissionFor('http://127.0.0.1:7001')).toBeNull();
    browser('http://192.168.0.2/', 'loopback-network', 'local-network');
    expect(await permissionFor('http://192.168.0.7:7001')).toBeNull();
    expect(await permissionFor('http://127.0.0.1:7001')).not.toBeNull();
  });

  it.each([
    ['granted', 'no-node'],
    ['denied', 'not-allowed'],
  ])(
    'is awaited without a timeout, and when it is %s, attaching reports %s',
    async (state, kind) => {
      vi.useFakeTimers();
      const { answer } = browser('https://raft.example/', 'loopback-network');
      const raftarium = createRaftarium(opening, preferences);
      const told: unknown[] = [];
      const attached = attach(raftarium, '127.0.0.1:7001', () => told.push('asked'));
      void attached.then((problem) => told.push(problem?.kind));
      await vi.advanceTimersByTimeAsync(60_000);
      expect(told).toEqual(['asked']);
      answer(state);
      await vi.advanceTimersByTimeAsync(10);
      expect(told).toEqual(['asked', kind]);
    },
  );
});
