import type { ChallengeName } from '../../src/teaching/scenarios/challenge-names.js';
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

/** A command for one server. */
export const on = (
  action: 'kill' | 'restart' | 'wipe' | 'freeze' | 'thaw' | 'time-out',
  node: string,
): SimulationCommand => ({ do: action, node });

/** A solution for every challenge with the stated number of steps. */
export const CHALLENGE_SOLUTIONS: Readonly<Record<ChallengeName, Solution>> = {
  'two-leaders': { steps: [[270, partition(['S3'])]], by: 900 },
  'three-splits': { steps: [[0, partition(['S1'], ['S2'])]], by: 1200 },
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
  'crash-the-most': {
    steps: [
      [300, on('kill', 'S4')],
      [300, on('kill', 'S5')],
      [300, request('SET x = 2')],
    ],
    by: 500,
  },
  'split-in-two': {
    steps: [
      [1, on('kill', 'S3')],
      [1, on('time-out', 'S1')],
      [1, on('time-out', 'S2')],
    ],
    by: 200,
  },
  'stored-not-applied': {
    steps: [
      [80, request('SET x = 1')],
      [100, on('kill', 'S2')],
    ],
    by: 400,
  },
  'leader-without-write': {
    steps: [
      [1, on('restart', 'S5')],
      [1, on('time-out', 'S3')],
    ],
    by: 200,
  },
  'delete-two': {
    steps: [
      [1, on('time-out', 'S2')],
      [200, request('SET x = 1')],
    ],
    by: 400,
  },
  'forgotten-vote': {
    steps: [
      [105, on('kill', 'S1')],
      [105, on('restart', 'S1')],
      [105, on('restart', 'S2')],
      [105, on('time-out', 'S2')],
    ],
    by: 300,
  },
  'replace-a-write': {
    steps: [
      [305, partition(['S1'])],
      [310, request('SET x = 2', 'S1')],
      [900, request('SET x = 3')],
      [1000, { do: 'heal-all' }],
    ],
    by: 1400,
  },
  'vote-twice': {
    steps: [
      [105, on('kill', 'S3')],
      [105, on('restart', 'S3')],
      [105, on('time-out', 'S2')],
    ],
    by: 300,
  },
  'majority-not-enough': {
    steps: [
      [1, on('time-out', 'S1')],
      [300, on('restart', 'S5')],
      [300, on('time-out', 'S5')],
    ],
    by: 700,
  },
};

/** A solution for every challenge that uses other means. */
export const OTHER_CHALLENGE_SOLUTIONS: Readonly<Record<ChallengeName, Solution>> = {
  'two-leaders': {
    steps: [
      [270, cut('S1', 'S3')],
      [270, on('time-out', 'S1')],
    ],
    by: 600,
  },
  'three-splits': {
    steps: [
      [0, on('freeze', 'S3')],
      ...[10, 70, 130].flatMap((at) => ['S1', 'S2'].map((id) => [at, on('time-out', id)] as const)),
    ],
    by: 190,
  },
  'lost-write': {
    steps: [
      [435, on('kill', 'S1')],
      [435, on('kill', 'S2')],
      [440, request('SET y = 2')],
      [520, on('kill', 'S3')],
      [600, on('restart', 'S1')],
      [600, on('restart', 'S2')],
      [1400, request('SET y = 3')],
      [1500, on('restart', 'S3')],
    ],
    by: 2200,
  },
  'lost-and-found': {
    steps: [
      [435, request('SET y = 2')],
      [635, on('wipe', 'S1')],
      [635, on('kill', 'S3')],
      [635, on('restart', 'S1')],
      [635, on('restart', 'S3')],
      [635, on('time-out', 'S3')],
    ],
    by: 1500,
  },
  'term-ten': {
    steps: Array.from({ length: 9 }, () => [270, on('time-out', 'S1')] as const),
    by: 900,
  },
  'make-figure-8': {
    steps: [
      [0, on('kill', 'S5')],
      [0, on('time-out', 'S1')],
      [400, on('restart', 'S5')],
      [400, on('time-out', 'S5')],
      [400, on('time-out', 'S5')],
      [480, request('SET x = 2', 'S5')],
    ],
    by: 1500,
  },
  'own-fault': {
    steps: [
      [435, on('kill', 'S1')],
      [440, request('SET y = 2')],
      [600, on('time-out', 'S2')],
      [700, on('restart', 'S1')],
    ],
    by: 1200,
  },
  'two-in-one-term': {
    steps: [
      [1, on('time-out', 'S1')],
      [1, partition(['S3'])],
      [60, on('kill', 'S2')],
      [60, on('restart', 'S2')],
      [60, partition(['S1'])],
    ],
    by: 600,
  },
  'missing-entry': {
    steps: [
      [270, on('kill', 'S1')],
      [280, request('SET x = 1')],
      [500, on('restart', 'S1')],
      [500, on('time-out', 'S1')],
    ],
    by: 900,
  },
  'two-answers': {
    steps: [
      [270, on('kill', 'S1')],
      [270, on('kill', 'S2')],
      [280, request('SET y = 2')],
      [360, on('kill', 'S3')],
      [450, on('restart', 'S1')],
      [450, on('restart', 'S2')],
      [450, on('time-out', 'S1')],
      [600, request('SET y = 3')],
      [900, on('time-out', 'S2')],
      [1100, on('restart', 'S3')],
    ],
    by: 1600,
  },
  'change-the-members': {
    steps: [
      [70, partition(['S2', 'S3'])],
      [70, { do: 'reconfigure', voters: ['S1', 'S2', 'S3', 'S4', 'S5'], catchUp: false }],
      [190, on('time-out', 'S4')],
      [190, on('time-out', 'S2')],
    ],
    by: 600,
  },
  'crash-the-most': {
    steps: [
      [300, on('kill', 'S2')],
      [300, on('kill', 'S3')],
      [300, on('kill', 'S4')],
      [300, request('SET x = 2')],
      [400, on('restart', 'S2')],
    ],
    by: 700,
  },
  'split-in-two': {
    steps: [
      [1, on('time-out', 'S2')],
      [1, on('time-out', 'S3')],
      [1, on('freeze', 'S1')],
      [50, on('kill', 'S1')],
    ],
    by: 200,
  },
  'stored-not-applied': {
    steps: [
      [80, request('SET x = 1')],
      [85, on('kill', 'S1')],
      [150, on('time-out', 'S2')],
      [250, request('SET x = 2')],
    ],
    by: 600,
  },
  'leader-without-write': {
    steps: [
      [1, on('time-out', 'S3')],
      [100, on('restart', 'S5')],
    ],
    by: 400,
  },
  'delete-two': {
    steps: [
      [1, on('time-out', 'S2')],
      [200, on('time-out', 'S4')],
      [400, request('SET x = 1')],
    ],
    by: 600,
  },
  'forgotten-vote': {
    steps: [
      [105, cut('S1', 'S2')],
      [105, on('kill', 'S3')],
      [105, on('restart', 'S3')],
      [105, on('restart', 'S2')],
      [105, on('time-out', 'S2')],
    ],
    by: 300,
  },
  'replace-a-write': {
    steps: [
      [305, partition(['S1'])],
      [310, request('SET x = 2', 'S1')],
      [900, { do: 'heal-all' }],
      [1200, request('SET y = 3')],
    ],
    by: 1500,
  },
  'vote-twice': {
    steps: [
      [105, on('kill', 'S3')],
      [105, on('time-out', 'S2')],
      [200, on('restart', 'S3')],
    ],
    by: 600,
  },
  'majority-not-enough': {
    steps: [
      [1, on('time-out', 'S2')],
      [300, on('kill', 'S2')],
      [400, on('restart', 'S5')],
      [500, on('time-out', 'S5')],
    ],
    by: 900,
  },
};
