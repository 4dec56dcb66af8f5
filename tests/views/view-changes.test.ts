import { expect, it } from 'vitest';
import { describeChange, pairViews, rankChanges, type ViewChange } from './view-changes.js';

function change(name: string, share: number, pixels: number): ViewChange {
  return { name, before: 'a.png', after: 'b.png', difference: { share, pixels, picture: '' } };
}

const rankedNames = (...changes: ViewChange[]) => rankChanges(changes).map(({ name }) => name);

it('ranks by the changed share when windows differ in size', () => {
  expect(rankedNames(change('laptop', 0.1, 900), change('phone', 0.2, 500))).toEqual([
    'phone',
    'laptop',
  ]);
});

it('leaves out a view only when no pixel differs', () => {
  expect(rankedNames(change('same', 0, 0), change('dot', 1e-6, 1))).toEqual(['dot']);
});

it('reports a view first when only one side has it', () => {
  const pairs = pairViews('tour', { old: 'a.png' }, { new: 'b.png' });
  expect(rankChanges([change('large', 0.9, 9), ...pairs]).map(describeChange)).toEqual([
    'tour-old: not drawn after',
    'tour-new: not drawn before',
    'large: 90.00% (9 px)',
  ]);
});
