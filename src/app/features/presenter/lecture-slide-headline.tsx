import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog } from '../../ui/app-context.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';

/** The note at the end of a lecture. */
export function LectureSlideHeadline() {
  const { end } = useLocalizedCatalog(presenterWords);
  return <HeadlineText title={end} isAnnounced />;
}
