import { max, min, nice, sort } from 'd3';
import { DEFAULT_SETTINGS } from '../../../../core/simulation/settings.js';
import type { Origin } from '../../../../core/simulation/world.js';
import type { ClusterSetupWords } from '../../../../i18n/en/cluster-setup.js';
import {
  hasCrash,
  linkCommandsOf,
  type CrashTrial,
  type Trial,
} from '../../../../teaching/trials/crash-trials.js';
import type { TrialDot } from '../trials/place-dots.js';

/** Returns the trials in which a leader was crashed, sorted by duration. Those that elected no successor come last. */
export const crashTrialsByDuration = (trials: readonly Trial[]): readonly CrashTrial[] =>
  sort(
    trials.filter(hasCrash),
    ({ successor }) => successor === null,
    ({ duration }) => duration,
  );

export const dotOfCrash = ({
  origin,
  successor,
  duration,
  hasSplitVote,
}: CrashTrial): TrialDot => ({
  seed: origin.seed,
  value: successor === null ? Infinity : duration,
  isHollow: hasSplitVote,
});

/** Returns the end of the plot's axis in ms. It follows the settings instead of the random results. */
export function axisEndFor(trials: readonly CrashTrial[], origin: Origin): number {
  const { electionTimeout, latency } = { ...DEFAULT_SETTINGS, ...origin.settings };
  const slowest = Math.max(
    latency[1],
    max(linkCommandsOf(origin), (link) => link.latency?.[1]) ?? 0,
  );
  const [, threeElections] = nice(0, 3 * (electionTimeout[1] + slowest), 5);
  // End the axis no later than where a trial timed out, because that trial's real duration is unknown.
  const waited = min(trials, ({ successor, duration }) => (successor === null ? duration : null));
  return Math.min(threeElections, waited ?? Infinity);
}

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
  const sentences = [
    middle?.successor != null && words.median(crashes.length, middle.duration),
    crashes.length > 0 && words.splits(splits, crashes.length),
    givenUp[0] !== undefined && words.noSuccessor(givenUp.length, givenUp[0].duration),
    crashes.length < trials.length && words.noLeader(trials.length - crashes.length),
  ];
  return words.join(sentences.filter((sentence) => sentence !== false));
}
