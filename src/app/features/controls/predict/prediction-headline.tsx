import { shallow } from 'zustand/vanilla/shallow';
import { useAppState } from '../../../ui/app-context.js';
import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { questionHeadlineOf } from './question-headline.js';

export function PredictionHeadline() {
  const headline = useAppState(questionHeadlineOf, shallow);
  return headline && <HeadlineText {...headline} />;
}
