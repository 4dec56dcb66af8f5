import { expect, it } from 'vitest';
import { pointOnCircle } from '../../../../../src/app/diagrams/stage/messages/message-lanes.js';
import {
  draggedTimeLeft,
  moveRingDrag,
  type RingDrag,
} from '../../../../../src/app/features/controls/timers/ring-drag.js';

/** A press at 6 o'clock, on a ring on which one degree is one ms. */
const START: RingDrag = {
  centre: { x: 0, y: 0 },
  radius: 30,
  longestTimeout: 360,
  pointer: { x: 0, y: 30 },
  turns: 0.5,
  hasMoved: false,
};

const msAfter = (path: readonly number[], distance = 30, start = START): number =>
  draggedTimeLeft(
    path.reduce((drag, degrees) => moveRingDrag(drag, pointOnCircle(distance, degrees)), start),
  );

it('follows the pointer in both directions', () => {
  expect([msAfter([90]), msAfter([90, 170, 270])]).toEqual([90, 270]);
});

it('stops at 12 o’clock from both sides', () => {
  expect([msAfter([90, -30]), msAfter([270, 390])]).toEqual([1, 360]);
});

it('rejoins the pointer when it comes back over 12 o’clock', () => {
  expect([msAfter([90, -30, 20]), msAfter([270, 390, 340])]).toEqual([20, 340]);
});

it('follows a pointer that goes down across the disc', () => {
  expect([msAfter([270, 350, 160]), msAfter([90, 10, 200])]).toEqual([160, 200]);
});

it('does not jump when the handle is pressed beside its middle', () => {
  expect(msAfter([220], 30, { ...START, pointer: pointOnCircle(30, 200) })).toBe(200);
});

it('turns more slowly when the pointer is far from the ring', () => {
  expect([msAfter([200], 62), msAfter([200], 124)]).toEqual([200, 190]);
});

it('ignores the pointer near the centre', () => {
  expect([msAfter([90], 14), msAfter([90], 16)]).toEqual([180, 90]);
});

it('counts a press as a click until it has moved more than 4 px', () => {
  expect([4, 5].map((x) => moveRingDrag(START, { x, y: 30 }).hasMoved)).toEqual([false, true]);
});
