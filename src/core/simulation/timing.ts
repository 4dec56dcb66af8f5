import type { At } from '../raft/messages.js';
import { draw, Purpose, within } from './random.js';
import type { Range, Settings } from './settings.js';

/** The time and random values for a server with a normal clock, by its index. Most steps draw no timeout. */
export class UsualTiming implements At {
  // Declared for the reason given at `Turn`.
  declare readonly now: number;
  declare readonly heartbeatInterval: number;
  declare readonly electionTimeouts: Range;
  declare private readonly seed: number;
  declare private readonly index: number;

  constructor(seed: number, settings: Settings, index: number, now: number) {
    this.now = now;
    this.heartbeatInterval = settings.heartbeatInterval;
    this.electionTimeouts = settings.electionTimeout;
    this.seed = seed;
    this.index = index;
  }

  get electionTimeout(): number {
    return within(
      this.electionTimeouts,
      draw(this.seed, Purpose.electionTimeout, this.index, 0, this.now),
    );
  }
}

/** The same for a clock of any speed. A fast clock makes intervals short. */
export function timing(
  seed: number,
  settings: Settings,
  index: number,
  now: number,
  rate: number,
): At {
  const drawn = new UsualTiming(seed, settings, index, now).electionTimeout;
  const passing = (ms: number) => Math.max(1, Math.round(ms / rate));
  const [least, most] = settings.electionTimeout;
  return {
    now,
    electionTimeout: passing(drawn),
    heartbeatInterval: passing(settings.heartbeatInterval),
    electionTimeouts: [passing(least), passing(most)],
  };
}
