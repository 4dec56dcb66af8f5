import type { ChallengeName } from '../../../../teaching/scenarios/challenge-names.js';

/** All challenges by group, the easiest first. Challenges with nearly the same goal share one entry. */
export const CHALLENGE_GROUPS = {
  easy: [['two-leaders'], ['crash-the-most'], ['three-splits', 'split-in-two'], ['term-ten']],
  harder: [
    ['lost-write', 'replace-a-write'],
    ['lost-and-found'],
    ['stored-not-applied'],
    ['leader-without-write'],
    ['delete-two'],
    ['make-figure-8', 'majority-not-enough'],
  ],
  withBug: [
    ['own-fault'],
    ['missing-entry'],
    ['two-in-one-term', 'vote-twice', 'forgotten-vote'],
    ['two-answers'],
    ['change-the-members'],
  ],
} as const;

export type ChallengeGroupName = keyof typeof CHALLENGE_GROUPS;

/** Lists the first challenge of each entry. The others are listed once they are solved, so that no result is hidden. */
export const listedChallenges = (
  group: ChallengeGroupName,
  scores: Readonly<Record<string, number>> = {},
): readonly ChallengeName[] =>
  CHALLENGE_GROUPS[group].flatMap((twins) => twins.filter((name, i) => i === 0 || name in scores));

export const LISTED_CHALLENGES = (Object.keys(CHALLENGE_GROUPS) as ChallengeGroupName[]).flatMap(
  (group) => listedChallenges(group),
);
