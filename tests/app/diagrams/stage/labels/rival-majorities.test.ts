import { expect, it } from 'vitest';
import { distanceToBox } from '../../../../../src/app/diagrams/stage/geometry.js';
import { voterGroupsOfRivalLeaders } from '../../../../../src/app/diagrams/stage/server-groups.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { en } from '../../../../../src/i18n/en/words.js';
import { placedLabelsOf } from '../../../../support/placed-labels.js';
import { playMoves } from '../../../../support/short-runs.js';

it.each([
  ['S4', 'S3'],
  ['S3', 'S4'],
])(
  'places each majority’s label nearer to its own leader if %s and %s have the same voters',
  (...leaders) => {
    const voters = ['S1', 'S3', 'S4'];
    const majorities = leaders.map((leader) => ({ leader, voters }));
    const proof = { kind: 'majorities', majorities, shared: voters } as never;
    const groups = voterGroupsOfRivalLeaders(proof, false, en);
    const geometry = layOutStage(['S1', 'S2', 'S3', 'S4'], { width: 700, height: 520 }, 16);
    const spots = geometry.spots.filter(({ id }) => leaders.includes(id));
    const labels = placedLabelsOf(playMoves([], { nodes: 4 }).world, geometry, { groups });
    const nearest = ['cool', 'warm'].map((tone) => {
      const { box } = labels.find(
        (label) => 'className' in label && label.className.includes(tone),
      )!;
      return spots.toSorted((a, b) => distanceToBox(box, a) - distanceToBox(box, b))[0]!.id;
    });
    expect(nearest).toEqual(leaders);
  },
);
