import { afterEach, expect, it, vi } from 'vitest';
import { createConsoleApi } from '../../../src/app/store/console-api.js';
import { createRaftarium } from '../../../src/app/store/store.js';
import { createFirstMoment, nextMoment } from '../../../src/core/history/moment.js';
import type { Origin } from '../../../src/core/simulation/world.js';
import { PersistentMap } from '../../../src/core/util/persistent-map.js';
import { encodeNodeState } from '../../../src/node/http/event-encoding.js';
import { returningVisitorPreferences } from '../../support/preferences.js';

const WRITES = 40;
const END_MS = 2500;
const numbers = Array.from({ length: WRITES }, (_, n) => n);

/** Each write has its own key and its own client. */
const origin: Origin = {
  seed: 1,
  capabilities: ['snapshots', 'sessions'],
  agenda: numbers.map((n) => ({
    at: 1000 + 30 * n,
    command: {
      do: 'request',
      to: 'leader',
      command: `SET k${n} = 1`,
      client: `C${n}`,
      sequence: 1,
    },
  })),
};

afterEach(() => vi.restoreAllMocks());

it('Writes, snapshots, safety checks and unsent events never copy all keys', () => {
  const toRecord = vi.spyOn(PersistentMap.prototype, 'toRecord');
  let moment = createFirstMoment(origin);
  while (moment.world.time < END_MS) moment = nextMoment(moment);
  for (const server of moment.world.servers) {
    encodeNodeState(server, 1, { paused: false, cut: [] });
    expect([server.machine.size, server.sessions.size]).toEqual([WRITES, WRITES]);
    expect(server.node.log.start).toBeGreaterThan(0);
  }
  expect(toRecord).not.toHaveBeenCalled();
});

it('The console gives keys, sessions and snapshots as plain objects, in the order of their writes', async () => {
  const api = createConsoleApi(createRaftarium(origin, returningVisitorPreferences));
  await api.advance(END_MS);
  const { machine, sessions, node } = api.world().servers[0]!;
  expect(Object.keys(machine)).toEqual(numbers.map((n) => `k${n}`));
  expect(Object.keys(sessions)).toEqual(numbers.map((n) => `C${n}`));
  expect(structuredClone(node.log.snapshot?.data)).toMatchObject({
    machine: { k0: '1' },
    sessions: { C0: { sequence: 1 } },
  });
  expect(api.world()).toBe(api.world());
});
