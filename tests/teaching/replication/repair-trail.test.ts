import { expect, it } from 'vitest';
import type { Moment } from '../../../src/core/history/moment.js';
import type { Exchange } from '../../../src/core/simulation/exchange.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { repairTrailOf } from '../../../src/teaching/replication/repair-trail.js';
import { crash, playMoves, timeOut, type Move } from '../../support/short-runs.js';

const log = [1, 2, 3].map((value) => ({ term: 1, command: `SET x = ${value}` }));

/** S1 alone has three entries, and leads from 20 ms on. It lowers nextIndex at 40, 60 and 80 ms, and succeeds at 100 ms. */
const repair = (...moves: Move[]) =>
  playMoves([timeOut('S1'), ...moves], { disks: [{ currentTerm: 1, votedFor: null, log }] });
const requestAt = (time: number) => repair(time).world.exchanges.findLast(({ to }) => to === 'S2')!;

it.each<[string, number, Move[], number[]]>([
  ['is empty before the first rejection', 20, [20], []],
  ['begins with the first guess', 40, [40], [4, 3]],
  ['includes later steps while the search is open', 20, [60], [4, 3, 2]],
  ['stays with the request that ended the search', 80, [100], [4, 3, 2, 1]],
  ['is empty for a later heartbeat', 120, [120], []],
  ['is empty for a vote request', 0, [60], []],
  ['is empty after the sender has crashed', 40, [40, crash('S1')], []],
])('The trail %s', (_, sentAt, moves, trail) => {
  expect(repairTrailOf(repair(...moves), requestAt(sentAt))).toEqual(trail);
});

it.each([
  ['a snapshot', { request: { term: 2, lastIncludedIndex: 3 } }, [4, 3]],
  ['a request of an earlier term', { request: { term: 1, entries: [], prevLogIndex: 2 } }, []],
  ['an unknown sender', { from: 'S9' }, []],
])('The trail of %s after one rejection', (_, change, trail) => {
  expect(repairTrailOf(repair(40), { ...requestAt(40), ...change } as Exchange)).toEqual(trail);
});

const lowered = (before: number, nextIndex: number, node = 'S1', follower = 'S2') =>
  ({ kind: 'next-index-lowered', node, follower, before, nextIndex }) as Fact;
const elected = (node: string) => ({ kind: 'became-leader', node }) as Fact;
const others = (length: number) =>
  Array.from({ length }, () => ({ kind: 'snapshot-sent', node: 'S1', follower: 'S2' }) as Fact);

it.each<[string, Fact[], number[]]>([
  ['passes over another follower', [lowered(9, 8, 'S1', 'S3')], [8, 7, 3]],
  ['passes over another leader', [elected('S3'), lowered(9, 8, 'S3')], [8, 7, 3]],
  ['passes over 498 other facts', others(498), [8, 7, 3]],
  ['ends at 499 other facts', others(499), [7, 3]],
  ['ends at the election of the sender', [elected('S1')], [7, 3]],
  ['ends at the start of the cluster', [{ kind: 'cluster-begun' } as Fact], [7, 3]],
  ['ends at a step of an earlier repair', [lowered(4, 3)], [7, 3]],
])('Between two steps, the trail %s', (_, between, trail) => {
  const { world } = repair(40);
  const feed = [lowered(8, 7), ...between, lowered(7, 3)].reduce<Moment['feed']>(
    (list, fact) => list.append({ at: 0, event: 0, fact }),
    playMoves([]).feed,
  );
  expect(repairTrailOf({ world, feed }, requestAt(40))).toEqual(trail);
});
