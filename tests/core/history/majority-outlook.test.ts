import { expect, it } from 'vitest';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import {
  firstUncommittedOwnTermIndex,
  isMajorityOutOfReach,
  majorityOutlookOf,
  type MajorityOutlook,
} from '../../../src/core/history/majority-outlook.js';
import {
  crash,
  heal,
  isolate,
  playMoves,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

const READ = { do: 'request', to: 'S1', command: 'GET x' } as const;

/** S2 alone gets S1's request at 10 ms, and its reply arrives at 20 ms. After `ms`, only S1 and S3 are left. */
const withCrashesAfter = (request: Move, ms: number): readonly Move[] => [
  isolate('S1', 'S2'),
  request,
  ms,
  heal,
  ...['S2', 'S4', 'S5'].map(crash),
];

it.each<[string, number, MajorityOutlook]>([
  ['was never sent', 5, 'out-of-reach'],
  ['is in flight', 15, 'possible'],
  ['has arrived', 25, 'possible'],
])(
  'An election, a write and a read count the reply of a crashed server that %s',
  (_, ms, outlook) => {
    const runs = [
      playMoves(withCrashesAfter(timeOut('S1'), ms), { nodes: 5 }),
      playWithLeader(withCrashesAfter(write(1), ms), { nodes: 5 }),
      playWithLeader(withCrashesAfter(READ, ms), {
        nodes: 5,
        capabilities: ['no-op', 'read-index'],
      }),
    ];
    expect(runs.map(({ world }) => majorityOutlookOf(world, 'S1'))).toEqual([
      outlook,
      outlook,
      outlook,
    ]);
  },
);

it('A reply in flight counts neither for a later entry nor for a later term', () => {
  const { world } = playWithLeader([...withCrashesAfter(write(1), 15), write(2)], { nodes: 5 });
  expect([1, 2].map((index) => majorityOutlookOf(world, 'S1', { index }))).toEqual([
    'possible',
    'out-of-reach',
  ]);
  const again = playMoves([...withCrashesAfter(timeOut('S1'), 15), timeOut('S1')], { nodes: 5 });
  expect(majorityOutlookOf(again.world, 'S1')).toBe('out-of-reach');
});

it('A split vote and a leader of an old term are refused, and not out of reach', () => {
  const runs = [
    playMoves([...['S1', 'S2', 'S3'].map(timeOut), 20]),
    playWithLeader([isolate('S1'), timeOut('S2'), 30, heal]),
  ];
  expect(runs.map(({ world }) => majorityOutlookOf(world, 'S1'))).toEqual(['refused', 'refused']);
});

const FIVE_WITH_READS = { nodes: 5, capabilities: ['no-op', 'read-index'] } as const;

it('A majority is out of reach for a crashed or unknown server, but not for a follower', () => {
  const { world } = playWithLeader([crash('S3')]);
  expect(['S2', 'S3', 'S9'].map((id) => isMajorityOutOfReach(world, id))).toEqual([
    false,
    true,
    true,
  ]);
});

it.each<Partial<Pick<Exchange, 'from' | 'phase' | 'lost' | 'abandoned'>>>([
  { from: 'S3' },
  { phase: 'silent' },
  { lost: 'cut' },
  { abandoned: true },
])('A reply does not count if its exchange has %j', (change) => {
  const { world } = playWithLeader(withCrashesAfter(write(1), 15), { nodes: 5 });
  const exchanges = world.exchanges.map((one) => ({ ...one, ...change }));
  expect(majorityOutlookOf({ ...world, exchanges }, 'S1')).toBe('out-of-reach');
});

it('A refused connection does not count as a reply', () => {
  const crashes = ['S2', 'S3', 'S4'].map(crash);
  const runs = [
    playMoves([...crashes, timeOut('S1'), 15], { nodes: 5 }),
    playWithLeader([...crashes, write(1), READ, 15], FIVE_WITH_READS),
  ];
  for (const { world } of runs) expect(majorityOutlookOf(world, 'S1')).toBe('out-of-reach');
});

it.each([write(1, 'S1'), READ])('A rejection from a later term does not support %j', (request) => {
  const moves = [isolate('S1'), timeOut('S2'), 30, heal, request, 15];
  expect(majorityOutlookOf(playWithLeader(moves, FIVE_WITH_READS).world, 'S1')).toBe('refused');
});

it('A pre-vote in flight counts for the pre-vote, but not for the election after it', () => {
  const origin = { capabilities: ['pre-vote'] } as const;
  const slow = { do: 'link', from: 'S3', to: 'S1', latency: [50, 50], loss: null } as const;
  const outlookAt = (ms: number) =>
    majorityOutlookOf(
      playMoves([slow, timeOut('S1'), ms, crash('S2'), crash('S3')], origin).world,
      'S1',
    );
  expect([15, 25].map(outlookAt)).toEqual(['possible', 'out-of-reach']);
});

it.each([15, 25])('A confirmation does not count for a read that arrives %i ms later', (ms) => {
  const { world } = playWithLeader([...withCrashesAfter(READ, ms), READ], FIVE_WITH_READS);
  expect(majorityOutlookOf(world, 'S1', { round: 2 })).toBe('out-of-reach');
});

it('Copies of an entry from an earlier term do not bring a commit within reach', () => {
  const disk = { currentTerm: 1, votedFor: null, log: [{ term: 1, command: 'SET x = 1' }] };
  const { world } = playWithLeader([crash('S2'), crash('S3')], { disks: [disk, disk, disk] });
  expect(majorityOutlookOf(world, 'S1')).toBe('out-of-reach');
});

it('A rejection by a follower whose log does not match is not a copy', () => {
  const disk = { currentTerm: 1, votedFor: null, log: [{ term: 1, command: 'SET x = 1' }] };
  const moves = [timeOut('S1'), 35, crash('S2'), crash('S3')];
  const { world } = playMoves(moves, {
    disks: [disk, { ...disk, log: [] }],
    capabilities: ['no-op'],
  });
  expect(majorityOutlookOf(world, 'S1')).toBe('out-of-reach');
});

it('A refusal counts before its reply has reached the candidate', () => {
  const { world } = playMoves([timeOut('S1'), 5]);
  const outlooks = [['S2'], ['S2', 'S3']].map((refusedBy) =>
    majorityOutlookOf(world, 'S1', { refusedBy }),
  );
  expect(outlooks).toEqual(['possible', 'refused']);
});

it('A write can succeed only through an entry from the leader’s own term', () => {
  const { world } = playWithLeader([write(1), 10, timeOut('S2'), 20, write(2, 'S2')]);
  expect(firstUncommittedOwnTermIndex(world.servers[1]!.node)).toBe(2);
});
