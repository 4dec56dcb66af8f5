import { cross, least, range, sum } from 'd3';
import { textWidth } from '../../../ui/text-width.js';
import type { Point } from '../geometry.js';
import { laneLength, pointOnTrail } from './message-lanes.js';
import type { PlacedStageMessage } from './message-placement.js';
import {
  SEPARATION_EM,
  gapBetween,
  gapToObstacles,
  type MovableBox,
  type StageObstacles,
} from './message-separation.js';
import type { StageMessage } from './messages-in-flight.js';

export interface MessageText {
  readonly message: StageMessage;
  readonly text: string;
}

/** The label of a message that caused a step, or that the step has sent. */
export interface StepLabel extends MessageText {
  readonly box: MovableBox;
  /** The middle of the message's glyph, if the label needs a line to it. */
  readonly pointsAt: Point | null;
}

/* All of these are in em. The label of a cause is larger, because it has a frame. */
const CAUSE_SIZE = { padding: 0.45, halfHeight: 0.78 };
const EFFECT_SIZE = { padding: 0.1, halfHeight: 0.58 };
const SEARCH = { reach: 7, step: 0.35 };
/** A label that is further than this from its message is joined to it by a line. */
const MAX_UNJOINED_GAP = 0.7;
/** The label of a sent message is left out if it would be further away than this. */
const MAX_EFFECT_GAP = 3;
const TRAIL_HALF_WIDTH = 0.45;

/** The costs of a place for each em of a fault. An em of distance from the message costs 1. */
const COST = { covering: 200, coveringUnrelated: 30, onTrail: 2, nearerToOther: 2, offCentre: 0.2 };

/**
 * Places the label of a step's cause, and then that of the first of the `effects` that has room. Nothing moves in this
 * picture, so a label can take any free place nearby. The cause gets its label however crowded the stage is.
 */
export function placeStepLabels(
  cause: MessageText | null,
  effects: readonly MessageText[],
  placed: readonly PlacedStageMessage[],
  obstacles: StageObstacles,
): readonly StepLabel[] {
  const labels = cause === null ? [] : [findBestPlace(cause, placed, [], obstacles).label];
  const taken = labels.map(({ box }) => box);
  for (const effect of effects) {
    const { label, fits } = findBestPlace(effect, placed, taken, obstacles);
    if (fits) return [...labels, label];
  }
  return labels;
}

function findBestPlace(
  { message, text }: MessageText,
  placed: readonly PlacedStageMessage[],
  taken: readonly MovableBox[],
  obstacles: StageObstacles,
): { readonly label: StepLabel; readonly fits: boolean } {
  const { em, outerRadius } = obstacles.geometry;
  const own = placed.find((one) => one.message === message) as PlacedStageMessage;
  const boxesOf = (...parts: readonly StageMessage['part'][]): readonly MovableBox[] =>
    placed.filter((one) => parts.includes(one.message.part)).map(({ box }) => box);
  const ofStep = [...boxesOf('cause', 'effect'), ...taken];
  const unrelated = boxesOf('unrelated');
  const rivals = boxesOf(message.part === 'cause' ? 'effect' : 'cause');
  const trail = placed.flatMap((one) => (one.message.part === 'cause' ? trailBoxes(one, em) : []));

  const gapTo = (others: readonly MovableBox[], box: MovableBox): number =>
    others.reduce((gap, other) => Math.min(gap, gapBetween(box, other) / em), Infinity);
  const clearanceOf = (box: MovableBox): number =>
    Math.min(gapToObstacles(box, obstacles, outerRadius) / em, gapTo(ofStep, box));
  const costOf = (box: MovableBox): number => {
    const distance = gapTo([own.box], box);
    return (
      distance +
      COST.covering * Math.max(0, SEPARATION_EM - clearanceOf(box)) +
      COST.coveringUnrelated * Math.max(0, SEPARATION_EM - gapTo(unrelated, box)) +
      COST.onTrail * sum(trail, (piece) => Number(gapBetween(box, piece) < 0)) +
      COST.nearerToOther * Math.max(0, distance + SEPARATION_EM - gapTo(rivals, box)) +
      (COST.offCentre * (Math.abs(box.x - own.box.x) / 2 + Math.abs(box.y - own.position.y))) / em
    );
  };

  const box = least(placesAround(own, text, obstacles), costOf) as MovableBox;
  const gap = gapTo([own.box], box);
  return {
    label: { message, text, box, pointsAt: gap > MAX_UNJOINED_GAP ? own.position : null },
    fits: gap <= MAX_EFFECT_GAP && Math.min(clearanceOf(box), gapTo(unrelated, box)) >= 0,
  };
}

/** Lists the boxes that a label could take: a grid around its message, within the stage. */
function placesAround(
  { message, position }: PlacedStageMessage,
  text: string,
  { geometry: { em, width, height } }: StageObstacles,
): readonly MovableBox[] {
  const size = message.part === 'cause' ? CAUSE_SIZE : EFFECT_SIZE;
  const halfWidth = textWidth(text, em, 'bold') / 2 + size.padding * em;
  const halfHeight = size.halfHeight * em;
  const coordinates = (middle: number, half: number, length: number): ReadonlySet<number> => {
    const count = Math.ceil((SEARCH.reach + half / em) / SEARCH.step);
    const all = range(-count, count + 1).map((i) => middle + i * SEARCH.step * em);
    return new Set(all.map((at) => Math.max(half + 1, Math.min(length - half - 1, at))));
  };
  return cross(
    coordinates(position.x, halfWidth, width),
    coordinates(position.y, halfHeight, height),
    (x, y) => ({ x, y, halfWidth, halfHeight }),
  );
}

/** Covers a message's trail with a box for each em of its length. */
function trailBoxes(
  { message: { lane }, along, shift }: PlacedStageMessage,
  em: number,
): readonly MovableBox[] {
  const half = TRAIL_HALF_WIDTH * em;
  const count = Math.ceil((along * laneLength(lane)) / em);
  return range(count).map((i) => {
    const { x, y } = pointOnTrail(lane, along, shift, i / count);
    return { x, y, halfWidth: half, halfHeight: half };
  });
}
