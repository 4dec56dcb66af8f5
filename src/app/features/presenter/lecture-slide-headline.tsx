import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';
import { useRunTitle } from '../scenarios/words.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { useHeadlineContent } from '../../diagrams/headline/use-headline-content.js';

/** In a lecture, shows a scenario's title before its first step, and a note at the end of the lecture. */
export function LectureSlideHeadline() {
  const { end } = useCatalogWords(presenterWords);
  const slide = useAppState((state) => state.lecture?.slideAt(state));
  const title = useRunTitle(useAppState((state) => state.subject));
  const currentHeadline = useHeadlineContent().title;
  if (slide === 'end') return <HeadlineText title={end} isAnnounced />;
  return <HeadlineText title={title} why={currentHeadline} isAnnounced />;
}
