import type { ScenarioDescription } from '../../../i18n/comparison-descriptions.js';
import { presenterWords } from '../../../i18n/catalogs/presenter.js';
import { isBuiltInChallenge } from '../../../teaching/scenarios/scenario-names.js';
import { useAppState, useCatalogWords } from '../../ui/app-context.js';
import { useScenarioWords, useRunTitle } from '../scenarios/words.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { useHeadlineContent } from '../../diagrams/headline/use-headline-content.js';
import './lecture-slide-headline.css';

/**
 * In a lecture, shows a scenario's title before its first step, its summary after its last, and a note at the end of
 * the lecture.
 */
export function LectureSlideHeadline() {
  const { end } = useCatalogWords(presenterWords);
  const { descriptions } = useScenarioWords();
  const slide = useAppState((state) => state.lecture?.slideAt(state));
  const subject = useAppState((state) => state.subject);
  const title = useRunTitle(subject);
  const currentHeadline = useHeadlineContent().title;
  const name = subject?.name ?? null;
  const story: ScenarioDescription | null =
    name === null || isBuiltInChallenge(name) ? null : descriptions[name];
  if (slide === 'end') return <HeadlineText title={end} isAnnounced />;
  if (slide !== 'point' || story === null)
    return <HeadlineText title={title} why={currentHeadline} isAnnounced />;
  return (
    <HeadlineText title={title} isAnnounced>
      <span className="point">{story.watch}</span>
    </HeadlineText>
  );
}
