import { clickedEntryPhrases } from '../../../../i18n/describe/clicked-entry.js';
import { formatHeadline } from '../../../../i18n/phrases.js';
import { causesWords } from '../../../../i18n/catalogs/causes.js';
import { clickedEntryWords } from '../../../../i18n/catalogs/clicked-entry.js';
import {
  useApp,
  useAppState,
  useUnrecordedFields,
  useLocalizedCatalog,
} from '../../../ui/app-context.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { CurrentEventHeadline } from '../../../diagrams/headline/event-headline.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { clickedEntryExplanation } from './explain-actions.js';

/** Says whether the selected entry is committed at this moment, and whether it can still be lost. */
export function ClickedEntryHeadline() {
  const texts = useLocalizedCatalog(clickedEntryWords);
  const words = useLocalizedCatalog(causesWords);
  const { raftarium } = useApp();
  const entry = useDeepEqualSlice(clickedEntryExplanation);
  const isOpen = useAppState((state) => state.tab === 'inspect');
  const isUnknown = useUnrecordedFields().size > 0;
  if (entry === null || isUnknown) return <CurrentEventHeadline />;
  return (
    <HeadlineText {...formatHeadline(texts, clickedEntryPhrases(entry))} isAnnounced>
      {!isOpen && (
        <button type="button" className="ask" onClick={() => raftarium.openTemporaryTab('inspect')}>
          {words.stored}
        </button>
      )}
    </HeadlineText>
  );
}
