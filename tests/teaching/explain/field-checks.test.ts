import { expect, it } from 'vitest';
import { nextMoment } from '../../../src/core/history/moment.js';
import { fieldChecksOf } from '../../../src/teaching/explain/field-checks.js';
import {
  isolate,
  heal,
  playWithLeader,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

it.each<[string, Move[], object]>([
  ['an acknowledgement', [write(1), 19], { term: true, success: true }],
  ['a vote', [timeOut('S2'), 19], { term: true, voteGranted: true }],
  [
    'a reply with a later term, whose other fields are never read',
    [
      isolate('S2', 'S3'),
      timeOut('S2'),
      30,
      { do: 'kill', node: 'S2' },
      heal,
      { do: 'cut', from: 'S1', to: 'S2' },
      write(1),
      19,
    ],
    { term: false },
  ],
])('The checked fields of %s', (_, moves, checks) => {
  const before = playWithLeader(moves);
  const [reply] = before.world.exchanges;
  expect(fieldChecksOf(reply!, before.world, nextMoment(before).world)).toEqual(checks);
});

it('A vote is checked against the log that a bug has left to a leader that steps down', () => {
  const before = playWithLeader([
    { do: 'mistake', mistake: 'log-cut-on-stepping-down', node: 'S1' },
    { do: 'kill', node: 'S3' },
    { do: 'cut', from: 'S1', to: 'S2' },
    write(1),
    5,
    timeOut('S2'),
    9,
  ]);
  const request = before.world.exchanges.find(({ from, to }) => from === 'S2' && to === 'S1');
  expect(fieldChecksOf(request!, before.world, nextMoment(before).world)).toEqual({
    term: true,
    candidateId: true,
    lastLogTerm: true,
    lastLogIndex: true,
  });
});
