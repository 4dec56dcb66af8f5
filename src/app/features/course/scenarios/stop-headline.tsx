import { shallow } from 'zustand/vanilla/shallow';
import type { HeadlineContent } from '../../../diagrams/headline/episode-headline.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { useAppState, useWords } from '../../../ui/app-context.js';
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
  return (
    <HeadlineText title={title} why={why} cite={section && words.sections(section)} isAnnounced>
      {stop !== null && stop.place !== 'start' && <WhyButton />}
    </HeadlineText>
  );
}
