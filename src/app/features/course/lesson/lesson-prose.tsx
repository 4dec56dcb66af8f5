import { Fragment } from 'react';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { StyledName } from '../../../ui/named-text.js';
import { withNonBreakingPhrases } from '../../../ui/non-breaking-phrases.js';
import { useDeepEqualSlice } from '../../../ui/use-deep-equal-slice.js';
import { splitLessonText } from './lesson-names.js';

interface Props {
  readonly text: string;
}

/** Renders a lesson's text with its servers and entries styled as in the picture. */
export function LessonProse({ text }: Props): Markup {
  const pieces = useDeepEqualSlice((state) => splitLessonText(text, state));
  return pieces.map(({ text: piece, object }, i) => (
    <Fragment key={[i, piece].join(' ')}>
      {object === null ? (
        withNonBreakingPhrases(piece)
      ) : (
        <StyledName text={piece} object={object} isInProse />
      )}
    </Fragment>
  ));
}
