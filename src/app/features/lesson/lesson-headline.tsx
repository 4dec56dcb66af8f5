import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { useAppState } from '../../ui/app-context.js';
import { useLocalizer } from './words.js';

/** Replaces the run's headlines, which would give answers away and use words that the lesson has yet to explain. */
export function LessonHeadline() {
  const localize = useLocalizer();
  const subject = useAppState((state) => state.subject);
  return (
    <HeadlineText title={localize(subject?.title ?? '')} why={localize(subject?.watch ?? '')} />
  );
}
