/** The available speeds, in simulated ms per real ms. */
export const PLAYBACK_SPEEDS = [
  1 / 1000,
  1 / 500,
  1 / 200,
  1 / 100,
  1 / 50,
  1 / 20,
  1 / 10,
  1 / 5,
  1 / 2,
  1,
  2,
  5,
  10,
  20,
] as const;

/** At this speed, a message of 10 to 25 ms takes about a second. */
export const DEFAULT_PLAYBACK_SPEED = 1 / 50;

/** Formats a speed as `1/50` or `20`. */
export function formatSpeed(speed: number): string {
  return speed < 1 ? `1/${Math.round(1 / speed)}` : `${speed}`;
}

/** The next higher (1) or lower (-1) speed, or the same at either end. */
export function adjacentSpeed(speed: number, steps: number): number {
  const index = PLAYBACK_SPEEDS.findIndex((candidate) => candidate >= speed);
  return PLAYBACK_SPEEDS[Math.max(0, Math.min(PLAYBACK_SPEEDS.length - 1, index + steps))] ?? speed;
}

/** The speed while no message is in flight: five times as fast, but at most a tenth of real time. */
export function gapSpeedFor(speed: number): number {
  return Math.max(speed, Math.min(5 * speed, 1 / 10));
}

/**
 * Returns the factor by which highlight animations shorten as the speed rises. It is 0 above a twentieth of real time,
 * where playback never pauses for them.
 */
export function animationTimeScaleAt(speed: number): number {
  return speed > 1 / 20 ? 0 : Math.min(1, DEFAULT_PLAYBACK_SPEED / speed);
}
