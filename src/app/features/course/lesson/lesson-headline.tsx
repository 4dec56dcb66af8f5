import { HeadlineText } from '../../../diagrams/headline/headline-text.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import { useAppState } from '../../../ui/app-context.js';
import { headlineOfStep, headlineOfText, type StepHeadline } from './step-headline.js';
import { useActiveStep } from './use-active-step.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';

/** The caption of an exported picture: the step's text, and later its result. */
export function LessonHeadline() {
  const localize = useLocalizer();
  const title = useAppState(({ runDescription }) => runDescription?.title ?? '');
  return <HeadlineText {...(useStepHeadline() ?? { title: localize(title) })} />;
}

function useStepHeadline(): StepHeadline | null {
  const words = useLessonWords();
  const localize = useLocalizer();
  const current = useActiveStep();
  const canExit = useAppState(isOnDetour);
  if (current === null) return null;
  const { lesson, phase, step, progress, range } = current;
  if (phase === 'other-branch') return headlineOfText(canExit ? words.away : words.otherBranch);
  // An answered question means that the test is over, because answering any earlier question opens the next step.
  if (lesson.test && progress.said[progress.step] !== undefined)
    return headlineOfText(words.testOver);
  if (phase === 'complete' && range.lacks === null && step.seen !== undefined)
    return headlineOfText(localize(step.seen));
  return headlineOfStep(step, localize);
}
