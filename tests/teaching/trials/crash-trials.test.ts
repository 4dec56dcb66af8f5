import { deviation, mean } from 'd3';
import { describe, expect, it } from 'vitest';
import { advanceWorldToTime } from '../../../src/core/simulation/advance-world.js';
import { createWorld, type Origin } from '../../../src/core/simulation/world.js';
import { runGeneratorToEnd } from '../../../src/core/util/progress-generators.js';
import {
  hasCrash,
  linkCommandsOf,
  runCrashTrials,
  withLinksOf,
} from '../../../src/teaching/trials/crash-trials.js';

const COUNT = 1000;

function crashesIn(cluster: Omit<Origin, 'seed'>) {
  const trials = runGeneratorToEnd(runCrashTrials({ seed: 1, nodes: 5, ...cluster }, COUNT));
  const finished = trials.filter(hasCrash).filter(({ successor }) => successor !== null);
  expect(finished).toHaveLength(COUNT);
  return finished;
}

/** Three standard errors of the mean. */
const samplingErrorOf = (values: readonly number[]) =>
  (3 * (deviation(values) ?? 0)) / Math.sqrt(values.length);

const trialOf = (origin: Omit<Origin, 'seed'>) =>
  runGeneratorToEnd(runCrashTrials({ seed: 1, ...origin }, 1))[0];

describe('A trial', () => {
  it('crashes the first leader, and measures the time until another is elected', () => {
    const trial = trialOf({});
    expect(trial).toMatchObject({ crashed: 'S1', successor: expect.stringMatching(/S[23]/) });
    expect(trial?.duration).toBeGreaterThan(50);
  });

  it('is null if no leader is ever elected', () => {
    expect(trialOf({ settings: { loss: 1 } })).toBeNull();
  });

  it('crashes another leader if the server whose turn it is to lead is down', () => {
    const trial = trialOf({ nodes: 5, agenda: [{ at: 0, command: { do: 'kill', node: 'S1' } }] });
    expect(trial?.crashed).toMatch(/S[2-5]/);
  });
});

describe('The trials', () => {
  it('crash each voter in turn', () => {
    const origin: Origin = {
      seed: 1,
      nodes: 4,
      capabilities: ['learners'],
      members: ['S1', 'S3', 'S4'],
    };
    const trials = runGeneratorToEnd(runCrashTrials(origin, 4)).filter(hasCrash);
    expect(trials.map(({ crashed }) => crashed)).toEqual(['S1', 'S3', 'S4', 'S1']);
  });

  it('take the delay and loss of each direction of a link, if they have both of its servers', () => {
    const links = [
      { do: 'link', from: 'S3', to: 'S1', latency: [70, 90], loss: null },
      { do: 'link', from: 'S3', to: 'S2', latency: null, loss: 0.2 },
      { do: 'link', from: 'S3', to: 'S4', latency: [70, 90], loss: null },
    ] as const;
    const agenda = links.map((command) => ({ at: 0, command }));
    const world = advanceWorldToTime(createWorld({ seed: 1, nodes: 4, agenda }), 1);
    expect(linkCommandsOf(withLinksOf(world, { seed: 1, nodes: 3 }))).toEqual(links.slice(0, 2));
  });
});

describe('The simulator agrees with chapter 9 of the dissertation', { tags: 'slow' }, () => {
  // D§9.2: Pr(D₃,₄ ≤ 0.2) = 18.1 %, where the fixed latency is 0.2 of the range of timeouts.
  it('splits 18 % of first elections with one of five servers down', () => {
    const crashes = crashesIn({ settings: { electionTimeout: [300, 600], latency: [60, 60] } });
    const splits = crashes.map(({ hasSplitVote }) => Number(hasSplitVote));
    expect(Math.abs((mean(splits) ?? 0) - 0.181)).toBeLessThan(samplingErrorOf(splits));
  });

  it('elects a leader in about 650 ms with two of five servers down', () => {
    const crashes = crashesIn({
      agenda: [{ at: 0, command: { do: 'kill', node: 'S5' } }],
      // The chapter starts with fresh timers. Ours are fresh on average if half a heartbeat interval equals the latency.
      settings: { electionTimeout: [300, 600], latency: [30, 40], heartbeatInterval: 70 },
    });
    // The chapter counts until the others receive the new leader's first heartbeat, which is one message after its win.
    const meanLatency = 35;
    const times = crashes.map(({ duration }) => duration + meanLatency);
    expect(Math.abs((mean(times) ?? 0) - 650)).toBeLessThan(samplingErrorOf(times));
  });
});
