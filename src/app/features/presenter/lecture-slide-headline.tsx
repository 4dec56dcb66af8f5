import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { useAppState, useLocalizedCatalog } from '../../ui/app-context.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { findPlaylistItem } from './playlist.js';

/** The title that the lecturer gave to a pasted run, or the end of the lecture. */
export function LectureSlideHeadline() {
  const { end } = useLocalizedCatalog(presenterWords);
  const title = useAppState((state) => {
    const { lecture } = state;
    const item = findPlaylistItem(lecture?.items[lecture.at] ?? '');
    return item && 'title' in item && lecture?.slideAt(state) === 'own-title' ? item.title : end;
  });
  return <HeadlineText title={title} isAnnounced />;
}
