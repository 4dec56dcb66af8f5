import type { StepClockAndTimeouts } from '../raft/messages.js';
import { seededRandom, RandomPurpose, scaleToIntegerRange } from './random.js';
import type { SimulationSettings } from './settings.js';

/**
 * Returns the time and the timeouts for a step of the server at `index`. `rate` is the speed of that server's clock, if
 * overridden. A faster clock shortens the timeouts.
 */
export function stepClockAndTimeoutsFor(
  seed: number,
  settings: SimulationSettings,
  index: number,
  now: number,
  rate?: number,
): StepClockAndTimeouts {
  const onClock = (ms: number) => (rate === undefined ? ms : Math.max(1, Math.round(ms / rate)));
  const random = seededRandom(seed, RandomPurpose.electionTimeout, index, 0, now);
  const [min, max] = settings.electionTimeout;
  return {
    now,
    electionTimeout: onClock(scaleToIntegerRange(settings.electionTimeout, random)),
    heartbeatInterval: onClock(settings.heartbeatInterval),
    electionTimeouts: [onClock(min), onClock(max)],
    entriesPerRequest: settings.entriesPerRequest,
  };
}
