import { currentBookmark } from '../../store/view-actions.js';
import { useAppState } from '../../ui/app-context.js';
import { CurrentEventHeadline } from '../../diagrams/headline/event-headline.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { WhyButton } from '../../diagrams/headline/why-button.js';
import { useScenarioWords } from './words.js';

/** The text for a bookmark at which a scenario pauses. */
export function BookmarkCaption() {
  const { captions } = useScenarioWords();
  const name = useAppState((state) => state.subject?.name ?? null);
  const bookmark = useAppState(currentBookmark);
  const caption = name === null || bookmark === null ? undefined : captions[name]?.[bookmark];
  if (caption === undefined) return <CurrentEventHeadline />;
  return (
    <HeadlineText title={`(${bookmark}) ${caption.title}`} why={caption.why} isAnnounced>
      <WhyButton />
    </HeadlineText>
  );
}
