import { describe, expect, it } from 'vitest';
import { findTimersOutlastingScenario } from '../../../../../src/app/diagrams/stage/timer-display.js';
import { applyUserCommand } from '../../../../../src/core/simulation/apply-command.js';
import type { SimulationCommand } from '../../../../../src/core/simulation/command.js';
import { createWorld } from '../../../../../src/core/simulation/world.js';
import { findNetworkSides } from '../../../../../src/teaching/annotations/network-sides.js';

const worldAfter = (nodes: number, ...commands: SimulationCommand[]) =>
  commands.reduce(
    (world, command) => applyUserCommand(world, { at: 0, command }),
    createWorld({ seed: 1, nodes }),
  );

const sidesAfter = (...commands: SimulationCommand[]) =>
  findNetworkSides(worldAfter(5, ...commands)).map(({ ids, isMajority }) => [
    ids.join(' '),
    isMajority,
  ]);

describe('The sides of a network partition', () => {
  const split: SimulationCommand = { do: 'partition', groups: [['S1', 'S2']] };
  it('do not exist without a cut', () => {
    expect(sidesAfter({ do: 'kill', node: 'S1' })).toEqual([]);
  });

  it.each(['kill', 'freeze'] as const)('leave out a server after “%s”', (verb) => {
    expect(sidesAfter(split)).toEqual([
      ['S1 S2', false],
      ['S3 S4 S5', true],
    ]);
    expect(sidesAfter(split, { do: verb, node: 'S4' })).toEqual([
      ['S1 S2', false],
      ['S3 S5', false],
    ]);
  });

  it('leave out servers that do not all reach each other', () => {
    expect(sidesAfter(split, { do: 'cut', from: 'S3', to: 'S4', both: false })).toEqual([
      ['S1 S2', false],
    ]);
  });
});

it('A scenario hides only the countdowns of very long timers that outlast it', () => {
  const slow = createWorld({ seed: 1, nodes: 3, settings: { electionTimeout: [2500, 4500] } });
  expect(findTimersOutlastingScenario(slow, 700)).toEqual(['S1', 'S2', 'S3']);
  expect(findTimersOutlastingScenario(slow, 3000)).toEqual([]);
  expect(findTimersOutlastingScenario(worldAfter(3), 100)).toEqual([]);
});
