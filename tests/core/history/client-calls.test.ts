import { describe, expect, it } from 'vitest';
import { recentCalls } from '../../../src/core/history/client-calls.js';
import {
  crash,
  isolate,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const send = (command: string, to = 'S1', more = {}): Move => ({
  do: 'request',
  to,
  command,
  ...more,
});
const READ = send('GET x', 'S3', { read: 'local' });
const SESSIONS = { capabilities: ['sessions'] } as const;
const lastCall = (...run: Parameters<typeof playWithLeader>) =>
  recentCalls(playWithLeader(...run).calls).at(-1)!;
const by = (client: string, sequence = 1) => ({ client, sequence });

describe('A read at a server that has only the first write', () => {
  const start = [send('SET x = 1', 'S1', by('Ann')), 200, isolate('S3')];

  it.each([
    ['SET x = 2', true],
    ['DEL x', true],
    ['SET x = 1', false],
    ['SET y = 2', false],
  ])('after %s is stale: %s', (command, isStale) => {
    expect(lastCall([...start, send(command), 50, READ]).end).toMatchObject({ isStale });
  });

  it('is stale only if it was sent after the reply to the later write', () => {
    expect([19, 20].map((ms) => lastCall([...start, write(2), ms, READ]).end?.isStale)).toEqual([
      false,
      true,
    ]);
  });

  it('is not stale if the newest write has restored the value', () => {
    expect(lastCall([...start, write(2), write(1), 90, READ]).end?.isStale).toBe(false);
  });

  it('is still stale after a retry of the first write, and a read at the leader is not', () => {
    const moves = [...start, write(2), 50, start[0]!, 50];
    expect(lastCall([...moves, READ], SESSIONS).end?.isStale).toBe(true);
    expect(lastCall([...moves, send('GET x'), 50], SESSIONS).end?.isStale).toBe(false);
  });

  it('is not stale because of a write to an earlier cluster', () => {
    const cluster = { do: 'cluster', nodes: 3, preset: 'figure-2' } as const;
    expect(lastCall([...start, cluster, timeOut('S1'), 50, READ]).end?.isStale).toBe(false);
  });
});

it.each<[string, readonly Move[], string, boolean]>([
  ['Ann sends it', [], 'Ann', true],
  ['Bob sends it', [], 'Bob', false],
  ['Ann sends it much later', [3000], 'Ann', true],
  ['Ann has written something else', [send('SET y = 1', 'S1', by('Ann')), 1000], 'Ann', true],
  ['Ann wrote something else long ago', [send('SET y = 1', 'S1', by('Ann')), 2000], 'Ann', false],
])(
  'Without sessions, Ann’s failed command is retried if %s, or not',
  (_, between, name, isRetry) => {
    const failure = [crash('S3'), send('SET x = 1', 'S3', by('Ann')), 30];
    expect(
      lastCall([...failure, ...between, send('SET x = 1', 'S1', by(name))]).retryOf !== null,
    ).toBe(isRetry);
  },
);

it('A forwarded call names the leader, and ends when the follower replies', () => {
  expect(lastCall([write(1, 'S2'), 90])).toMatchObject({
    at: 50,
    forwardedTo: 'S1',
    end: { at: 90 },
  });
});
