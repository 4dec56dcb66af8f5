import { shallow } from 'zustand/vanilla/shallow';
import { hasChallengeGoal } from '../../../../teaching/scenarios/challenge-names.js';
import type { HeadlineContent } from '../../../diagrams/headline/headline-content.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { useAppState, useWords } from '../../../ui/app-context.js';
import {
  headlineKindOf,
  showsWholeExplanation,
} from '../../../diagrams/headline/headline-source.js';
import { hasAuthoredExplanation } from '../../../diagrams/headline/stop-headline.js';
import { firstInstructionOf } from './challenge-start.js';
import { useScenarioWords } from './words.js';
import { shownHeadlineOf } from './shown-headline.js';
import { currentStop } from '../../../store/playback/scenario-stops.js';

export function useShownHeadline(): HeadlineContent {
  const words = useWords();
  return useAppState((state) => shownHeadlineOf(state, words), shallow);
}

/**
 * Shows the current stop's text as the headline, or the scenario's description at the start. Both are in one lazily
 * loaded component, so that no loading placeholder flashes at the first stop.
 */
export function ScenarioHeadline() {
  const words = useWords();
  const { title, why, section } = useShownHeadline();
  const stop = useAppState(currentStop);
  const mayShorten = useAppState(
    (state) => hasAuthoredExplanation(state) && !showsWholeExplanation(state),
  );
  const scenarioWords = useScenarioWords();
  const description = useAppState((state) =>
    headlineKindOf(state) === 'description' ? state.runDescription : null,
  );
  const text =
    description !== null && hasChallengeGoal(description)
      ? [why, firstInstructionOf(description.name, scenarioWords)].join(words.facts.grammar.gap)
      : why;
  return (
    <HeadlineText
      title={title}
      why={text}
      mayShorten={mayShorten}
      cite={section && words.sections(section)}
      isAnnounced
    >
      {stop !== null && stop.place !== 'start' && <WhyButton />}
    </HeadlineText>
  );
}
