import { expect, it } from 'vitest';
import { applyUserCommand } from '../../../../src/core/simulation/apply-command.js';
import { createWorld } from '../../../../src/core/simulation/world.js';
import {
  createTimerArcScale,
  formatShortTimeLeft,
  longestTimeoutOf,
} from '../../../../src/app/diagrams/stage/timer-display.js';

it('A timer’s range is rounded outwards in seconds, and an exact timer is shown in ms', () => {
  const timer = { deadline: 9000, duration: 9000 };
  expect(formatShortTimeLeft({ ...timer, unsure: 5000 }, 548)).toBe('3.4–8.5');
  expect(formatShortTimeLeft({ ...timer, unsure: 5000 }, 8990)).toBe('0.0–0.1');
  expect(formatShortTimeLeft(timer, 548)).toBe('8,452');
});

it('All arcs share one scale, on which a full circle is the longest timeout', () => {
  const world = createWorld({ seed: 1, settings: { electionTimeout: [100, 400] } });
  const scale = createTimerArcScale(longestTimeoutOf(world));
  expect([0, 100, 400].map(scale)).toEqual([0, 0.25, 1]);
  expect(longestTimeoutOf({ ...world, oddities: { ...world.oddities, clocks: { S2: 0.5 } } })).toBe(
    800,
  );
});

it('The arcs keep their scale when a timer is set to a very long time', () => {
  const command = { do: 'set-timer', node: 'S1', ms: 5000 } as const;
  const world = applyUserCommand(createWorld({ seed: 1 }), { at: 0, command });
  expect(longestTimeoutOf(world)).toBe(world.settings.electionTimeout[1]);
});
