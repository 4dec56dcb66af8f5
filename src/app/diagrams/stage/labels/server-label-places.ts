/*
 * The fixed places of each server's caption and ballots. They depend on the stage alone, never on the state of the run,
 * and all servers get the same sizes.
 */
import { least } from 'd3';
import type { NodeId } from '../../../../core/raft/node.js';
import { CAPTION_SIZES_EM, firstLinesOf } from '../caption-layout.js';
import {
  MAX_ROOMY_SERVERS,
  boxesCollide,
  distanceToBox,
  type LabelBox,
  type LabelBoxes,
  type NodePlacement,
  type Size,
  type StageGeometry,
} from '../geometry.js';
import { candidateLabelPositions, createIsBesideServer } from './label-candidates.js';
import { NAMED_BALLOT, ballotRowWidthOf, blankBallotOf, type BallotShape } from './note-forms.js';

export interface ServerLabelPlaces {
  readonly captions: LabelBoxes;
  readonly ballots: LabelBoxes;
  readonly ballotShape: BallotShape;
}

/** The least space between the labels of two servers, and between a caption and its own ballots. */
const GAP_EM = { others: 0.25, own: 0.12 } as const;
/** A role within this distance of its server's ring clearly belongs to that server. */
const ROLE_REACH_EM = 2;
/** The distances between blank ballots, from the most legible to that of a row no wider than a caption. */
const BLANK_PITCH_EM = { large: 1.35, small: 1 } as const;
/** A row up to this width still belongs to its server at a glance if it does not touch the caption. */
const SHORT_ROW_EM = 5.5;
/** The cost of each server that has no place for a label. A caption counts double, because it is shown more often. */
const MISSING_COST = { caption: 2, ballots: 1 } as const;

const placesByGeometry = new WeakMap<StageGeometry, Map<boolean, ServerLabelPlaces>>();

/** Returns the places. `hasNotes` reserves room for notes in the captions, such as the time left in a lease. */
export function serverLabelPlacesOf(geometry: StageGeometry, hasNotes: boolean): ServerLabelPlaces {
  const known = placesByGeometry.get(geometry) ?? new Map<boolean, ServerLabelPlaces>();
  const places = known.get(hasNotes) ?? findLargestPlaces(geometry, hasNotes);
  placesByGeometry.set(geometry, known.set(hasNotes, places));
  return places;
}

/** Finds the largest sizes at which all servers have room. On a crowded stage, the fewest servers go without. */
function findLargestPlaces(geometry: StageGeometry, hasNotes: boolean): ServerLabelPlaces {
  const { wide, narrow, tall, flat, role, tiny } = CAPTION_SIZES_EM;
  const { spots, captionSize } = geometry;
  const captionSizes = [
    ...(captionSize === 'wide' ? [[wide]] : []),
    hasNotes ? [tall, flat, role] : [narrow],
    [role],
    [tiny],
  ];
  const countMissing = (boxes: LabelBoxes): number => spots.filter(({ id }) => !boxes[id]).length;
  const costOf = ({ captions, ballots }: ServerLabelPlaces): number =>
    MISSING_COST.caption * countMissing(captions) + MISSING_COST.ballots * countMissing(ballots);
  const tried: ServerLabelPlaces[] = [];
  for (const sizes of captionSizes) {
    const captions = placeCaptions(sizes, geometry);
    let smallest: ServerLabelPlaces | undefined;
    for (const ballotShape of ballotShapesOf(spots.length, sizes[0]!)) {
      const places = {
        captions,
        ballotShape,
        ballots: placeBallots(ballotShape, captions, geometry),
      };
      if (costOf(places) === 0) return places;
      smallest = places;
    }
    tried.push(smallest!);
  }
  const best = least(tried, costOf)!;
  // A candidate without room for both shows its ballots in the place of its caption.
  return { ...best, ballots: { ...best.captions, ...best.ballots } };
}

function ballotShapesOf(servers: number, caption: Size): readonly BallotShape[] {
  const { large, small } = BLANK_PITCH_EM;
  const fitted = Math.min(small, caption.width / servers);
  return [
    ...(servers <= MAX_ROOMY_SERVERS ? [NAMED_BALLOT] : []),
    ...[...new Set([large, small, fitted])].map(blankBallotOf),
  ];
}

const boxesBeside = (id: NodeId, size: Size, geometry: StageGeometry): readonly LabelBox[] =>
  candidateLabelPositions({ at: 'server', ids: [id] }, size, geometry).map(({ box }) => box);

const isFree = (box: LabelBox, taken: readonly LabelBox[], gap: number): boolean =>
  taken.every((other) => !boxesCollide(box, other, gap));

function placeCaptions(sizes: readonly Size[], geometry: StageGeometry): LabelBoxes {
  const { spots, outerRadius, em } = geometry;
  const captions: Record<NodeId, LabelBox> = {};
  for (const spot of spots) {
    const isBeside = createIsBesideServer(spot, geometry);
    const roleOf = (box: LabelBox): LabelBox => firstLinesOf(box, 1, em);
    const boxes = sizes
      .flatMap((size) => boxesBeside(spot.id, size, geometry))
      .filter(
        (one) => isBeside(roleOf(one)) && isFree(one, Object.values(captions), GAP_EM.others * em),
      );
    // A tall caption above its server is mostly empty, which would leave the role floating.
    const box =
      boxes.find((one) => distanceToBox(roleOf(one), spot) <= outerRadius + ROLE_REACH_EM * em) ??
      boxes[0];
    if (box !== undefined) captions[spot.id] = box;
  }
  return captions;
}

function placeBallots(
  shape: BallotShape,
  captions: LabelBoxes,
  geometry: StageGeometry,
): LabelBoxes {
  const { spots, em } = geometry;
  const size = { width: ballotRowWidthOf(spots.length, shape), height: shape.height };
  // A candidate has no note, so its ballots may take the room of a third line.
  const linesOf = (id: NodeId): readonly LabelBox[] =>
    captions[id] ? [firstLinesOf(captions[id], 2, em)] : [];
  const ballots: Record<NodeId, LabelBox> = {};
  for (const spot of spots) {
    const own = linesOf(spot.id);
    const others = spots.flatMap(({ id }) => (id === spot.id ? [] : linesOf(id)));
    const fits = (box: LabelBox): boolean =>
      isFree(box, own, (GAP_EM.own * em) / 2) &&
      isFree(box, [...others, ...Object.values(ballots)], GAP_EM.others * em);
    const box =
      own
        .flatMap((caption) => usualRowBoxes(spot, caption, size, em))
        .filter(createIsBesideServer(spot, geometry))
        .find(fits) ??
      (size.width <= SHORT_ROW_EM ? boxesBeside(spot.id, size, geometry).find(fits) : undefined);
    if (box !== undefined) ballots[spot.id] = box;
  }
  return ballots;
}

/** Lists the usual places of a row of ballots: below the caption, opposite it, and above it. */
function usualRowBoxes(
  spot: NodePlacement,
  caption: LabelBox,
  size: Size,
  em: number,
): readonly LabelBox[] {
  const [width, height, gap] = [size.width * em, size.height * em, GAP_EM.own * em];
  const { anchor } = caption;
  const x = caption.x + { start: 0, middle: 0.5, end: 1 }[anchor] * (caption.width - width);
  const row = { x, width, height, anchor };
  const opposite: LabelBox = {
    ...row,
    x: 2 * spot.x - x - width,
    y: caption.y + (caption.height - height) / 2,
    anchor: anchor === 'start' ? 'end' : 'start',
  };
  return [
    { ...row, y: caption.y + caption.height + gap },
    opposite,
    { ...row, y: caption.y - gap - height },
  ];
}
