import { presenterWords } from '../../../../i18n/catalogs/presenter.js';
import { useLocalizedCatalog } from '../../../ui/app-context.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';

/** The end of the class. */
export function ClassSlideHeadline() {
  return <HeadlineText title={useLocalizedCatalog(presenterWords).end} isAnnounced />;
}
