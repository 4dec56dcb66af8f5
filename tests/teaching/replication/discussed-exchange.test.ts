import { expect, it } from 'vitest';
import { nextMoment, type Moment } from '../../../src/core/history/moment.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { discussedExchangesOf } from '../../../src/teaching/replication/discussed-exchange.js';
import { applyUserCommand } from '../../support/moments.js';
import {
  crash,
  isolate,
  playMoves,
  playWithLeader,
  restart,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';
import { formatMessageEnds } from '../../support/test-run.js';

/** Lists the messages that are discussed after a command, or else after the next event. */
function discussedAfter(before: Moment, command: SimulationCommand | null): string {
  const after = command ? applyUserCommand(before, command) : nextMoment(before);
  return discussedExchangesOf(before.world, after.world).map(formatMessageEnds).join(', ');
}

const slowTo = (to: string): Move => ({ do: 'set-latency', from: 'S1', to, ms: 40 });
const lossyToS2: Move = { do: 'link', from: 'S1', to: 'S2', latency: null, loss: 0.9 };
const transfer = (to: string): Move => ({ do: 'transfer', to });
const compact: SimulationCommand = { do: 'compact', node: 'S1' };

it.each<[string, Move[], string]>([
  ['all are alike', [], 'S1 → S2, S1 → S3'],
  ['one is slower', [slowTo('S2')], 'S1 → S3, S1 → S2'],
  ['one will be lost', [lossyToS2], 'S1 → S3, S1 → S2'],
  ['a receiver is down', [crash('S2')], 'S1 → S3, S1 → S2'],
  ['a link is cut', [isolate('S2')], 'S1 → S3'],
  ['all links are cut', [isolate('S1')], 'S1 → S2, S1 → S3'],
])(
  'The request that will arrive first leads those for a new entry when %s',
  (_, moves, expected) => {
    expect(discussedAfter(playWithLeader(moves), write(1))).toBe(expected);
  },
);

it.each<[string, Move[], SimulationCommand | null, string]>([
  ['a request before its reply', [write(1)], null, 'S1 → S2, S2 → S1'],
  ['no connection error', [crash('S2'), write(1)], null, 'S1 → S2'],
  ['a reply that commits, and not the answer to the client', [write(1), 10], null, 'S2 → S1'],
  ['no request of a client', [{ do: 'freeze', node: 'S1' }], write(1, 'S1'), ''],
  ['no message for a crash', [write(1)], crash('S3'), ''],
  ['all heartbeats if none has news', [], null, 'S1 → S2, S1 → S3'],
  [
    'only the heartbeats with news',
    [write(1), 20, crash('S2')],
    { do: 'beat', node: 'S1' },
    'S1 → S3',
  ],
  [
    'a request that bypasses a new snapshot',
    [slowTo('S3'), crash('S3'), write(1), 20],
    compact,
    'S1 → S3',
  ],
  ['new entries before the forwarded request', [write(1, 'S2')], null, 'S1 → S2, S1 → S3, S2 → S1'],
  [
    'TimeoutNow before the reply that allows it',
    [slowTo('S3'), write(1), transfer('S3'), 79],
    null,
    'S1 → S3, S3 → S1',
  ],
  [
    'vote requests before the TimeoutNow that causes them',
    [transfer('S2')],
    null,
    'S2 → S1, S2 → S3, S2 → S1, S1 → S2',
  ],
  [
    'a snapshot before the reply that calls for it',
    [crash('S2'), write(1), 20, compact, restart('S2'), 69],
    null,
    'S1 → S2, S2 → S1',
  ],
])('An event discusses %s', (_, moves, command, expected) => {
  const before = playWithLeader(moves, { capabilities: ['transfer', 'snapshots'] });
  expect(discussedAfter(before, command)).toBe(expected);
});

it('An event discusses a new attempt before the rejection that causes it', () => {
  const disks = [{ currentTerm: 1, votedFor: null, log: [{ term: 1, command: 'SET x = 1' }] }];
  expect(discussedAfter(playMoves([timeOut('S1'), 39], { disks }), null)).toBe('S1 → S2, S2 → S1');
});

it('An event discusses the message that the user drops', () => {
  const before = playWithLeader([write(1)]);
  const { id } = before.world.exchanges.find(({ to }) => to === 'S3')!;
  expect(discussedAfter(before, { do: 'drop', exchange: id })).toBe('S1 → S3');
});
