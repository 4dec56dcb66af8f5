import { min, sort } from 'd3';
import type { Origin } from '../../../../core/simulation/world.js';
import type { ClusterSetupWords } from '../../../../i18n/en/cluster-setup.js';
import {
  hasCrash,
  linkCommandsOf,
  type CrashTrial,
  type Trial,
} from '../../../../teaching/timeouts/crash-trials.js';

/** Returns the trials in which a leader was crashed, sorted by duration. Those that elected no successor come last. */
export const crashTrialsByDuration = (trials: readonly Trial[]): readonly CrashTrial[] =>
  sort(
    trials.filter(hasCrash),
    ({ successor }) => successor === null,
    ({ duration }) => duration,
  );

/** Says how many links have their own settings in the trials, or returns null if none has. */
export function describeLinks(
  origin: Origin,
  words: ClusterSetupWords['newLeader'],
): string | null {
  const pairs = new Set(linkCommandsOf(origin).map(({ from, to }) => [from, to].toSorted().join()));
  return pairs.size === 0 ? null : words.links(pairs.size);
}

/** Summarizes the plotted trials in a few sentences. */
export function describeTrials(
  trials: readonly Trial[],
  words: ClusterSetupWords['newLeader'],
): string {
  const crashes = crashTrialsByDuration(trials);
  const middle = crashes[Math.ceil(crashes.length / 2) - 1];
  const splits = crashes.filter(({ hasSplitVote }) => hasSplitVote).length;
  const givenUp = crashes.filter(({ successor }) => successor === null);
  const leaderless = trials.flatMap((trial) => (hasCrash(trial) ? [] : [trial.leaderlessUntil]));
  const sentences = [
    middle?.successor != null && words.median(crashes.length, middle.duration),
    crashes.length > 0 && words.splits(splits, crashes.length),
    givenUp[0] !== undefined && words.noSuccessor(givenUp.length, givenUp[0].duration),
    leaderless.length > 0 && words.noLeader(leaderless.length, min(leaderless) ?? 0),
  ];
  return words.join(sentences.filter((sentence) => sentence !== false));
}
