import { SETTING_LIMITS } from '../../../../core/simulation/settings.js';
import type { Point } from '../../../diagrams/stage/geometry.js';

/** A press that stays within this many px is a click. */
const CLICK_DISTANCE = 4;
const PRECISE_CLICK_DISTANCE = 1.5;

/** Up to this many px outside the ring, its end keeps up with the pointer. Further out, it turns more slowly. */
const FOLLOW_DISTANCE = 32;

/** Within this fraction of the ring's radius, the pointer's direction is too unsteady to use. */
const DEAD_ZONE = 0.5;

/** The largest part of a turn beyond either end of the ring that the pointer has to travel back. */
const MAX_OVERSHOOT = 0.25;

/** A drag of the end of an election ring. Lengths are in px. */
export interface RingDrag {
  readonly centre: Point;
  readonly radius: number;
  /** The ms that a full circle stands for. */
  readonly longestTimeout: number;
  /** The last position of the pointer that was used. */
  readonly pointer: Point;
  /** The position of the ring's end, in turns clockwise from 12 o'clock. It can lie beyond 0 and 1. */
  readonly turns: number;
  readonly hasMoved: boolean;
  /** True for a mouse on the handle, which can correct a timer by a few ms. */
  readonly isPrecise?: boolean;
}

const distanceBetween = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y);

const clamp = (value: number, min: number, max: number): number =>
  Math.max(min, Math.min(value, max));

/** Returns a point's direction from the centre, in turns clockwise from 12 o'clock. */
export const turnsAt = (centre: Point, { x, y }: Point): number =>
  (Math.atan2(x - centre.x, centre.y - y) / (2 * Math.PI) + 1) % 1;

/** Turns the ring's end by the angle that the pointer has travelled, so that it does not wrap at 12 o'clock. */
export function moveRingDrag(drag: RingDrag, pointer: Point): RingDrag {
  const { centre, radius, hasMoved } = drag;
  const clickDistance = drag.isPrecise ? PRECISE_CLICK_DISTANCE : CLICK_DISTANCE;
  if (!hasMoved && distanceBetween(pointer, drag.pointer) <= clickDistance) return drag;
  const distance = distanceBetween(pointer, centre);
  if (distance < DEAD_ZONE * radius) return drag;
  const change = turnsAt(centre, pointer) - turnsAt(centre, drag.pointer);
  const shortestChange = change - Math.round(change);
  const gain = Math.min(1, (radius + FOLLOW_DISTANCE) / distance);
  // A pointer that goes down across the disc has taken neither way around it, so the ring's end goes to the pointer.
  const hasCrossedDisc = Math.abs(shortestChange) > 0.25 && pointer.y > centre.y;
  const turns = hasCrossedDisc
    ? turnsAt(centre, pointer)
    : clamp(drag.turns + gain * shortestChange, -MAX_OVERSHOOT, 1 + MAX_OVERSHOOT);
  return { ...drag, pointer, turns, hasMoved: true };
}

/** Returns the time left that a drag has chosen, in whole ms. */
export function draggedTimeLeft({ turns, longestTimeout }: RingDrag): number {
  return clamp(Math.round(Math.min(turns, 1) * longestTimeout), ...SETTING_LIMITS.timeLeft);
}
