import { expect, it } from 'vitest';
import { findLeader } from '../../../src/core/simulation/world.js';
import { findTakeoverCause } from '../../../src/teaching/episodes/takeover-cause.js';
import {
  crash,
  cutOneWay,
  playWithLeader,
  restart,
  setTimer,
  timeOut,
  write,
  type Move,
} from '../../support/short-runs.js';

/** S3 misses a write, so it cannot win. */
const S3_IS_BEHIND: readonly Move[] = [crash('S3'), write(1), 50];
const S2_TIMES_OUT: readonly Move[] = [setTimer('S2', 5), 40];

it.each<[string, readonly Move[], object]>([
  ['the crash', [crash('S1'), ...S2_TIMES_OUT], { kind: 'crash', leader: 'S1' }],
  ['the freeze', [{ do: 'freeze', node: 'S1' }, ...S2_TIMES_OUT], { kind: 'freeze' }],
  ['the winner’s forced timeout', [timeOut('S2'), 40], { kind: 'forced-timeout', node: 'S2' }],
  [
    'the crash, and not the forced timeout of a loser',
    [...S3_IS_BEHIND, crash('S1'), restart('S3'), timeOut('S3'), 40, ...S2_TIMES_OUT],
    { kind: 'crash' },
  ],
  [
    'the loser whose term has deposed the leader',
    [...S3_IS_BEHIND, restart('S3'), timeOut('S3'), 40, ...S2_TIMES_OUT],
    { kind: 'refused-election', node: 'S3' },
  ],
  [
    'the heartbeat that a cut link has lost',
    [cutOneWay('S1', 'S2'), setTimer('S2', 100), 140],
    { kind: 'missed-heartbeat', missed: { cause: 'cut-link' } },
  ],
])('puts the takeover by S2 down to %s', (_, moves, expected) => {
  const moment = playWithLeader(moves);
  const { id, currentTerm } = findLeader(moment.world)!.node;
  expect(id).toBe('S2');
  expect(
    findTakeoverCause(moment, { node: 'S1', term: 1 }, { node: id, term: currentTerm }),
  ).toMatchObject(expected);
});
