import { cross, range } from 'd3';
import { describe, expect, it } from 'vitest';
import {
  CAPTION_SIZES_EM,
  firstLinesOf,
} from '../../../../../src/app/diagrams/stage/caption-layout.js';
import {
  boxCenterOf,
  boxesCollide,
  distanceToBox,
  type StageGeometry,
} from '../../../../../src/app/diagrams/stage/geometry.js';
import { createIsBesideServer } from '../../../../../src/app/diagrams/stage/labels/label-candidates.js';
import { serverLabelPlacesOf } from '../../../../../src/app/diagrams/stage/labels/server-label-places.js';
import { layOutStage } from '../../../../../src/app/diagrams/stage/stage-layout.js';
import { stageWith } from '../../../../support/plain-stage.js';

const aloneOn = (width: number, height: number): StageGeometry => ({
  ...stageWith([width / 2, height / 2]),
  width,
  height,
});

const clusterOn = (servers: number, width: number, height: number): StageGeometry =>
  layOutStage(
    range(servers).map((i) => `S${i + 1}`),
    { width, height },
    14,
  );

/** Names the size of each caption. */
const captionSizesOn = (stage: StageGeometry, hasNotes = false) =>
  Object.values(serverLabelPlacesOf(stage, hasNotes).captions).map(
    (box) =>
      Object.entries(CAPTION_SIZES_EM).find(
        ([, { width, height }]) =>
          box?.width === width * stage.em && box.height === height * stage.em,
      )?.[0],
  );

function placesOfS1(stage: StageGeometry, hasNotes = false) {
  const { captions, ballots } = serverLabelPlacesOf(stage, hasNotes);
  return { caption: captions['S1']!, row: ballots['S1']! };
}

describe('A caption', () => {
  it.each([
    ['wide', 300, 62],
    ['narrow', 220, 62],
    ['role', 220, 20],
    ['tiny', 170, 62],
  ])('has the largest size that fits: %s on a stage of %i by %i px', (size, width, height) => {
    expect(captionSizesOn(aloneOn(width, height))).toEqual([size]);
  });

  it('is wide only if the ring was laid out for that', () => {
    expect(captionSizesOn({ ...aloneOn(300, 62), captionSize: 'narrow' })).toEqual(['narrow']);
  });

  it('has room for a note on two lines, or else on one', () => {
    const [high, low] = [aloneOn(230, 62), aloneOn(230, 30)];
    expect([high, low].flatMap((stage) => captionSizesOn(stage))).toEqual(['narrow', 'narrow']);
    expect([high, low].flatMap((stage) => captionSizesOn(stage, true))).toEqual(['tall', 'flat']);
  });

  it('shrinks on all servers if one has too little room', () => {
    const stage = { ...stageWith([90, 31], [400, 31]), height: 62 };
    expect(captionSizesOn(stage)).toEqual(['narrow', 'narrow']);
  });

  it('still belongs to its server if it is cut down to its role', () => {
    const stage = clusterOn(3, 390, 200);
    const { captions } = serverLabelPlacesOf(stage, false);
    const isBeside = stage.spots.map((spot) =>
      createIsBesideServer(spot, stage)(firstLinesOf(captions[spot.id]!, 1, stage.em)),
    );
    expect(isBeside).toEqual([true, true, true]);
  });

  it('keeps its role near its server if it has room for a note', () => {
    const stage = clusterOn(3, 390, 219);
    const { captions } = serverLabelPlacesOf(stage, true);
    for (const spot of stage.spots) {
      const role = firstLinesOf(captions[spot.id]!, 1, stage.em);
      expect(distanceToBox(role, spot) - stage.outerRadius).toBeLessThan(2 * stage.em);
    }
  });

  it('shrinks to make room for the ballots', () => {
    const stage = { ...stageWith([35, 18]), height: 36 };
    expect(captionSizesOn(stage)).toEqual(['role']);
  });
});

describe('A row of ballots', () => {
  it('is below the caption, aligned like its text', () => {
    const { caption, row } = placesOfS1(aloneOn(300, 400));
    expect(row.x).toBe(caption.x);
    expect(row.y).toBeCloseTo(caption.y + caption.height + 1.2);
  });

  it('is on the other side of the server if there is no room below', () => {
    const { caption, row } = placesOfS1(aloneOn(300, 40));
    expect(150 - (row.x + row.width)).toBeCloseTo(caption.x - 150);
    expect(boxCenterOf(row).y).toBeCloseTo(boxCenterOf(caption).y);
    expect(row.anchor).toBe('end');
  });

  it('is above the caption if there is no room on the other side either', () => {
    const { caption, row } = placesOfS1(stageWith([35, 380]));
    expect(row.x).toBe(caption.x);
    expect(row.y + row.height).toBeCloseTo(caption.y - 1.2);
  });

  it('may take the line of a note, because a candidate has none', () => {
    const { caption, row } = placesOfS1(aloneOn(230, 62), true);
    expect(boxesCollide(caption, row)).toBe(true);
  });

  it('takes any free place beside its server if it is short', () => {
    const { caption, row } = placesOfS1(aloneOn(100, 20));
    expect([caption, row.x]).toEqual([undefined, 83.5]);
  });

  it('becomes shorter rather than leave its usual places', () => {
    expect(serverLabelPlacesOf(clusterOn(5, 700, 400), false).ballotShape.isNamed).toBe(false);
  });

  it('takes the place of the caption if there is room for only one of them', () => {
    const { caption, row } = placesOfS1({ ...stageWith([35, 15]), height: 30 });
    expect([row, row.x]).toEqual([caption, 68.5]);
  });

  it.each([
    [5, true],
    [6, false],
  ])('of %i servers names the voters on a large stage: %s', (servers, isNamed) => {
    const row = stageWith(...range(servers).map((i) => [100 + 300 * i, 200] as const));
    const { ballotShape } = serverLabelPlacesOf({ ...row, width: 1800 }, false);
    expect(ballotShape.isNamed).toBe(isNamed);
  });

  it('gets smaller ballots as room runs out', () => {
    const stages = [aloneOn(300, 62), aloneOn(300, 20), clusterOn(5, 390, 200)];
    const pitches = stages.map((stage) => serverLabelPlacesOf(stage, false).ballotShape.pitch);
    expect(pitches).toEqual([1.85, 1.35, 1]);
  });

  it('is no wider than a caption if that is the only way to fit', () => {
    const { caption, row } = placesOfS1(clusterOn(6, 390, 200));
    expect(row.width).toBeLessThanOrEqual(caption.width);
  });
});

describe.each([
  [9, 390, 150],
  [7, 300, 200],
  [5, 300, 110],
])('Among %i servers on %i by %i px', (servers, width, height) => {
  it('the captions and ballots of different servers keep a gap', () => {
    const stage = clusterOn(servers, width, height);
    const { captions, ballots } = serverLabelPlacesOf(stage, false);
    const labels = [captions, ballots].flatMap((boxes) => Object.entries(boxes));
    const touching = cross(labels, labels).filter(
      ([[a, boxA], [b, boxB]]) => a < b && boxesCollide(boxA!, boxB!, 0.24 * stage.em),
    );
    expect(labels.length).toBeGreaterThan(servers);
    expect(touching).toEqual([]);
  });
});
