import { isBuiltInChallenge } from '../../../../teaching/scenarios/scenario-names.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useAppState } from '../../../ui/app-context.js';
import { useLocalizedText, useRunTitle, useScenarioWords } from './words.js';

/** Introduces a scenario, a challenge or a recording until it is played or stepped. */
export function RunIntroHeadline() {
  const { descriptions, challengeDescriptions, recorded } = useScenarioWords();
  const runDescription = useAppState((state) => state.runDescription);
  const ownTitle = useRunTitle(runDescription);
  const headline = useLocalizedText(runDescription?.headline ?? null);
  const ownText = useLocalizedText(
    runDescription?.challenge?.goal ?? runDescription?.watch ?? null,
  );
  if (runDescription?.recording !== undefined)
    return (
      <HeadlineText title={recorded.descriptions[runDescription.recording].about} isAnnounced />
    );
  const name = runDescription?.name ?? null;
  if (name === null) return <HeadlineText title={headline ?? ownTitle} why={ownText} isAnnounced />;
  if (isBuiltInChallenge(name)) {
    const { title, goal } = challengeDescriptions[name];
    return <HeadlineText title={title} why={goal} isAnnounced />;
  }
  const { about, watch } = descriptions[name];
  return <HeadlineText title={headline ?? about} why={watch} isAnnounced />;
}
