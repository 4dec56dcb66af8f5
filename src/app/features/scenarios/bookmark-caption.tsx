import { currentBookmark } from '../../store/view-actions.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { openRelatedScenario } from './open-related-scenario.js';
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
      {name === 'figure-8' && bookmark === 'd' ? <AlternativeEndingButton /> : <WhyButton />}
    </HeadlineText>
  );
}

/** In the paper, (e) replaces (d). Here, it is a separate run. */
function AlternativeEndingButton() {
  const { raftarium } = useApp();
  const { instead } = useScenarioWords();
  function openAlternative(): void {
    openRelatedScenario(raftarium, 'figure-8-saved', false);
    const { c = 0 } = raftarium.store.getState().subject?.marks ?? {};
    raftarium.advanceTowards(c);
    raftarium.play();
  }
  return (
    <button type="button" className="ask" onClick={openAlternative}>
      {instead}
    </button>
  );
}
