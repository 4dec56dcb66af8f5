import { cross, polygonContains, range } from 'd3';
import { expect, it } from 'vitest';
import { layOutMembership } from '../../../src/app/features/members/membership-layout.js';
import { distanceToBox, boxesCollide } from '../../../src/app/diagrams/stage/geometry.js';

const PHONE = { width: 390, height: 213 };
const STAGES = [PHONE, { width: 738, height: 400 }, { width: 415, height: 330 }];

/** A layout for numbers of servers that leave, stay, join and stand apart. */
function layoutOf([leave = 0, stay = 0, join = 0, out = 0]: readonly number[], size = PHONE) {
  const ids = range(leave + stay + join + out).map((i) => `S${i + 1}`);
  const change = [ids.slice(0, leave + stay), ids.slice(leave, leave + stay + join)] as const;
  const outsiders = ids.slice(leave + stay + join);
  return {
    ids,
    change,
    ...layOutMembership(ids, size, 14, { change, outsiders, isCompact: false }),
  };
}

const TYPICAL_CHANGES = [
  [2, 1, 2],
  [1, 2, 1, 1],
  [0, 3, 1, 1],
  [1, 2, 0],
  [0, 1, 1],
  [1, 4, 0],
  [2, 0, 2],
];

it.each(cross(TYPICAL_CHANGES, STAGES))(
  'The membership layout for %j in %j outlines exactly the servers of each set, without overlaps',
  (numbers, size) => {
    const { change, spots, sets, tags, outerRadius } = layoutOf(numbers, size);
    const enclosed = sets.map(({ outline }) => {
      const corners = (outline ?? []).map(({ x, y }): [number, number] => [x, y]);
      return spots
        .filter(({ x, y }) =>
          [-outerRadius, outerRadius].every((by) => polygonContains(corners, [x + by * 0.95, y])),
        )
        .map(({ id }) => id);
    });
    expect(enclosed).toEqual(change);
    const boxes = [
      ...tags.values(),
      ...spots.flatMap(({ labelBox }) => labelBox ?? []),
      ...sets.map(({ head }) => head),
    ];
    const misplaced = boxes.filter(
      (box) =>
        box.x < 0 ||
        box.x + box.width > size.width + 1 ||
        box.y + box.height > size.height ||
        boxes.some((other) => other !== box && boxesCollide(box, other, -0.1)) ||
        spots.some((spot) => distanceToBox(box, spot) < (spot.size?.disc ?? outerRadius) - 0.1),
    );
    expect(misplaced).toEqual([]);
  },
);

it.each([[[5, 2, 5]], [[1, 0, 0, 8]], [[3, 0, 0]]])(
  'The membership layout for %j fits every server and both tallies on a phone',
  (numbers) => {
    const { ids, spots, sets } = layoutOf(numbers);
    const inside = spots.filter((spot) => distanceToBox({ x: 0, y: 0, ...PHONE }, spot) === 0);
    expect(inside.map(({ id }) => id)).toEqual(ids);
    expect(sets).toHaveLength(2);
  },
);
