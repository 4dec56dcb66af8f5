import { describe, expect, it } from 'vitest';
import type { RunSource } from '../../../src/core/history/run-source.js';
import { firstMomentOfWorld, type Moment } from '../../../src/core/history/moment.js';
import { simulatedCounterpartOf } from '../../../src/external/trace-replay/simulate-same-faults.js';
import { advanceWorldToTime } from '../../../src/core/simulation/advance-world.js';
import type { Fact } from '../../../src/core/simulation/facts.js';
import { createWorld, findLeader } from '../../../src/core/simulation/world.js';

const SETTINGS = { heartbeatInterval: 100, electionTimeout: [1000, 2000] } as const;

type Fault = readonly [at: number, leader: string, fault: 'stop' | 'start', node: string];

/** A live run with nothing but these faults, and the leader before each. */
function liveRunWith(faults: readonly Fault[]): RunSource {
  const idle = createWorld({ seed: 1 });
  const moments = faults.flatMap(([time, leader, fault, node]) => {
    const led = createWorld({
      seed: 1,
      agenda: [{ at: 0, command: { do: 'time-out', node: leader } }],
    });
    const facts: Fact[] = [{ kind: 'fault-used', node, fault, peer: null }];
    const before = { ...advanceWorldToTime(led, 100), time, event: idle.event };
    return [
      firstMomentOfWorld(before),
      firstMomentOfWorld({ ...before, event: { kind: 'start', facts } }),
    ];
  });
  return {
    branch: () => ({ tip: moments.at(-1) }),
    at: () => moments[0],
    next: (_: number, moment: Moment) => moments[moments.indexOf(moment) + 1] ?? moment,
  } as unknown as RunSource;
}

describe('Simulating the faults of a live run', () => {
  it.each(['S1 S2 S1', 'S1 S2 S3', 'S1 S3 S1', 'S1 S3 S2', 'S3 S1 S2'])(
    'stops the leaders %s, as in the live run',
    { tags: 'slow' },
    (names) => {
      const leaders = names.split(' ');
      const faults = leaders.flatMap((leader, i): Fault[] => [
        [10_000 * i, leader, 'stop', leader],
        [10_000 * i + 5000, leaders[i + 1] ?? '', 'start', leader],
      ]);
      const { origin, differs } = simulatedCounterpartOf(
        liveRunWith(faults.slice(0, -1)),
        SETTINGS,
      );
      const world = createWorld(origin);
      const kills = origin.agenda?.filter(({ command }) => command.do === 'kill') ?? [];
      expect(kills.map(({ at }) => findLeader(advanceWorldToTime(world, at - 1))?.id)).toEqual(
        leaders,
      );
      expect(differs).toBeNull();
    },
  );

  it('reports the first fault at which the simulation has a different leader', () => {
    const faults: Fault[] = [
      [0, 'S1', 'stop', 'S3'],
      [3000, 'S2', 'stop', 'S2'],
    ];
    expect(simulatedCounterpartOf(liveRunWith(faults), SETTINGS).differs).toEqual({
      at: 7000,
      leader: 'S2',
    });
  });
});
