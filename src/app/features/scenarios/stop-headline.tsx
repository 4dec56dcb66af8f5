import { localizeText } from '../../../i18n/localized-text.js';
import { currentHeadline } from '../../diagrams/headline/current-headline.js';
import { headlineForMoment } from '../../diagrams/headline/headline-content.js';
import type { HeadlineContent } from '../../diagrams/headline/episode-headline.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../diagrams/headline/why-button.js';
import { currentStop } from '../../store/playback/scenario-stops.js';
import { useAppState, useWords } from '../../ui/app-context.js';
import { RunIntroHeadline } from './run-intro-headline.js';

/** The author's text for the current stop, or else the headline of its episode or event. Null between stops and at the start. */
export function useStopHeadline(): HeadlineContent | null {
  const words = useWords();
  const language = useAppState((state) => state.preferences.language);
  const stop = useAppState(currentStop);
  const moment = useAppState((state) => (state.isAtStop ? state.moment : null));
  const episode = useAppState((state) =>
    currentStop(state)?.tellsEpisode ? currentHeadline(state, words) : null,
  );
  if (episode !== null) return episode;
  if (stop === null || moment === null || stop.place === 'start') return null;
  const { title, why = '', event } = stop;
  if (title === undefined) return headlineForMoment(moment, words, event && [event.fact]);
  return { title: localizeText(title, language), why: localizeText(why, language) };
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
