import { describe, expect, it } from 'vitest';
import { isolate, playWithLeader, write, heal, type Move } from '../../../support/short-runs.js';
import { kindsOf, outcomesOf } from './examples.js';

const read = (to = 'S1', mode?: 'local') =>
  ({ do: 'request', to, command: 'GET x', ...(mode && { read: mode }) }) as const;

/** The answers to requests that a leader commits together after a partition. */
const lastKindsOf = (...requests: Move[]) =>
  kindsOf(playWithLeader([isolate('S1'), ...requests, 30, heal, 300])).slice(-2);

describe('A read', () => {
  it('through the log is served by its commit, and is no write', () => {
    expect(outcomesOf(playWithLeader([write(1), 30, read(), 30])).slice(1)).toMatchObject([
      {
        kind: 'served-read',
        node: 'S1',
        by: 'committed',
        start: { at: 80 },
        result: { key: 'x', value: '1' },
      },
    ]);
  });

  it('is served in its own event if the server asks nobody', () => {
    const moment = playWithLeader([read('S2', 'local')], { capabilities: ['no-op', 'read-index'] });
    expect(outcomesOf(moment)).toMatchObject([
      { node: 'S2', by: 'read-locally', event: moment.world.events },
    ]);
  });

  it('that a follower forwards gets its result when the reply arrives', () => {
    expect(outcomesOf(playWithLeader([read('S2'), 60]))).toMatchObject([
      { kind: 'served-read', node: 'S1', by: 'committed', result: null },
      { kind: 'served-read', node: 'S1', by: 'committed', result: { value: null } },
    ]);
  });

  it('is stuck at a leader without a majority', () => {
    expect(outcomesOf(playWithLeader([isolate('S1'), read()]))).toMatchObject([
      { kind: 'stuck-read', leader: 'S1', key: 'x', reason: 'no-majority' },
    ]);
  });

  it('comes after an earlier write of the same commit, and before a later one', () => {
    expect(lastKindsOf(read(), write(1))).toEqual(['served-read', 'committed-write']);
    expect(lastKindsOf(write(1), read())).toEqual(['committed-write', 'served-read']);
  });
});
