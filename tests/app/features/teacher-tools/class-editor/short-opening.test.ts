import { expect, it } from 'vitest';
import {
  showStops,
  stopsOf,
} from '../../../../../src/app/features/teacher-tools/class-editor/scratch-item.js';
import { stopsWithShortOpening } from '../../../../../src/app/features/teacher-tools/class-editor/short-opening.js';
import { openMovesAsItem } from '../../../../support/drafted-class.js';
import { crash, timeOut, write, type Move } from '../../../../support/short-runs.js';

const ELECT: readonly Move[] = [timeOut('S1'), 50];
const WRITE: readonly Move[] = [...ELECT, write(1), 50];

it.each<[string, readonly Move[], readonly Move[], readonly number[]]>([
  ['shortens an election and a write', WRITE, [...WRITE, crash('S1')], [0, 10, 50, 60]],
  ['keeps a write that no item has explained', ELECT, [...WRITE, crash('S1')], [0, 10]],
  ['keeps the write that is the point of the run', WRITE, WRITE, [0, 10]],
  ['keeps the election that is the point of the run', WRITE, ELECT, []],
  [
    'keeps a write after a fault',
    WRITE,
    [...ELECT, crash('S3'), write(1), 50, crash('S1')],
    [0, 10],
  ],
  ['keeps a contested election', WRITE, [timeOut('S2'), ...WRITE], []],
])('%s', async (_, earlier, moves, removedTimes) => {
  const added = await openMovesAsItem(moves);
  const kept = stopsWithShortOpening([await openMovesAsItem(earlier)], added);
  const removed = stopsOf(added).filter(
    (stop) => !kept.some(({ events }) => events === stop.events),
  );
  expect(removed.map(({ at }) => at)).toEqual(removedTimes);
});

it('keeps stops with typed text', async () => {
  const added = await openMovesAsItem(WRITE);
  const stops = stopsOf(added).with(1, { ...stopsOf(added)[1]!, why: 'Mine' });
  showStops(added, 'Mine', stops);
  expect(stopsWithShortOpening([await openMovesAsItem(ELECT)], added)[1]).toEqual(stops[1]);
});
