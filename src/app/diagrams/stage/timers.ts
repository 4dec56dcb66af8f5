import { range } from 'd3';
import type { RaftNode, Timer } from '../../../core/raft/node.js';
import type { Point } from './geometry.js';
import { onRing } from './lanes.js';

/** Number of beads in a heartbeat interval. */
export const BEADS = 10;

/** Positions of the beads on a ring around the origin. */
export function beadsOn(ring: number): readonly Point[] {
  return range(BEADS).map((i) => onRing(ring, ((i + 0.5) * 360) / BEADS));
}

/** The radius of a bead, by the width of its ring. */
export function beadSize(ringWidth: number): number {
  return ringWidth * 0.78;
}

/** Fraction of an election timer below which it is marked as about to expire. */
export const ABOUT_TO_FIRE = 0.15;

/**
 * The visible timer: a leader's heartbeat timer or another node's election timer. Null if the process is stopped or the
 * timer is unknown.
 */
export function shownTimer(node: RaftNode): Timer | null {
  const timer = node.leadership?.heartbeatTimer ?? node.electionTimer;
  return timer === null || timer.duration === 0 ? null : timer;
}

/** The remaining time in whole ms. */
export function msLeft({ deadline }: Pick<Timer, 'deadline'>, time: number): number {
  return Math.max(0, Math.ceil(deadline - time));
}

/** The same as text: a range if it is not known exactly. */
export function timeLeft(timer: Timer, time: number): string {
  const { deadline, unsure } = timer;
  const least = !unsure ? '' : `${msLeft({ deadline: deadline - unsure }, time)}–`;
  return `${least}${msLeft(timer, time)}`;
}

/** The same beside a node, where a range only fits in seconds. It is rounded outwards, so it contains the exact one. */
export function shortTimeLeft(timer: Timer, time: number): string {
  const { deadline, unsure } = timer;
  if (!unsure) return timeLeft(timer, time);
  const least = Math.floor(msLeft({ deadline: deadline - unsure }, time) / 100);
  const most = Math.ceil(msLeft(timer, time) / 100);
  return [least, most].map((tenths) => (tenths / 10).toFixed(1)).join('–');
}

/** The fraction of a timer in which it can expire at any time. */
export function unsureShare({ duration, unsure = 0 }: Timer): number {
  return unsure / duration;
}

/** The remaining fraction of a timer, from 0 to 1. */
export function shareLeft({ deadline, duration }: Timer, time: number): number {
  return duration === 0 ? 0 : Math.max(0, Math.min(1, (deadline - time) / duration));
}

/** The number of filled beads. */
export function beadsLeft(share: number): number {
  return Math.ceil(share * BEADS);
}
