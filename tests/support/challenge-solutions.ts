import type { ChallengeName } from '../../src/teaching/scenarios/scenario-names.js';
import type { SimulationCommand } from '../../src/core/simulation/command.js';

/** The commands that solve a challenge with their times in ms, and the time by which it is solved. */
export interface Solution {
  readonly steps: readonly (readonly [at: number, command: SimulationCommand])[];
  readonly by: number;
}

const cut = (from: string, to: string): SimulationCommand => ({ do: 'cut', from, to });
const request = (command: string, to = 'leader'): SimulationCommand => ({
  do: 'request',
  to,
  command,
});
const partition = (...groups: string[][]): SimulationCommand => ({ do: 'partition', groups });

/** A solution for every challenge with the stated number of steps. */
export const CHALLENGE_SOLUTIONS: Readonly<Record<ChallengeName, Solution>> = {
  'two-leaders': { steps: [[270, partition(['S3'])]], by: 900 },
  'three-splits': {
    steps: [
      [0, { do: 'meet' }],
      [170, { do: 'meet' }],
      [325, { do: 'meet' }],
    ],
    by: 700,
  },
  'lost-write': {
    steps: [
      [435, partition(['S3'])],
      [440, request('SET x = 2', 'S3')],
      [800, request('SET x = 3')],
      [900, { do: 'heal-all' }],
    ],
    by: 1200,
  },
  'lost-and-found': {
    steps: [
      [435, request('SET y = 2')],
      [500, { do: 'wipe', node: 'S1' }],
      [510, { do: 'restart', node: 'S1' }],
    ],
    by: 1200,
  },
  'term-ten': {
    steps: [
      [270, partition(['S1'])],
      [3000, { do: 'heal-all' }],
    ],
    by: 3600,
  },
  'make-figure-8': {
    steps: [
      [10, partition(['S5'])],
      [2800, { do: 'heal-all' }],
    ],
    by: 4000,
  },
  'own-fault': {
    steps: [
      [435, { do: 'wipe', node: 'S1' }],
      [440, { do: 'restart', node: 'S1' }],
    ],
    by: 700,
  },
  'two-in-one-term': {
    steps: [
      [0, cut('S3', 'S1')],
      [190, { do: 'kill', node: 'S2' }],
      [195, { do: 'restart', node: 'S2' }],
    ],
    by: 1000,
  },
  'missing-entry': {
    steps: [
      [270, cut('S3', 'S1')],
      [280, request('SET x = 1')],
    ],
    by: 1000,
  },
  'two-answers': {
    steps: [
      [270, partition(['S3'])],
      [280, request('SET x = 2', 'S3')],
      [700, request('SET x = 3')],
      [900, { do: 'time-out', node: 'S2' }],
      [1100, { do: 'heal-all' }],
    ],
    by: 1500,
  },
  'change-the-members': {
    steps: [[80, { do: 'reconfigure', voters: ['S4', 'S5'], learners: [] }]],
    by: 500,
  },
};
