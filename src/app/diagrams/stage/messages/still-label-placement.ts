import { least, range, sum } from 'd3';
import { textWidth } from '../../../ui/text-width.js';
import type { Point } from '../geometry.js';
import { findLowestCostBoxPosition, type PositionCost } from './cheapest-place.js';
import { LABEL_LINE_HEIGHT_EM, withTimeoutRays } from './message-label-placement.js';
import { laneLength, pointOnTrail } from './message-lanes.js';
import type { PlacedStageMessage } from './message-placement.js';
import {
  SEPARATION_EM,
  gapBetween,
  gapToObstacles,
  movableBoxOf,
  type MovableBox,
  type StageObstacles,
} from './message-separation.js';
import type { StageMessage } from './messages-in-flight.js';

export interface MessageText {
  readonly message: StageMessage;
  readonly text: string;
}

/** The label of a message in a stopped picture. */
export interface StillLabel extends MessageText {
  readonly box: MovableBox;
  /** The text, on one line or two. */
  readonly lines: readonly string[];
  /** The ends of a line from the label to its message, or null if it has none. */
  readonly connector: readonly [Point, Point] | null;
}

/* All of these are in em. */
const LABEL_SIZE = { padding: 0.1, halfHeight: 0.58 };
/** A label that is further than this from its message is joined to it by a line, if nothing is in between. */
const MAX_UNJOINED_GAP = 0.7;
/** A label is left out if it would be further from its message than this. */
const MAX_GAP = 5;
/** A label is preferably this much nearer to its own message than to any other. */
const AMPLE_LEAD = 1;
const TRAIL_HALF_WIDTH = { usual: 0.45, pale: 0.05 };

/** The cost per em of each flaw in a label's position. An em of distance from the message costs 1. */
const COST = { covering: 200, onTrail: 3, nearerToOther: 30, nearerToText: 100, offCentre: 0.2 };
const SECOND_LINE_COST = 1;

/**
 * Places the labels of a stopped picture. Each group of alternatives gets one label, on the first of its messages that
 * has room. Nothing moves, so a label can take any free position nearby.
 */
export function placeStillLabels(
  groups: readonly (readonly MessageText[])[],
  placed: readonly PlacedStageMessage[],
  stage: StageObstacles,
): readonly StillLabel[] {
  const obstacles = withTimeoutRays(stage, placed);
  const texts = stage.texts.map(movableBoxOf);
  const labels: StillLabel[] = [];
  for (const alternatives of groups) {
    const taken = labels.map(({ box }) => box);
    for (const alternative of alternatives) {
      // Equal messages share one label.
      if (labels.some(({ text }) => text === alternative.text)) break;
      const label = findBestPlace(alternative, placed, taken, obstacles, texts);
      if (label === null) continue;
      labels.push(label);
      break;
    }
  }
  return labels;
}

/** Returns null if the label would cover something, or would not clearly belong to its message. */
function findBestPlace(
  { message, text }: MessageText,
  placed: readonly PlacedStageMessage[],
  taken: readonly MovableBox[],
  obstacles: StageObstacles,
  texts: readonly MovableBox[],
): StillLabel | null {
  const { em, outerRadius } = obstacles.geometry;
  const own = placed.find((one) => one.message === message) as PlacedStageMessage;
  // The label also describes the other copies of a broadcast, and nobody takes it for that of a pale message.
  const rivals = placed
    .filter(
      ({ message: other }) =>
        other.part !== 'unrelated' &&
        (other.part !== message.part || other.glyph.kind !== message.glyph.kind),
    )
    .map(({ box }) => box);
  const trail = trailBoxes(own, em);
  // Across another message's arrow, the label would seem to describe that message.
  const otherTrails = placed.flatMap((one) => (one === own ? [] : trailBoxes(one, em)));
  const occupied = [...placed.map(({ box }) => box), ...otherTrails, ...taken];

  const gapTo = (others: readonly MovableBox[], box: MovableBox): number =>
    others.reduce((gap, other) => Math.min(gap, gapBetween(box, other) / em), Infinity);
  const clearanceOf = (box: MovableBox): number =>
    Math.min(gapToObstacles(box, obstacles, outerRadius) / em, gapTo(occupied, box));
  const distanceOf = (box: MovableBox): number => gapBetween(box, own.box) / em;
  /** How much nearer a label is to its message than to any rival. Both its edge and its centre count. */
  const leadOf = (box: MovableBox): number => {
    const fromCentre = ({ x, y }: Point): number =>
      Math.sqrt((x - box.x) ** 2 + (y - box.y) ** 2) / em;
    return rivals.reduce(
      (lead, rival) => Math.min(lead, fromCentre(rival) - fromCentre(own.box)),
      gapTo(rivals, box) - distanceOf(box),
    );
  };
  /** How much nearer a label is to its message than to a server's label, as whose next line it would be read. */
  const leadOverTextsOf = (box: MovableBox): number => gapTo(texts, box) - distanceOf(box);
  const costs: readonly PositionCost[] = [
    (box) =>
      distanceOf(box) +
      (COST.offCentre * (Math.abs(box.x - own.box.x) / 2 + Math.abs(box.y - own.position.y))) / em,
    (box) => {
      const lead = leadOf(box);
      return (
        COST.nearerToOther * Math.max(0, SEPARATION_EM - lead) + Math.max(0, AMPLE_LEAD - lead)
      );
    },
    (box) => COST.nearerToText * Math.max(0, SEPARATION_EM - leadOverTextsOf(box)),
    (box) => COST.covering * Math.max(0, SEPARATION_EM - clearanceOf(box)),
    (box) => COST.onTrail * sum(trail, (piece) => Number(gapBetween(box, piece) < 0)),
  ];

  const forms = lineBreaksOf(text).map((lines) => {
    const start = labelBoxOn(own, lines, em);
    const reach = MAX_GAP * em + start.halfWidth;
    const { box, cost } = findLowestCostBoxPosition(start, reach, obstacles.geometry, costs);
    return { lines, box, cost: cost + SECOND_LINE_COST * (lines.length - 1) };
  });
  const { lines, box } = forms.reduce((best, form) => (form.cost < best.cost ? form : best));
  const gap = distanceOf(box);
  if (leadOverTextsOf(box) <= 0) return null;
  // Only the cause of a step keeps its label on a stage that is too crowded for an unambiguous position.
  if (leadOf(box) < 0 && message.part !== 'cause') return null;
  const isAdjacent = gap <= MAX_UNJOINED_GAP;
  const connector = isAdjacent
    ? null
    : findConnector(box, own.position, [...rivals, ...taken], obstacles);
  const isAttached = isAdjacent || (connector !== null && gap <= MAX_GAP);
  return isAttached && clearanceOf(box) >= 0 ? { message, text, lines, box, connector } : null;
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
  { position }: PlacedStageMessage,
  lines: readonly string[],
  em: number,
): MovableBox {
  const { padding, halfHeight } = LABEL_SIZE;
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
): StillLabel['connector'] {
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
  { message: { lane, part }, along, shift }: PlacedStageMessage,
  em: number,
): readonly MovableBox[] {
  const half = (part === 'unrelated' ? TRAIL_HALF_WIDTH.pale : TRAIL_HALF_WIDTH.usual) * em;
  const count = Math.ceil((along * laneLength(lane)) / em);
  return range(count).map((i) => {
    const { x, y } = pointOnTrail(lane, along, shift, i / count);
    return { x, y, halfWidth: half, halfHeight: half };
  });
}
