import { expect, it } from 'vitest';
import type { Origin } from '../../../src/core/simulation/world.js';
import {
  findEndOfOpening,
  listDecisionKinds,
  startOfClusterAt,
} from '../../../src/teaching/story/opening.js';
import { crash, timeOut, write } from '../../support/short-runs.js';
import { byHand, deliverAll, stageRun, type StagedMove } from '../../support/staged-run.js';

type Moves = readonly StagedMove[];

const ELECT: Moves = [timeOut('S1'), 50];
const WRITE: Moves = [...ELECT, write(1), 50];
const NEW_CLUSTER = { do: 'cluster', nodes: 5, preset: 'figure-2' } as const;

/** Returns the time at which a run starts after an earlier one, and the length of the leader's log there. */
function startOf(earlier: Moves, moves: Moves, origin?: Partial<Origin>, fromMs?: number): string {
  const [first, run] = [stageRun(earlier), stageRun(moves, origin)];
  const shown = new Set(listDecisionKinds(first.at(0, 0), first.branch(0).tip));
  const from = fromMs === undefined ? run.at(0, 0) : run.atTime(0, fromMs);
  const { time, servers } = findEndOfOpening(run, 0, from, shown).world;
  return `${time} ms, log ${servers[0]!.node.log.length}`;
}

it.each<[string, Moves, Moves, string]>([
  ['after an election and a write', WRITE, [...WRITE, crash('S1')], '70 ms, log 1'],
  [
    'before the first of several faults',
    WRITE,
    [...ELECT, crash('S3'), write(1), 50, crash('S1')],
    '40 ms, log 0',
  ],
  [
    'before a forced second election',
    WRITE,
    [...ELECT, timeOut('S2'), 50, crash('S3')],
    '40 ms, log 0',
  ],
  [
    'before a write that the fault interrupts',
    WRITE,
    [...ELECT, write(1), 10, crash('S1')],
    '40 ms, log 0',
  ],
  [
    'before a write that a follower lacks',
    WRITE,
    [...ELECT, write(1), byHand('S1 → S2'), byHand('S2 → S1'), crash('S1')],
    '40 ms, log 0',
  ],
  ['before a write that no item has shown', ELECT, [...WRITE, crash('S1')], '40 ms, log 0'],
  ['before the write that is its point', WRITE, WRITE, '40 ms, log 0'],
  [
    'before a write by hand that is its point',
    WRITE,
    [...ELECT, write(1), deliverAll, deliverAll, deliverAll],
    '40 ms, log 0',
  ],
  ['at its beginning if it has no action', WRITE, [400], '0 ms, log 0'],
  ['at an election that is its point', WRITE, ELECT, '0 ms, log 0'],
  ['at a contested election', WRITE, [timeOut('S2'), ...WRITE, crash('S1')], '0 ms, log 0'],
  ['at its beginning if it is the first item', [], [...WRITE, crash('S1')], '0 ms, log 0'],
  [
    'at its last cluster if it is the first item',
    [],
    [NEW_CLUSTER, ...WRITE, NEW_CLUSTER, ...WRITE],
    '100 ms, log 0',
  ],
  [
    'after the opening of its last cluster',
    WRITE,
    [crash('S2'), 100, NEW_CLUSTER, ...WRITE, crash('S1')],
    '170 ms, log 1',
  ],
])('A run starts %s', (_, earlier, moves, expected) => {
  expect(startOf(earlier, moves)).toBe(expected);
});

it.each(['pre-vote', 'no-op'] as const)(
  'An election with %s is shown after one without',
  (name) => {
    expect(startOf(WRITE, [...WRITE, crash('S1')], { capabilities: [name] })).toBe('0 ms, log 0');
  },
);

it('An event belongs to the cluster that began last', () => {
  const branch = stageRun([timeOut('S1'), NEW_CLUSTER, timeOut('S1'), NEW_CLUSTER]).branch(0);
  expect([1, 2, 3, 4].map((event) => startOfClusterAt(branch, event))).toEqual([0, 2, 2, 4]);
});

it('A continued run does not go back to the start of its cluster', () => {
  const moves = [NEW_CLUSTER, ...WRITE, crash('S1'), 50, crash('S2')];
  expect(startOf([], moves, {}, 90)).toBe('70 ms, log 1');
});
