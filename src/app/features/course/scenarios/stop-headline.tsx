import { shallow } from 'zustand/vanilla/shallow';
import type { HeadlineContent } from '../../../diagrams/headline/episode-headline.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../../diagrams/headline/why-button.js';
import { stopHeadlineOf } from '../../../diagrams/headline/stop-headline.js';
import { useAppState, useWords } from '../../../ui/app-context.js';
import { RunIntroHeadline } from './run-intro-headline.js';

/** The author's text for the current stop, or else the headline of its episode or event. Null between stops and at the start. */
export function useStopHeadline(): HeadlineContent | null {
  const words = useWords();
  return useAppState((state) => stopHeadlineOf(state, words), shallow);
}

/**
 * Shows the current stop's text as the headline, or the scenario's description at the start. Both are in one lazily
 * loaded component, so that no loading placeholder flashes at the first stop.
 */
export function ScenarioHeadline() {
  const words = useWords();
  const headline = useStopHeadline();
  if (headline === null) return <RunIntroHeadline />;
  const { title, why, section } = headline;
  return (
    <HeadlineText title={title} why={why} cite={section && words.sections(section)} isAnnounced>
      <WhyButton />
    </HeadlineText>
  );
}
