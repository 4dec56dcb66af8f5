// @module-tag slow
import { expect, it } from 'vitest';
import { describeMajorityPair } from '../../src/app/features/controls/members/majority-pair-quiz.js';
import {
  createMajorityPair,
  withServerPicked,
} from '../../src/app/features/controls/members/majority-pair.js';
import { words } from '../support/words.js';

it.each([3, 4, 5])('names the overlap exactly when both groups are majorities of %i', (size) => {
  const ids = Array.from({ length: size }, (_, i) => `S${i + 1}`);
  const idsOf = (bits: number) => ids.filter((_, i) => bits & (1 << i));
  const subsets = Array.from({ length: 2 ** size }, (_, bits) => bits);
  const needed = size === 3 ? 2 : 3;
  const { majorities } = words.members;
  for (const first of subsets.filter((bits) => idsOf(bits).length === needed))
    for (const second of subsets) {
      const pair = [...idsOf(first), ...idsOf(second)].reduce(
        withServerPicked,
        createMajorityPair(ids),
      );
      expect(describeMajorityPair(pair, majorities).slice(1)).toEqual(
        idsOf(second).length < needed
          ? [majorities.pickSecond, majorities.avoid(idsOf(first))]
          : [
              majorities.shared(idsOf(first & second)),
              majorities.always(idsOf(~first).length, needed),
            ],
      );
    }
});
