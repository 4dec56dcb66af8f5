import type { SimulationCommand } from '../../src/core/simulation/command.js';
import { crash, cutOneWay, isolate, timeOut, type Move } from './short-runs.js';

export const automatic = (every: number | null, to = 'leader'): SimulationCommand => ({
  do: 'stream',
  to,
  every,
});

/** Moves for `playWithLeader`. With a request every 50 ms, the first is sent at 100 ms and answered at 120 ms. */
export const OUTAGE_RUNS = {
  'an outage with refusals': [automatic(50), 80, crash('S1'), 130, timeOut('S2'), 100],
  'an outage that only delays a write': [
    automatic(50),
    80,
    { do: 'freeze', node: 'S1' },
    60,
    { do: 'thaw', node: 'S1' },
    40,
  ],
  'a crash after a write has left the leader': [
    automatic(50),
    115,
    crash('S1'),
    timeOut('S2'),
    100,
  ],
  'a crash before a write has left the leader': [
    automatic(50),
    90,
    isolate('S1'),
    15,
    crash('S1'),
    timeOut('S2'),
    100,
  ],
  'a crash between two writes under way': [
    automatic(15),
    70,
    isolate('S1'),
    16,
    crash('S1'),
    timeOut('S2'),
    100,
  ],
  'a forwarded write whose reply is lost': [automatic(400, 'S2'), 405, cutOneWay('S1', 'S2'), 1100],
} satisfies Record<string, readonly Move[]>;
