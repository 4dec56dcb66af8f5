import { expect, it } from 'vitest';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { placedLabelsOf } from '../../../../support/placed-labels.js';
import { playMoves, timeOut, type Move } from '../../../../support/short-runs.js';

/** Names the labels around the leader S3 when its group has a large note. */
function labelsOn(width: number, height: number, em: number, ...moves: Move[]): readonly string[] {
  const { world } = playMoves([timeOut('S3'), 50, ...moves], { nodes: 5 });
  const geometry = layOutStage(
    world.servers.map(({ id }) => id),
    { width, height },
    em,
  );
  const forms = [{ lines: [], width: 7.3, height: 3.45 }];
  return placedLabelsOf(world, geometry, {
    groups: [{ ids: ['S2', 'S3'], tone: 'cool', forms, description: '' }],
    hasCaptionNotes: true,
  }).map(({ kind, owner }) => [kind, ...owner.ids].join(' '));
}

it('A group’s note moves away from a leader’s role when there is room', () => {
  expect(labelsOn(796, 365, 22)).toEqual(['group S2 S3', 'caption S3']);
});

it('A leader’s role hides a note without another place only during an election', () => {
  expect(labelsOn(390, 154, 14)).toEqual(['group S2 S3']);
  expect(labelsOn(390, 154, 14, timeOut('S4'))).toContain('caption S3');
});
