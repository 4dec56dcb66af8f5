import { min } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  boxCenterOf,
  distanceToBox,
  type StageGeometry,
} from '../../../../../src/app/diagrams/stage/geometry.js';
import {
  candidateLabelPositions,
  createIsBesideServer,
  type LabelAnchor,
} from '../../../../../src/app/diagrams/stage/labels/label-candidates.js';
import { stageWith } from '../../../../support/plain-stage.js';

/** Lists the places of a label that is 40 by 10 px, the best first. */
const placesOf = (at: LabelAnchor['at'], ids: string, stage: StageGeometry) =>
  candidateLabelPositions({ at, ids: ids.split(' ') }, { width: 4, height: 1 }, stage).map(
    ({ box }) => box,
  );

/** Checks a label of 10 by 10 px with its top left corner at this point. */
const isBesideS1 = (stage: StageGeometry, x: number, y: number): boolean =>
  createIsBesideServer(stage.spots[0]!, stage)({ x, y, width: 10, height: 10 });

describe('A server’s label must not', () => {
  const alone = stageWith([300, 200]);

  it('cover the server', () => {
    expect(isBesideS1(alone, 329, 195)).toBe(false);
    expect(isBesideS1(alone, 331, 195)).toBe(true);
  });

  it('cover the rays above the server', () => {
    expect(isBesideS1(alone, 295, 153)).toBe(false);
    expect(isBesideS1(alone, 295, 151)).toBe(true);
  });

  it.each([
    ['left', [1, 195], [2, 195]],
    ['right', [589, 195], [588, 195]],
    ['top', [295, 2], [295, 3]],
    ['bottom', [295, 388], [295, 387]],
  ] as const)('touch the %s edge of the stage', (_, [x, y], [freeX, freeY]) => {
    expect(isBesideS1(alone, x, y)).toBe(false);
    expect(isBesideS1(alone, freeX, freeY)).toBe(true);
  });

  it('cover the tabs', () => {
    const stage = { ...alone, tabs: { width: 100, height: 30 } };
    expect(isBesideS1(stage, 99, 29)).toBe(false);
    expect([isBesideS1(stage, 100, 29), isBesideS1(stage, 99, 30)]).toEqual([true, true]);
  });

  it('be almost as near to another server', () => {
    const stage = stageWith([200, 200], [400, 200]);
    expect(isBesideS1(stage, 294, 175)).toBe(false);
    expect(isBesideS1(stage, 292, 175)).toBe(true);
  });

  it('be in the way of the messages on a link', () => {
    const stage = stageWith([200, 200], [400, 200]);
    expect(isBesideS1(stage, 240, 207)).toBe(false);
    expect(isBesideS1(stage, 240, 208)).toBe(true);
  });

  it('be inside the ring of servers', () => {
    const stage = stageWith([300, 80], [500, 350], [100, 350]);
    expect(isBesideS1(stage, 295, 150)).toBe(false);
    expect(isBesideS1(stage, 400, 100)).toBe(true);
  });
});

describe('The best place for a server’s label', () => {
  it('is close to the server, level with its name, and on the right if both sides are free', () => {
    const [best] = placesOf('server', 'S1', stageWith([300, 200]));
    expect(best).toMatchObject({ x: 333.5, anchor: 'start' });
    expect(boxCenterOf(best!).y).toBeCloseTo(197, -0.5);
  });

  it('is on the side that faces away from the centre, with its text aligned towards the server', () => {
    const stage = { ...stageWith([300, 200]), centre: { x: 400, y: 200 } };
    expect(placesOf('server', 'S1', stage)[0]).toMatchObject({ x: 226.5, anchor: 'end' });
  });

  it('is centred below the server if the stage is too narrow', () => {
    const [best] = placesOf('server', 'S1', { ...stageWith([40, 35]), width: 80 });
    expect(best).toMatchObject({ x: 20, y: 68.5, anchor: 'middle' });
  });

  it('moves in from the edge of the stage', () => {
    expect(placesOf('server', 'S1', stageWith([300, 5]))[0]).toMatchObject({ x: 333.5, y: 3.5 });
  });

  it('avoids another server’s side, unless the label is one word', () => {
    const stage = { ...stageWith([300, 200], [355, 150]), centre: { x: 300, y: 200 } };
    const sideOf = (height: number) =>
      candidateLabelPositions({ at: 'server', ids: ['S1'] }, { width: 4, height }, stage)[0]!.box
        .anchor;
    expect([sideOf(1), sideOf(1.3)]).toEqual(['start', 'end']);
  });

  it('is beside any of the servers that it describes', () => {
    const stage = stageWith([35, 200], [300, 200], [500, 200]);
    const distances = (i: number) =>
      placesOf('server', 'S1 S2', stage).map((box) => distanceToBox(box, stage.spots[i]!));
    expect([0, 1, 2].map((i) => min(distances(i))! < 35)).toEqual([true, true, false]);
  });
});

const heightsOn = (stage: StageGeometry) =>
  placesOf('ring', 'S1', stage).map((box) => boxCenterOf(box).y);

describe('A label on a server’s ring', () => {
  it('is at the bottom, or else at the top', () => {
    expect(heightsOn(stageWith([300, 200]))).toEqual([225, 175]);
  });

  it('stays on the stage', () => {
    expect(heightsOn(stageWith([300, 370]))).toEqual([345]);
  });

  it('does not cover another server’s ring', () => {
    expect(heightsOn(stageWith([300, 200], [300, 252]))).toEqual([175]);
  });
});

const isOnLink = (stage: StageGeometry) =>
  placesOf('link', 'S1 S2', stage).some((box) => boxCenterOf(box).y === 200);

const pair = stageWith([100, 200], [500, 200]);

const gapToMiddle = (at: LabelAnchor['at']) =>
  min(placesOf(at, 'S1 S2', pair), (box) => distanceToBox(box, { x: 300, y: 200 }));

describe('A link’s label', () => {
  const triangle = stageWith([100, 300], [500, 300], [300, 50]);

  it('is near the middle of its link, and outside the ring where it leaves room for messages', () => {
    const { x, y } = boxCenterOf(placesOf('link', 'S1 S2', triangle)[0]!);
    expect([Math.round(x), y]).toEqual([300, 315]);
  });

  it('is never nearer to another link', () => {
    const flat = stageWith([100, 300], [500, 300], [300, 240]);
    expect(min(placesOf('link', 'S1 S2', flat), (box) => boxCenterOf(box).y)).toBeGreaterThan(270);
  });

  it('may cover its link only if messages have room to pass', () => {
    expect([isOnLink(pair), isOnLink(stageWith([100, 200], [230, 200]))]).toEqual([true, false]);
  });

  it('never covers the slashes of a cut', () => {
    expect(gapToMiddle('link')).toBe(0);
    expect(gapToMiddle('cut-link')).toBeGreaterThan(9);
  });

  it('covers no server', () => {
    const stage = stageWith([100, 200], [250, 200]);
    const gaps = placesOf('link', 'S1 S2', stage).map((box) => distanceToBox(box, stage.spots[0]!));
    expect(min(gaps)).toBeGreaterThan(stage.ring);
  });

  it('stays on the stage', () => {
    const stage = stageWith([100, 30], [500, 30]);
    expect(min(placesOf('link', 'S1 S2', stage), ({ y }) => y)).toBeCloseTo(5);
  });
});
