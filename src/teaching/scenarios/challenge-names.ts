/** The number of steps in each challenge's shortest known solution. These are not proven minimums. */
export const FEWEST_STEPS_BY_CHALLENGE = {
  'two-leaders': 1,
  'three-splits': 1,
  'lost-write': 4,
  'lost-and-found': 3,
  'term-ten': 2,
  'make-figure-8': 2,
  'own-fault': 2,
  'two-in-one-term': 3,
  'missing-entry': 2,
  'two-answers': 5,
  'change-the-members': 1,
  'crash-the-most': 3,
  'split-in-two': 3,
  'stored-not-applied': 2,
  'leader-without-write': 2,
  'delete-two': 2,
  'forgotten-vote': 4,
  'replace-a-write': 4,
  'vote-twice': 3,
  'majority-not-enough': 3,
} as const;

export type ChallengeName = keyof typeof FEWEST_STEPS_BY_CHALLENGE;

export function isBuiltInChallenge(name: string | null): name is ChallengeName {
  return name !== null && Object.hasOwn(FEWEST_STEPS_BY_CHALLENGE, name);
}

/** True for a built-in challenge, and for one from a file. */
export function hasChallengeGoal(runDescription: {
  readonly name: string | null;
  readonly challenge?: object;
}): boolean {
  return runDescription.challenge !== undefined || isBuiltInChallenge(runDescription.name);
}
