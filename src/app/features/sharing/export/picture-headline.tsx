import { shallow } from 'zustand/vanilla/shallow';
import type { Words } from '../../../../i18n/en/words.js';
import { citationOf, type HeadlineContent } from '../../../diagrams/headline/headline-content.js';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import type { AppState } from '../../../store/state/app-state.js';
import { useWords, useAppState } from '../../../ui/app-context.js';
import { shownHeadlineOf } from '../../course/scenarios/shown-headline.js';
import { violationHeadline } from '../../panels/violations/violation-notice.js';

/** Returns the headline of a picture, or of a clip's frame. */
export function pictureHeadlineOf(state: AppState, words: Words): HeadlineContent {
  // Unlike on the page, a violation stays in the title, because it could otherwise fall between two frames of a clip.
  const violation =
    headlineKindOf(state) === 'broken' && !state.isAtStop
      ? state.moment.safety.violations.at(-1)
      : undefined;
  return violation === undefined
    ? shownHeadlineOf(state, words)
    : violationHeadline(words.facts, violation);
}

export function PictureHeadline() {
  const words = useWords();
  const headline = useAppState((state) => pictureHeadlineOf(state, words), shallow);
  return (
    <HeadlineText title={headline.title} why={headline.why} cite={citationOf(headline, words)} />
  );
}
