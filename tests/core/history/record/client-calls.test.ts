import { describe, expect, it } from 'vitest';
import type { Fact, FactOfKind } from '../../../../src/core/simulation/facts.js';
import {
  hasFailed,
  needsRetry,
  NO_CLIENT_CALLS,
  recentCalls,
} from '../../../../src/core/history/record/client-calls.js';
import { withClientFact } from '../../../../src/core/history/record/update-calls.js';
import {
  crash,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../../support/short-runs.js';

const send = (command: string, to = 'S1', more = {}): Move => ({
  do: 'request',
  to,
  command,
  ...more,
});
const READ = send('GET x', 'S3', { read: 'local' });
const SESSIONS = { capabilities: ['sessions'] } as const;
const lastCall = (...run: Parameters<typeof playWithLeader>) =>
  recentCalls(playWithLeader(...run).record.calls).at(-1)!;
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

it('Only the forwarded call names the leader', () => {
  const { open } = playWithLeader([write(1), write(2, 'S2')]).record.calls;
  expect(open.map(({ forwardedTo }) => forwardedTo)).toEqual([null, 'S1']);
});

type Answer = FactOfKind<'client-answered'>['answer'];
/** A fact, or a number of ms that pass. */
type Step = (Fact & { readonly isAutomatic?: boolean }) | number;

const ask = (command: string, more = {}): Step => ({
  kind: 'client-asked',
  call: 0,
  node: 'S1',
  command,
  ...more,
});
const reply = (answer: Answer, call = 0): Step => ({
  kind: 'client-answered',
  call,
  node: 'S1',
  command: '',
  answer,
});
const ok = (index: number, result: string | null, call = 0) =>
  reply({ index, term: 1, result }, call);
const [SET, REFUSAL, TIMEOUT] = [
  ask('SET x = 1'),
  reply({ error: 'no-leader' }),
  reply({ failure: 'timed-out' }),
];
const AUTOMATIC = { isAutomatic: true };
const reads = (count: number) =>
  Array.from({ length: count }, () => [ask('GET y'), ok(1, null)]).flat();

/** The recent calls in a cluster with sessions, if each fact is an event of its own. */
function callsAfter(...steps: readonly Step[]) {
  const { world, deliveries } = playMoves([], SESSIONS);
  let [calls, time] = [NO_CLIENT_CALLS, 0];
  for (const [events, step] of steps.entries()) {
    const now = { world: { ...world, time, events }, deliveries };
    if (typeof step === 'number') time += step;
    else calls = withClientFact(calls, step, now, step.isAutomatic ?? false);
  }
  return recentCalls(calls);
}

it.each<[string, boolean, boolean, Step]>([
  ['is open', false, false, 0],
  ['has a result', false, false, ok(1, '1')],
  ['was refused', true, false, REFUSAL],
  ['timed out', true, true, TIMEOUT],
  ['has an unknown outcome', true, true, reply({ error: 'outcome-unknown' })],
  ['did not hear from the leader', true, true, reply({ error: 'unreachable' })],
])('A call that %s has failed: %s, and is unanswered: %s', (_, failed, unanswered, end) => {
  const call = callsAfter(SET, end)[0]!;
  expect([hasFailed(call), needsRetry(call)]).toEqual([failed, unanswered]);
});

it('An answer to an unknown call is ignored', () => {
  expect(callsAfter(REFUSAL)).toEqual([]);
});

it('Only the last 100 calls that ended are recent', () => {
  expect(callsAfter(...reads(102))).toHaveLength(100);
});

it.each([{}, AUTOMATIC])(
  'With sessions, a retry has the number of its first attempt: %j',
  (more) => {
    const requests = [1, 2, 1].map((sequence) => ask('DEL x', { ...by('Ann', sequence), ...more }));
    expect(callsAfter(...requests).map(({ number }) => number)).toEqual([0, 1, 0]);
  },
);

it.each<[string, boolean, readonly Step[]]>([
  ['after a success', false, [ok(1, '1'), SET]],
  ['1500 ms after a refusal', true, [REFUSAL, 1500, SET]],
  ['1501 ms after a refusal', false, [REFUSAL, 1501, SET]],
  ['long after a refused retry', true, [TIMEOUT, SET, REFUSAL, 9000, SET]],
  ['long after a timeout and 99 reads', true, [TIMEOUT, ...reads(99), 9000, SET]],
  ['automatically', false, [TIMEOUT, ask('SET x = 1', AUTOMATIC)]],
])('A command that is sent again %s is a retry: %s', (_, isRetry, steps) => {
  expect(callsAfter(SET, ...steps).at(-1)?.retryOf !== null).toBe(isRetry);
});

it.each<[string, boolean, readonly Step[]]>([
  ['a later read', false, [ask('GET x'), ok(2, '2')]],
  ['an ADD that changed nothing', false, [ask('ADD x 1'), ok(2, null)]],
  ['a write and then a failure', true, [ask('SET x = 2'), ok(2, '2'), SET, TIMEOUT]],
  ['a late reply to an older write', false, [ask('GET y'), ok(3, null), ask('DEL x'), ok(0, null)]],
])('A read of the first write after %s is stale: %s', (_, isStale, steps) => {
  expect(callsAfter(...steps, ask('GET x'), ok(1, '1')).at(-1)?.end?.isStale).toBe(isStale);
});

it('Neither a read nor a write is stale if they overlap', () => {
  const calls = callsAfter(ask('GET x', { call: 1 }), SET, ok(1, '1'), ok(0, null, 1));
  expect(calls.map(({ end }) => end?.isStale)).toEqual([false, false]);
});

it('A read that finds nothing is not stale after a DEL', () => {
  expect(callsAfter(ask('DEL x'), ok(2, '1'), ask('GET x'), ok(0, null))[1]?.end?.isStale).toBe(
    false,
  );
});
