import { greatest, sum } from 'd3';
import { textWidth } from '../../../ui/text-width.js';
import type { Point } from '../geometry.js';
import { timeoutRaysBoxOf } from '../labels/label-candidates.js';
import { isVoteOrPreVoteExchange } from './message-glyphs.js';
import { unitVector } from './message-lanes.js';
import { placeMessages, flightProgressAt, type PlacedStageMessage } from './message-placement.js';
import {
  SEPARATION_EM,
  gapBetween,
  gapToObstacles,
  movableBoxOf,
  pushApart,
  pushOffObstacles,
  type MovableBox,
  type StageObstacles,
} from './message-separation.js';
import type { StageMessage } from './messages-in-flight.js';

/** A text that travels with a message. */
export interface MovingMessageLabel {
  readonly message: StageMessage;
  readonly text: string;
  /** The unit vector from the message to its label. It does not depend on the time. */
  readonly side: Point;
}

export interface PlacedMovingMessageLabel {
  readonly box: MovableBox;
  /** From 0 to 1. A label fades out as it runs out of room. */
  readonly opacity: number;
}

/* All of these are in em. */
export const LABEL_LINE_HEIGHT_EM = 1.15;
const HALF_HEIGHT_EM = 0.55;
/** A label fades out between these distances from its message, since it would seem to belong to something else. */
const DISTANCE_FADE_EM = [1.2, 1.6] as const;
/**
 * A label fades out while it is pushed through this range of distances. Otherwise it would visibly jump to the other
 * side of the obstacle.
 */
const PUSH_FADE_EM = { byMessages: [0.6, 0.9], byObstacles: [2.8, 3.4] } as const;
/**
 * A label fades out while its overlap with something else grows through this range. So small an overlap is harmless,
 * because the label's box is larger than its text.
 */
const OVERLAP_FADE_EM = [0.03, 0.15] as const;

/** A label fades out while it gets this much nearer to a server's label than to its message. */
const TEXT_LEAD_FADE_EM = [0.01, 0.2] as const;

const PASSES = 4;
/**
 * The fractions of a flight at which a label's side is evaluated. The start counts twice, because playback often pauses
 * there.
 */
const SAMPLES = [0, 0, 0.25, 0.5, 0.75];
/** Turns from the direction of travel, in degrees: right, left, and then ahead on each side. */
const SIDE_TURNS = [90, -90, 45, -45];
/** The cost of being pushed aside by an em, where being invisible costs 1. */
const COST_PER_EM = 0.08;

/**
 * Chooses the first candidate whose label would be visible when its message is sent, and the side with the most room
 * during its flight.
 */
export function chooseLabel(
  candidates: readonly Omit<MovingMessageLabel, 'side'>[],
  messages: readonly StageMessage[],
  obstacles: StageObstacles,
): MovingMessageLabel | null {
  const pictureAt = (time: number, some: readonly StageMessage[]) =>
    placeMessages(some, (message) => flightProgressAt(message, time), obstacles);
  for (const { message, text } of candidates) {
    const { sentAt, arrivesAt } = message;
    const older = messages.filter((other) => other.sentAt <= sentAt);
    const picture = pictureAt(sentAt, older);
    const labels = SIDE_TURNS.map((turn) => ({
      message,
      text,
      side: sideOf(message, turn),
    })).filter((label) => placeLabel(label, picture, obstacles).opacity === 1);
    if (labels.length === 0) continue;
    // Consider only messages that are present for this message's whole flight, so that the ranking of the label's sides
    // stays the same in flight.
    const company = older.filter((other) => other.arrivesAt >= arrivesAt);
    const samples = SAMPLES.map((part) => pictureAt(sentAt + part * (arrivesAt - sentAt), company));
    const roomOf = (label: MovingMessageLabel) =>
      sum(samples, (sample) => {
        const { opacity, pushedEm } = placeLabel(label, sample, obstacles);
        return opacity * (1 - COST_PER_EM * pushedEm);
      });
    return greatest(labels, roomOf) ?? null;
  }
  return null;
}

function sideOf({ lane }: StageMessage, turn: number): Point {
  const { x, y } = unitVector(lane.from, lane.to);
  const [cos, sin] = [Math.cos((turn * Math.PI) / 180), Math.sin((turn * Math.PI) / 180)];
  return { x: x * cos - y * sin, y: x * sin + y * cos };
}

/** Adds the rays above each server that is asking for votes to the obstacles, so that they cross no label. */
export function withTimeoutRays(
  { geometry, texts }: StageObstacles,
  placed: readonly PlacedStageMessage[],
): StageObstacles {
  const candidates = geometry.spots.filter(({ id }) =>
    placed.some(
      ({ message: { exchange } }) => exchange.from === id && isVoteOrPreVoteExchange(exchange),
    ),
  );
  return {
    geometry,
    texts: [...texts, ...candidates.map((spot) => timeoutRaysBoxOf(spot, geometry))],
  };
}

/** Places a label beside its message, and pushes it clear of everything else. `pushedEm` is how far it was pushed. */
export function placeLabel(
  { message, text, side }: MovingMessageLabel,
  placed: readonly PlacedStageMessage[],
  stage: StageObstacles,
): PlacedMovingMessageLabel & { readonly pushedEm: number } {
  const obstacles = withTimeoutRays(stage, placed);
  const { em, outerRadius } = obstacles.geometry;
  const own = (placed.find((one) => one.message === message) as PlacedStageMessage).box;
  const gap = SEPARATION_EM * em;
  const [halfWidth, halfHeight] = [textWidth(text, em, 'bold') / 2, HALF_HEIGHT_EM * em];
  // Start at the message's centre, and push the box out in the direction of `side`.
  const box = { x: own.x, y: own.y, halfWidth, halfHeight };
  pushApart(box, own, gap, 1, side);
  const moveClearOf = (others: readonly MovableBox[]) => {
    const { x, y } = box;
    for (let pass = 0; pass < PASSES; pass++) {
      for (const other of others) pushApart(box, other, gap, 1, side);
      pushOffObstacles(box, obstacles, outerRadius + gap, () => side);
    }
    return Math.hypot(box.x - x, box.y - y) / em;
  };
  const boxes = placed.map((other) => other.box);
  const byObstacles = moveClearOf([own]);
  const byMessages = moveClearOf(boxes);
  const clearance = Math.min(
    gapToObstacles(box, obstacles, outerRadius),
    ...boxes.map((other) => gapBetween(box, other)),
  );
  const gapToTexts = Math.min(...stage.texts.map((one) => gapBetween(box, movableBoxOf(one))));
  const opacity = Math.min(
    fadeOut((gapBetween(box, own) - gapToTexts) / em, TEXT_LEAD_FADE_EM),
    fadeOut(gapBetween(box, own) / em, DISTANCE_FADE_EM),
    fadeOut(byMessages, PUSH_FADE_EM.byMessages),
    fadeOut(byObstacles, PUSH_FADE_EM.byObstacles),
    fadeOut(-clearance / em, OVERLAP_FADE_EM),
  );
  return { box, opacity, pushedEm: byObstacles + byMessages };
}

function fadeOut(value: number, [whole, gone]: readonly [number, number]): number {
  return Math.max(0, Math.min(1, (gone - value) / (gone - whole)));
}
