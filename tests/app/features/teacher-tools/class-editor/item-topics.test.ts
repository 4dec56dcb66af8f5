import { expect, it } from 'vitest';
import { titleOfDraft } from '../../../../../src/app/features/teacher-tools/class-editor/item-topics.js';
import { openMovesAsItem } from '../../../../support/drafted-class.js';
import { byHand, type StagedMove } from '../../../../support/staged-run.js';
import { crash, heal, isolate, restart, timeOut, write } from '../../../../support/short-runs.js';

const ELECT = [timeOut('S1'), 50];
const MISS_WRITE = [...ELECT, crash('S3'), write(1), 50];

it.each<[string, readonly StagedMove[]]>([
  ['Election', ELECT],
  ['Committed write', [...ELECT, write(1)]],
  ['Read', [...ELECT, { do: 'request', to: 'S1', command: 'GET x' }]],
  ['Lost reply', [...ELECT, write(1), 10, byHand('S2 → S1', 'drop')]],
  ['New leader', [...ELECT, write(1), 30, crash('S1')]],
  ['Catching up', [...MISS_WRITE, restart('S3')]],
  ['Candidate with an outdated log', [...MISS_WRITE, crash('S1'), restart('S3'), timeOut('S3')]],
  ['Lost write', [...ELECT, isolate('S1'), write(1), timeOut('S2'), 50, write(2), 50, heal]],
  [
    'On a majority, but not committed',
    [...ELECT, isolate('S1'), write(1), crash('S1'), heal, restart('S1'), timeOut('S1')],
  ],
])('names a run “%s”', async (title, moves) => {
  expect(titleOfDraft(await openMovesAsItem(moves), [])).toBe(title);
});

it('takes a run’s next topic if the class has the first, and numbers the first if it has all', async () => {
  const item = await openMovesAsItem([...MISS_WRITE, crash('S1'), restart('S3'), timeOut('S2')]);
  expect(titleOfDraft(item, ['New leader'])).toBe('Catching up');
  expect(titleOfDraft(item, ['New leader', 'Catching up'])).toBe('New leader (2)');
});
