import { citationOf, type HeadlineContent } from '../../../diagrams/headline/headline-content.js';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { useWords, useAppState } from '../../../ui/app-context.js';
import { useShownHeadline } from '../../course/scenarios/stop-headline.js';
import { violationHeadline } from '../../panels/violations/violation-notice.js';

export function PictureHeadline() {
  const words = useWords();
  const shown = useShownHeadline();
  // Unlike on the page, a violation stays in the title, because it could otherwise fall between two frames of a clip.
  const violation = useAppState((state) =>
    headlineKindOf(state) === 'broken' && !state.isAtStop
      ? state.moment.safety.violations.at(-1)
      : undefined,
  );
  const headline: HeadlineContent =
    violation === undefined ? shown : violationHeadline(words.facts, violation);
  return (
    <HeadlineText title={headline.title} why={headline.why} cite={citationOf(headline, words)} />
  );
}
