import { least, range, sum } from 'd3';
import { textWidth } from '../../../ui/text-width.js';
import type { Point } from '../geometry.js';
import { findLowestCostBoxPosition, type PositionCost } from './cheapest-place.js';
import { LABEL_LINE_HEIGHT_EM } from './message-label-placement.js';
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
  /** The text, on one line or two. */
  readonly lines: readonly string[];
  /** The ends of a line from the label to its message, or null if it has none. */
  readonly connector: readonly [Point, Point] | null;
}

/* All of these are in em. The label of a cause is larger, because it has a frame. */
const CAUSE_SIZE = { padding: 0.45, halfHeight: 0.78 };
const EFFECT_SIZE = { padding: 0.1, halfHeight: 0.58 };
const SEARCH_REACH = 9;
/** A label that is further than this from its message is joined to it by a line, if nothing is in between. */
const MAX_UNJOINED_GAP = 0.7;
/** The label of a sent message is left out if it would be further away than this. */
const MAX_EFFECT_GAP = 3;
const TRAIL_HALF_WIDTH = 0.45;

/** The cost per em of each flaw in a label's position. An em of distance from the message costs 1. */
const COST = { covering: 200, coveringUnrelated: 30, onTrail: 3, nearerToOther: 2, offCentre: 0.2 };
const SECOND_LINE_COST = 1;

/**
 * Places up to two labels for the current step. The message that caused the step is always labelled, however crowded
 * the stage is. The second label goes to the first of `effects` (the messages sent) that has room. Playback is paused,
 * so a label can take any free position nearby.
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
  const distanceOf = (box: MovableBox): number => gapBetween(box, own.box) / em;
  const costs: readonly PositionCost[] = [
    (box) =>
      distanceOf(box) +
      (COST.offCentre * (Math.abs(box.x - own.box.x) / 2 + Math.abs(box.y - own.position.y))) / em,
    (box) => COST.covering * Math.max(0, SEPARATION_EM - clearanceOf(box)),
    (box) => COST.coveringUnrelated * Math.max(0, SEPARATION_EM - gapTo(unrelated, box)),
    (box) => COST.nearerToOther * Math.max(0, distanceOf(box) + SEPARATION_EM - gapTo(rivals, box)),
    (box) => COST.onTrail * sum(trail, (piece) => Number(gapBetween(box, piece) < 0)),
  ];

  const forms = lineBreaksOf(text).map((lines) => {
    const start = labelBoxOn(own, lines, em);
    const reach = (message.part === 'cause' ? SEARCH_REACH : MAX_EFFECT_GAP) * em + start.halfWidth;
    const { box, cost } = findLowestCostBoxPosition(start, reach, obstacles.geometry, costs);
    return { lines, box, cost: cost + SECOND_LINE_COST * (lines.length - 1) };
  });
  const { lines, box } = forms.reduce((best, form) => (form.cost < best.cost ? form : best));
  const gap = distanceOf(box);
  const isAdjacent = gap <= MAX_UNJOINED_GAP;
  const connector = isAdjacent
    ? null
    : findConnector(box, own.position, [...rivals, ...taken], obstacles);
  const isAttached = isAdjacent || (connector !== null && gap <= MAX_EFFECT_GAP);
  return {
    label: { message, text, lines, box, connector },
    fits: isAttached && Math.min(clearanceOf(box), gapTo(unrelated, box)) >= 0,
  };
}

/** Lists the ways to write a label: on one line, after a break at its colon, and on two lines of similar length. */
function lineBreaksOf(text: string): readonly (readonly string[])[] {
  // A number stays with the word before it.
  const breaks = Array.from(
    text.matchAll(/[：，]| (?!\d)/g),
    ({ index }) => [text.slice(0, index + 1).trimEnd(), text.slice(index + 1)] as const,
  );
  const atColon = breaks.find(([first]) => /[:：]$/.test(first));
  const even = least(breaks, (lines) => widthOfLines(lines, 1));
  return [[text], ...new Set([atColon, even].filter((lines) => lines !== undefined))];
}

const widthOfLines = (lines: readonly string[], em: number): number =>
  Math.max(...lines.map((line) => textWidth(line, em, 'bold')));

function labelBoxOn(
  { message, position }: PlacedStageMessage,
  lines: readonly string[],
  em: number,
): MovableBox {
  const { padding, halfHeight } = message.part === 'cause' ? CAUSE_SIZE : EFFECT_SIZE;
  return {
    ...position,
    halfWidth: widthOfLines(lines, em) / 2 + padding * em,
    halfHeight: (halfHeight + ((lines.length - 1) * LABEL_LINE_HEIGHT_EM) / 2) * em,
  };
}

/** Finds the line from a label's edge to a point. Returns null if it would cross a disc, a text or one of `others`. */
function findConnector(
  { x, y, halfWidth, halfHeight }: MovableBox,
  to: Point,
  others: readonly MovableBox[],
  obstacles: StageObstacles,
): StepLabel['connector'] {
  const from = {
    x: Math.max(x - halfWidth, Math.min(x + halfWidth, to.x)),
    y: Math.max(y - halfHeight, Math.min(y + halfHeight, to.y)),
  };
  const isClear = range(0, 1, 0.1).every((t) => {
    const point = {
      x: from.x + t * (to.x - from.x),
      y: from.y + t * (to.y - from.y),
      halfWidth: 0,
      halfHeight: 0,
    };
    return (
      gapToObstacles(point, obstacles, obstacles.geometry.disc) > 0 &&
      others.every((other) => gapBetween(point, other) > 0)
    );
  });
  return isClear ? [from, to] : null;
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
