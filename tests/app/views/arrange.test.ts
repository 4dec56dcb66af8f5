import { cross, polygonContains, range } from 'd3';
import { expect, it } from 'vitest';
import { arrange } from '../../../src/app/features/members/arrange.js';
import { distance, meet } from '../../../src/app/diagrams/stage/geometry.js';

const PHONE = { width: 390, height: 213 };
const STAGES = [PHONE, { width: 738, height: 400 }, { width: 415, height: 330 }];

/** A layout for numbers of servers that leave, stay, join and stand apart. */
function layoutOf([leave = 0, stay = 0, join = 0, out = 0]: readonly number[], size = PHONE) {
  const ids = range(leave + stay + join + out).map((i) => `S${i + 1}`);
  const change = [ids.slice(0, leave + stay), ids.slice(leave, leave + stay + join)] as const;
  const aside = ids.slice(leave + stay + join);
  return { ids, change, ...arrange(ids, size, 14, { change, aside, isBare: false }) };
}

const USUAL = [
  [2, 1, 2],
  [1, 2, 1, 1],
  [0, 3, 1, 1],
  [1, 2, 0],
  [0, 1, 1],
  [1, 4, 0],
  [2, 0, 2],
];

it.each(cross(USUAL, STAGES))(
  'The membership layout for %j in %j outlines exactly the servers of each set, without overlaps',
  (numbers, size) => {
    const { change, spots, sets, tags, reach } = layoutOf(numbers, size);
    const enclosed = sets.map(({ outline }) => {
      const corners = (outline ?? []).map(({ x, y }): [number, number] => [x, y]);
      return spots
        .filter(({ x, y }) =>
          [-reach, reach].every((by) => polygonContains(corners, [x + by * 0.95, y])),
        )
        .map(({ id }) => id);
    });
    expect(enclosed).toEqual(change);
    const boxes = [
      ...tags.values(),
      ...spots.flatMap(({ seat }) => seat ?? []),
      ...sets.map(({ head }) => head),
    ];
    const wrong = boxes.filter(
      (box) =>
        box.x < 0 ||
        box.x + box.width > size.width + 1 ||
        box.y + box.height > size.height ||
        boxes.some((other) => other !== box && meet(box, other, -0.1)) ||
        spots.some((spot) => distance(box, spot) < (spot.size?.disc ?? reach) - 0.1),
    );
    expect(wrong).toEqual([]);
  },
);

it.each([[[5, 2, 5]], [[1, 0, 0, 8]], [[3, 0, 0]]])(
  'The membership layout for %j fits every server and both tallies on a phone',
  (numbers) => {
    const { ids, spots, sets } = layoutOf(numbers);
    const inside = spots.filter((spot) => distance({ x: 0, y: 0, ...PHONE }, spot) === 0);
    expect(inside.map(({ id }) => id)).toEqual(ids);
    expect(sets).toHaveLength(2);
  },
);
