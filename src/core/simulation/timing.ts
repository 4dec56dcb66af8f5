import type { At } from '../raft/messages.js';
import { draw, Purpose, within } from './random.js';
import type { Settings } from './settings.js';

/**
 * The time and the timeouts for a step of the server at an index. `rate` is the speed of its clock, if it has its own. A
 * fast clock makes intervals short.
 */
export function timing(
  seed: number,
  settings: Settings,
  index: number,
  now: number,
  rate?: number,
): At {
  const onClock = (ms: number) => (rate === undefined ? ms : Math.max(1, Math.round(ms / rate)));
  const random = draw(seed, Purpose.electionTimeout, index, 0, now);
  const [min, max] = settings.electionTimeout;
  return {
    now,
    electionTimeout: onClock(within(settings.electionTimeout, random)),
    heartbeatInterval: onClock(settings.heartbeatInterval),
    electionTimeouts: [onClock(min), onClock(max)],
  };
}
