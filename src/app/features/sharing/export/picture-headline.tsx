import { formatViolationHeadline } from '../../../../i18n/format-headlines.js';
import { currentStop } from '../../../store/playback/scenario-stops.js';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import type { HeadlineContent } from '../../../diagrams/headline/episode-headline.js';
import { useHeadlineContent } from '../../../diagrams/headline/use-headline-content.js';
import { LessonHeadline } from '../../course/lesson/lesson-headline.js';
import { RunIntroHeadline } from '../../course/scenarios/run-intro-headline.js';
import { useStopHeadline } from '../../course/scenarios/stop-headline.js';
import { useWords, useAppState } from '../../../ui/app-context.js';

export function PictureHeadline() {
  const isLessonStep = useAppState((state) => headlineKindOf(state) === 'lesson');
  const isScenarioStart = useAppState(
    (state) => !state.playing && currentStop(state)?.place === 'start',
  );
  if (isLessonStep) return <LessonHeadline />;
  return isScenarioStart ? <RunIntroHeadline /> : <RunHeadline />;
}

function RunHeadline() {
  const words = useWords();
  const moment = useAppState((state) => state.moment);
  const current = useHeadlineContent();
  const stop = useStopHeadline();
  // A violation stays in the headline, because it could otherwise fall between two frames of a clip.
  const violation = moment.safety.violations.at(-1);
  const { title, why, section }: HeadlineContent =
    stop ?? (violation === undefined ? current : formatViolationHeadline(words.facts, violation));
  return <HeadlineText title={title} why={why} cite={section && words.sections(section)} />;
}
