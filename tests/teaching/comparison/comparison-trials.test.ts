import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SimulationCommand } from '../../../src/core/simulation/command.js';
import type { Origin, SetupChange } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import {
  playPair,
  runComparisonTrials,
  type ComparisonTrials,
} from '../../../src/teaching/comparison/comparison-trials.js';
import type { RunPair } from '../../../src/teaching/comparison/run-pair.js';
import { judgeTrials } from '../../../src/teaching/comparison/trial-verdict.js';
import { trialSeedsOf } from '../../../src/teaching/trials/play-trial.js';
import { compareOrThrow, playOwnRun, trialsOf } from '../../support/compared-runs.js';
import { runCount } from '../../support/sample-size.js';
import { arbitraryComparisonInput, compareInput } from '../../truth/compared-runs-inputs.js';

const PRE_VOTE = { capabilities: ['pre-vote'] } as const;
const DOUBLED = { settings: { electionTimeout: [300, 600] } } as const;
const WRITE = { do: 'request', to: 'leader', command: 'SET x = 1' } as const;
const SEEDS = [11, 12, 13, 14, 15];

type Actions = Parameters<typeof playOwnRun>[1];

function pairsOf(
  origin: Origin,
  actions: Actions,
  change: SetupChange = PRE_VOTE,
): readonly RunPair[] {
  const { plan } = compareOrThrow(playOwnRun(origin, actions), change);
  return SEEDS.map((seed) => runGeneratorToEnd(playPair(plan!, seed)) as RunPair);
}

const commandsOf = (side: RunPair['with']): readonly SimulationCommand[] =>
  side.marks.map(({ command }) => command);

const sidesOf = (pairs: readonly RunPair[]) => pairs.flatMap((pair) => [pair.without, pair.with]);

const cutAndHeal: Actions = (from, [to = '']) => [
  [700, { do: 'cut', from, to, both: true }],
  [1150, WRITE],
  [1600, { do: 'heal', from, to, both: true }],
];

const gapOf = ({ run, marks, offset }: RunPair['with']): number =>
  marks[0]!.at +
  offset -
  [...run.branch(0).tip.feed].find(({ fact }) => fact.kind === 'became-leader')!.at;

describe('A trial', () => {
  it('crashes its own leader, and restarts that server', () => {
    const sides = sidesOf(
      pairsOf({ seed: 1 }, (node) => [
        [700, { do: 'kill', node }],
        [1500, { do: 'restart', node }],
      ]),
    );
    for (const side of sides) {
      const [node] = side.summary.leaders;
      expect(commandsOf(side)).toEqual([
        { do: 'kill', node },
        { do: 'restart', node },
      ]);
    }
    expect(new Set(sides.map(({ summary }) => summary.leaders[0])).size).toBeGreaterThan(1);
  });

  it('crashes a follower if the user did', () => {
    const sides = sidesOf(pairsOf({ seed: 1 }, (_, [node = '']) => [[700, { do: 'kill', node }]]));
    expect(sides.map(({ summary }) => summary.leaderlessMs)).toEqual(sides.map(() => 0));
  });

  it('repairs the link that it cut, although the leader has changed since', () => {
    for (const { run } of sidesOf(pairsOf({ seed: 1, nodes: 5 }, cutAndHeal)))
      expect(run.branch(0).tip.world.cuts).toEqual([]);
  });

  it('keeps the servers and the first leader if a link has its own latency', () => {
    const slow = { do: 'set-latency', from: 'S1', to: 'S2', ms: 40 } as const;
    const kill = { do: 'kill', node: 'S3' } as const;
    for (const side of sidesOf(
      pairsOf({ seed: 1 }, () => [
        [600, slow],
        [700, kill],
      ]),
    ))
      expect([side.summary.leaders[0], commandsOf(side)]).toEqual(['S3', [slow, kill]]);
  });

  it('delays the actions after the win by the same part of a heartbeat interval in both setups', () => {
    const own = playOwnRun({ seed: 1 }, () => [[700, WRITE]]);
    const ownGap = gapOf(compareOrThrow(own, DOUBLED).without);
    const shifts = pairsOf({ seed: 1 }, () => [[700, WRITE]], DOUBLED).map((pair) => {
      expect(gapOf(pair.with)).toBe(gapOf(pair.without));
      return gapOf(pair.with) - ownGap;
    });
    expect(new Set(shifts).size).toBe(SEEDS.length);
    expect(shifts.filter((ms) => ms < 0 || ms >= 100)).toEqual([]);
  });

  it('counts a request without a leader as a result', () => {
    const pairs = pairsOf(
      { seed: 1 },
      (node) => [
        [700, { do: 'kill', node }],
        [1200, WRITE],
      ],
      { settings: { electionTimeout: [1000, 2000] } },
    );
    expect(pairs.map((pair) => pair.with.summary.refused)).toEqual(SEEDS.map(() => 1));
  });

  it('skips most of a long quiet period before the first action', { tags: 'slow' }, () => {
    const [pair] = pairsOf({ seed: 1 }, (node) => [[60_000, { do: 'kill', node }]]);
    expect(pair!.without.marks[0]!.at).toBeLessThan(2000);
    expect(pair!.without.duration).toBe(1100);
  });

  it('never has the seed of the user’s run', () => {
    const seed = Array.from({ length: 50_000 }, (_, i) => i).find((i) => {
      const [first = 0] = trialSeedsOf(i, 1);
      return first < i && i < first + 100;
    })!;
    expect(new Set(trialSeedsOf(seed)).add(seed).size).toBe(101);
  });
});

describe('A comparison', () => {
  it('has no trials if a message was chosen by hand', () => {
    const own = playOwnRun({ seed: 1 }, () => [
      [700, WRITE],
      [700, { do: 'drop', exchange: 18 }],
    ]);
    expect(trialsOf(compareOrThrow(own, {}))).toBe('by-hand');
  });

  it('leaves out the trials in which an action is not possible', { tags: 'slow' }, () => {
    const own = playOwnRun({ seed: 1, capabilities: ['transfer'] }, (_, [to = '']) => [
      [700, { do: 'transfer', to }],
    ]);
    const trials = trialsOf(compareOrThrow(own, { capabilities: [] })) as ComparisonTrials;
    expect([trials.results.length, trials.leftOut.length]).toEqual([0, 100]);
    expect(judgeTrials(trials)).toMatchObject({ kind: 'too-few', obstacle: { do: 'transfer' } });
  });

  it('gives up if one trial is far longer than expected', { tags: 'slow' }, () => {
    const { plan } = compareOrThrow(
      playOwnRun({ seed: 1 }, () => [[700, WRITE]]),
      PRE_VOTE,
    );
    expect(runGeneratorToEnd(runComparisonTrials({ ...plan!, end: 200_000 }))).toBe('too-long');
  });

  it('plays no trial of a long run', { tags: 'slow' }, () => {
    const own = playOwnRun({ seed: 1, nodes: 9 }, () => [
      [700, WRITE],
      [80_000, WRITE],
    ]);
    expect(runComparisonTrials(compareOrThrow(own, PRE_VOTE).plan!).next().value).toBe('too-long');
  });
});

it(
  'A pair of runs has the same figures with and without its explanations',
  { tags: 'slow' },
  async () => {
    await fc.assert(
      fc.property(arbitraryComparisonInput, fc.nat(), (input, seed) => {
        const { plan } = compareInput(input);
        const [explained, unexplained] = [false, true].map((isUnexplained) => {
          const pair = runGeneratorToEnd(playPair(plan!, seed, isUnexplained));
          return 'obstacle' in pair ? pair : [pair.without.summary, pair.with.summary];
        });
        expect(unexplained).toEqual(explained);
      }),
      { numRuns: runCount(60, 2000) },
    );
  },
);
