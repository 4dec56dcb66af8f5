import type { ChallengeDescription, ScenarioWords } from '../../../../i18n/en/scenarios.js';
import { isBuiltInChallenge } from '../../../../teaching/scenarios/challenge-names.js';
import type { ScenarioName } from '../../../../teaching/scenarios/scenario-names.js';

/** Tells the user how to begin a challenge. Every challenge opens paused, so the instruction always names Play. */
export function firstInstructionOf(
  name: ScenarioName | null,
  { card, challengeDescriptions }: ScenarioWords,
): string {
  if (!isBuiltInChallenge(name)) return card.start;
  const { start = card.start }: ChallengeDescription = challengeDescriptions[name];
  return start;
}
