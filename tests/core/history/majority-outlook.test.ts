import { expect, it } from 'vitest';
import {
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
