import { expect, it } from 'vitest';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { visibleTallies } from '../../../../../src/teaching/annotations/server-annotations.js';
import { placedLabelsOf } from '../../../../support/placed-labels.js';
import { playMoves, timeOut } from '../../../../support/short-runs.js';

it.each([
  ['open', false],
  ['split', true],
  ['lost', true],
] as const)('Each tally that is %s is one row of ballots without words', (result, hasFailed) => {
  const { world } = playMoves([timeOut('S1'), timeOut('S2')]);
  const geometry = layOutStage(['S1', 'S2', 'S3'], { width: 700, height: 400 }, 14);
  const [first, second] = visibleTallies(world, null, null);
  const tallies = [
    { ...first!, result },
    { ...second!, result },
  ];
  const rows = placedLabelsOf(world, geometry, { tallies }).filter(({ kind }) => kind === 'tally');
  const ballots = [{ state: 'counted' }, { state: 'pending' }, { state: 'pending' }];
  const row = { forms: [{ lines: [{ ballots, hasFailed }] }] };
  expect(rows).toMatchObject([row, row]);
});
