import { describe, expect, it } from 'vitest';
import { Run } from '../../../src/core/history/run.js';
import { commandsToRestoreTimers } from '../../../src/core/history/script-timing.js';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import { withGeneratedMark } from '../../../src/formats/migrations/runs/generated-mark.js';

/** The settings with which released generators suppressed elections. */
const SUPPRESSED = {
  seed: 1,
  settings: { latency: [15, 15], electionTimeout: [60_000, 60_000] },
} as const;

describe('An unmarked run with a generator’s settings', () => {
  it.each<[number, SimulationCommand, true | undefined]>([
    [40, { do: 'time-out', node: 'S1' }, true],
    [40, { do: 'partition', groups: [['S1']] }, true],
    [40, { do: 'kill', node: 'S1' }, undefined],
    [41, { do: 'time-out', node: 'S1' }, undefined],
    [0, { do: 'configure', settings: { electionTimeout: [400, 500] } }, true],
    [0, { do: 'configure', settings: { electionTimeout: [400, 501] } }, undefined],
  ])('that begins at %i ms with %j is generated: %s', (at, command, generated) => {
    expect(withGeneratedMark({ ...SUPPRESSED, agenda: [{ at, command }] }).generated).toBe(
      generated,
    );
  });
});

describe('In a generated run', () => {
  const kills = ['S1', 'S2', 'S3'].map((node) => ({ do: 'kill', node }) as const);

  it.each<[string, readonly SimulationCommand[], readonly string[]]>([
    ['another setting', [{ do: 'configure', settings: { loss: 0.1 } }], ['configure', 'spread']],
    [
      'a timeout of their own',
      [{ do: 'configure', settings: { electionTimeout: [900, 999] } }],
      [],
    ],
    ['crashes of all servers', kills, ['configure']],
  ])('a user who has chosen %s gets the right timers', (_, commands, added) => {
    const run = new Run({ ...SUPPRESSED, generated: true });
    for (const command of commands) run.addAction(0, run.branch(0).tip, { at: 0, command });
    const restoring = commandsToRestoreTimers(run.origin, run.branch(0), run.branch(0).tip.world);
    expect(restoring.map((command) => command.do)).toEqual(added);
  });
});

it('A run with a generator’s settings but without a script is not generated', () => {
  expect(withGeneratedMark(SUPPRESSED).generated).toBeUndefined();
});
