/*
 * Positions the messages on the stage. It keeps no state between frames.
 *
 * Each message starts on its lane, at the point that its flight has reached. Each iteration then pushes overlapping
 * messages apart, pushes them off servers and texts, and pulls back any that strayed too far from their link. This
 * repeats until nothing moves, or `MAX_PASSES` is reached. When the user steps to an event that a message caused, the
 * messages sent by that event take the nearest free positions instead.
 */
import { sum } from 'd3';
import type { Point } from '../geometry.js';
import { findLowestCostBoxPosition } from './cheapest-place.js';
import { GLYPH_BASE_TEXT_SIZE_PX } from './message-glyphs.js';
import { laneLength, pointOnLane, unitVector, LANE_OFFSET_EM } from './message-lanes.js';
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
import {
  ARROWHEAD_OFFSETS_PX,
  COUNT_BADGE_PX,
  messageBoundingBox,
} from './message-shape-geometry.js';
import { drawnScaleOf, type StageMessage } from './messages-in-flight.js';

/** A message's position on the stage at one point in time. */
export interface PlacedStageMessage {
  readonly message: StageMessage;
  /** The fraction of its lane that it has reached, and the direction there in degrees. */
  readonly along: number;
  readonly angle: number;
  /** The centre of its glyph. `shift` is how far it was moved aside to avoid overlaps. */
  readonly position: Point;
  readonly shift: Point;
  /** The box around its glyph and its arrowhead. */
  readonly box: MovableBox;
  /** True once a lost message has stopped. */
  readonly isGone: boolean;
}

/** A lost message stops at this fraction of its course at the latest. */
const LOST_AT_FRACTION = 0.6;
/** The distance between a cut-off message and the middle of its lane, where the cut is drawn, in em. */
const CUT_CLEARANCE_EM = 1.5;
/**
 * The maximum number of iterations that push messages apart. If they still overlap after that, there is too little
 * room.
 */
const MAX_PASSES = 24;
/** A smaller overlap than this, in px, needs no further pass. */
const TOLERANCE_PX = 0.05;
/**
 * How far a message may be pushed from its link, in em. Beyond that it would seem to be on another link, so it overlaps
 * instead.
 */
const MAX_OFF_LINK_EM = 3.35;
/** A message's resistance to being pushed at either end of its flight. In mid-flight it is 0.5. */
const MIN_WEIGHT = 0.002;
/** The search radius for a free position for a message that the current step sent, in em. */
const FREE_PLACE_REACH_EM = 4;
/** The cost of covering a px of something, where moving a px aside costs 1. */
const OVERLAP_COST = { solid: 40, pale: 4 };

/**
 * Places each message at a fraction of its flight, and pushes overlapping messages apart. A message near either end of
 * its flight yields almost completely. Other messages therefore do not jump when it appears or disappears.
 */
export function placeMessages(
  messages: readonly StageMessage[],
  progressOf: (message: StageMessage) => number,
  obstacles: StageObstacles,
): readonly PlacedStageMessage[] {
  const { em } = obstacles.geometry;
  const bodies = messages.map((message) => {
    const progress = progressOf(message);
    const { along, isGone } = positionOnCourse(message, progress, em);
    const onLane = pointOnLane(message.lane, along);
    const scale = em / GLYPH_BASE_TEXT_SIZE_PX;
    const badge = message.count > 1 ? COUNT_BADGE_PX.overhang * scale : 0;
    const start = movableBoxOf(
      messageBoundingBox(message.size, onLane, ARROWHEAD_OFFSETS_PX.tip * scale, badge),
    );
    const weight = MIN_WEIGHT + Math.min(progress, 1 - progress);
    const { x, y } = unitVector(message.lane.from, message.lane.to);
    const right = { x: -y, y: x };
    return { message, along, isGone, onLane, start, box: { ...start }, weight, right };
  });
  const cause = messages.find(({ part }) => part === 'cause');
  if (cause !== undefined) separateAroundCause(cause, bodies, obstacles);
  else separate(bodies, obstacles);
  freeCoveredEntries(bodies, obstacles);
  return bodies.map(({ message, along, isGone, onLane, start, box }) => {
    const shift = { x: box.x - start.x, y: box.y - start.y };
    const position = { x: onLane.x + shift.x, y: onLane.y + shift.y };
    // A message shrinks only after it is placed, so that nothing moves when the picture stops.
    const scale = drawnScaleOf(message);
    const drawnBox = {
      ...box,
      halfWidth: scale * box.halfWidth,
      halfHeight: scale * box.halfHeight,
    };
    return { message, along, angle: onLane.angle, position, shift, box: drawnBox, isGone };
  });
}

interface MessageBody {
  readonly message: StageMessage;
  readonly box: MovableBox;
  readonly weight: number;
  /** The unit vector to the right of the message's direction of travel. */
  readonly right: Point;
}

/**
 * Separates the messages of the current step. The message that caused the step stays where its flight ended. Each newly
 * sent message takes the nearest free position, because pushing would trap it between the arrived message and the
 * server.
 */
function separateAroundCause(
  cause: StageMessage,
  bodies: readonly MessageBody[],
  obstacles: StageObstacles,
): void {
  const isNew = ({ message }: MessageBody): boolean =>
    message !== cause && (message.part === 'effect' || message.sentAt === cause.arrivesAt);
  const settled = bodies.filter((body) => !isNew(body));
  separate(settled, obstacles);
  for (const body of bodies.filter(isNew)) {
    Object.assign(body.box, nearestFreePlace(body, settled, obstacles));
    settled.push(body);
  }
}

/** In a stopped picture, moves each entry under discussion that pushing has left on a server, a text or another message. */
function freeCoveredEntries(bodies: readonly MessageBody[], obstacles: StageObstacles): void {
  for (const body of bodies) {
    const { box, message } = body;
    if (message.part !== 'effect' || message.glyph.kind !== 'row') continue;
    const others = bodies.filter((other) => other !== body);
    const isCovered =
      gapToObstacles(box, obstacles, obstacles.geometry.disc) < 0 ||
      others.some((other) => other.message.part !== 'unrelated' && gapBetween(box, other.box) < 0);
    if (isCovered) Object.assign(box, nearestFreePlace(body, others, obstacles));
  }
}

function nearestFreePlace(
  { box, right }: MessageBody,
  others: readonly MessageBody[],
  obstacles: StageObstacles,
): MovableBox {
  const { em, disc } = obstacles.geometry;
  const overlapOf = (gap: number): number => Math.max(0, SEPARATION_EM * em - gap);
  const ofDistance = (place: MovableBox): number => {
    const [dx, dy] = [place.x - box.x, place.y - box.y];
    // Penalize moving left, where the oncoming lane is.
    const leftwards = Math.max(0, -dx * right.x - dy * right.y);
    return Math.hypot(dx, dy) + leftwards;
  };
  const ofFaults = (place: MovableBox): number => {
    const onMessages = sum(
      others,
      (other) =>
        overlapOf(gapBetween(place, other.box)) *
        (other.message.part === 'unrelated' ? OVERLAP_COST.pale : OVERLAP_COST.solid),
    );
    const onObstacles = OVERLAP_COST.solid * overlapOf(gapToObstacles(place, obstacles, disc));
    return onMessages + onObstacles;
  };
  return findLowestCostBoxPosition(box, FREE_PLACE_REACH_EM * em, obstacles.geometry, [
    ofDistance,
    ofFaults,
  ]).box;
}

function separate(bodies: readonly MessageBody[], obstacles: StageObstacles): void {
  const { em, disc } = obstacles.geometry;
  const gap = SEPARATION_EM * em;
  let isCrowded = true;
  for (let pass = 0; isCrowded && pass < MAX_PASSES; pass++) {
    isCrowded = false;
    // Even out the weights in later iterations, or an easily pushed message could stay stuck between a heavier message
    // and a server's disc.
    const extra = (pass / MAX_PASSES) ** 3;
    for (let i = 0; i < bodies.length; i++) {
      for (let j = 0; j < i; j++) {
        const a = bodies[i] as MessageBody;
        const b = bodies[j] as MessageBody;
        if (gapBetween(a.box, b.box) > gap - TOLERANCE_PX) continue;
        const share = (b.weight + extra) / (a.weight + b.weight + 2 * extra);
        pushApart(a.box, b.box, gap, share, passingSide(a.message, b.message));
        isCrowded = true;
      }
    }
    for (const body of bodies) {
      const { box } = body;
      const { x, y } = box;
      pushOffObstacles(box, obstacles, disc + gap, (text) => sideToPassText(body, text));
      pullToLink(body, em);
      isCrowded ||= Math.abs(box.x - x) + Math.abs(box.y - y) > TOLERANCE_PX;
    }
  }
}

/** Returns the side of a text on which a message's lane runs. On the other side, its trail would cross the text. */
function sideToPassText({ message: { lane }, right }: MessageBody, text: Point): Point {
  const isTextOnRight = (text.x - lane.from.x) * right.x + (text.y - lane.from.y) * right.y > 0;
  return isTextOnRight ? { x: -right.x, y: -right.y } : right;
}

/** Keeps a message near its link, along which it may slide. */
function pullToLink({ box, message: { lane }, right }: MessageBody, em: number): void {
  const radius = MAX_OFF_LINK_EM * em;
  const offset = LANE_OFFSET_EM * em;
  const { from, to } = lane;
  const x = to.x - from.x;
  const y = to.y - from.y;
  const along = ((box.x - from.x) * x + (box.y - from.y) * y) / (x * x + y * y || 1);
  const onLane = pointOnLane(lane, Math.max(0, Math.min(1, along)));
  const nearest = { x: onLane.x - offset * right.x, y: onLane.y - offset * right.y };
  const dx = box.x - nearest.x;
  const dy = box.y - nearest.y;
  const distance = Math.sqrt(dx * dx + dy * dy);
  if (distance <= radius) return;
  box.x = nearest.x + (dx * radius) / distance;
  box.y = nearest.y + (dy * radius) / distance;
}

/** The side on which one message passes another. It is the same throughout their flights. */
function passingSide(a: StageMessage, b: StageMessage): Point {
  const time = Math.max(a.sentAt, b.sentAt);
  const offsetAt = (ms: number) => {
    const [p, q] = [pointOnChord(a, ms), pointOnChord(b, ms)];
    return { x: p.x - q.x, y: p.y - q.y };
  };
  const offset = offsetAt(time);
  const drift = unitVector(offset, offsetAt(time + 1));
  const { x, y } = drift.x === 0 && drift.y === 0 ? unitVector(a.lane.from, a.lane.to) : drift;
  // The tolerance is for messages on the same lane, whose sideways offset is only a rounding error.
  return y * offset.x - x * offset.y > TOLERANCE_PX ? { x: y, y: -x } : { x: -y, y: x };
}

/** The place of a message if its lane were straight and endless. */
function pointOnChord({ lane, course, sentAt, arrivesAt }: StageMessage, time: number): Point {
  const { from, to } = lane;
  const [first, last] = course;
  const along = first + ((last - first) * (time - sentAt)) / (arrivesAt - sentAt || 1);
  return { x: from.x + along * (to.x - from.x), y: from.y + along * (to.y - from.y) };
}

function positionOnCourse(
  { exchange: { lost }, course: [first, last], lane, size }: StageMessage,
  progress: number,
  em: number,
): Pick<PlacedStageMessage, 'along' | 'isGone'> {
  const along = first + progress * (last - first);
  if (lost === null) return { along, isGone: false };
  const end =
    lost === 'cut'
      ? Math.max(first, 0.5 - (size.halfWidth + CUT_CLEARANCE_EM * em) / laneLength(lane))
      : first + LOST_AT_FRACTION * (last - first);
  // A message dropped by the user stops at once, wherever it is.
  const isGone = lost === 'dropped' || along >= end;
  return { along: isGone ? end : along, isGone };
}

/** The fraction of its flight that a message has covered. A held message has reached the end. */
export function flightProgressAt(
  { exchange, sentAt, arrivesAt }: StageMessage,
  time: number,
): number {
  if (exchange.held || arrivesAt <= sentAt) return 1;
  return Math.min(1, Math.max(0, (time - sentAt) / (arrivesAt - sentAt)));
}

/**
 * Returns a message's position as a fraction of its lane, when the lane's messages are evenly spaced in a queue. The
 * oldest is in front. Returns 1 for a lost message.
 */
export function queuedMessageLaneFraction(
  { exchange, from, to, key }: StageMessage,
  messages: readonly StageMessage[],
): number {
  if (exchange.lost) return 1;
  const queue = messages
    .filter((other) => other.from === from && other.to === to && !other.exchange.lost)
    .toSorted((a, b) => b.sentAt - a.sentAt || b.exchange.id - a.exchange.id);
  return (queue.findIndex((other) => other.key === key) + 1) / (queue.length + 1);
}
