import { mean, range } from 'd3';
import type { VoterChange } from '../../../teaching/explain/members/voter-change.js';
import { scaleBox, type Box, type StageGeometry } from '../../diagrams/stage/geometry.js';
import { STAGE_MARGIN_EM, createIsBoxFree } from '../../diagrams/stage/label-placement.js';

/** The place of a set's count, in px. A small one has no room to list the servers. */
export interface VoterCountBox extends Box {
  readonly isSmall: boolean;
}

/* All lengths here are in em. */
const SMALL_SIZE = { width: 5.5, height: 2.3, isSmall: true };
const LINE_SIZE = { width: 9.4, height: 1.3, isSmall: true };

/** A long list of servers takes two lines. */
const fullSizeFor = (servers: number) => ({
  width: servers <= 3 ? 10 : 11.4,
  height: servers <= 4 ? 3.6 : 4.7,
  isSmall: false,
});

/** Places the two counts at the stage's edges, if possible each on the side of its set, or else as two lines at the top left. */
export function placeVoterCountLabels(
  { width, height, em, spots, outerRadius, centre, tabs }: StageGeometry,
  change: VoterChange,
): readonly VoterCountBox[] {
  const room = { width: width / em, height: height / em };
  const points = spots.map(({ x, y }) => ({ x: x / em, y: y / em }));
  const isFree = createIsBoxFree({
    room,
    tabs: scaleBox({ x: 0, y: 0, width: 0, height: 0, ...tabs }, 1 / em),
    points,
    reach: outerRadius / em,
  });
  const boxesOf = (key: 'labelBox' | 'noteBox') =>
    spots.flatMap((spot) => spot[key] ?? []).map((box) => scaleBox(box, 1 / em));
  const [taken, notes]: [Box[], Box[]] = [boxesOf('labelBox'), boxesOf('noteBox')];
  const [oldX = 0, newX = 0] = change.map((set) =>
    mean(spots, ({ id, x }) => (set.includes(id) ? x : undefined)),
  );
  const middles = range(0, room.height, 0.25).toSorted(
    (a, b) => Math.abs(a - centre.y / em) - Math.abs(b - centre.y / em),
  );
  const boxes = change.map((set, i) => {
    const isRight = (i === 0) === oldX >= newX;
    const findPlace = (size: typeof SMALL_SIZE, onRight: boolean, avoided: readonly Box[]) => {
      const x = onRight ? room.width - STAGE_MARGIN_EM - size.width : STAGE_MARGIN_EM;
      const obstacles = [...taken, ...avoided];
      return middles
        .map((y) => ({ ...size, x, y: y - size.height / 2 }))
        .find((box) => isFree(box, obstacles));
    };
    const box =
      findPlace(fullSizeFor(set.length), isRight, notes) ??
      findPlace(fullSizeFor(set.length), isRight, []) ??
      findPlace(SMALL_SIZE, isRight, notes) ??
      findPlace(SMALL_SIZE, !isRight, notes);
    if (box !== undefined) taken.push(box);
    return box;
  });
  const allFit = boxes.every((box) => box !== undefined);
  return boxes.map((box, i) => {
    const y = (tabs?.height ?? 0) / em + i * (LINE_SIZE.height + 0.1);
    return scaleBox(allFit && box ? box : { ...LINE_SIZE, x: STAGE_MARGIN_EM, y }, em);
  });
}
