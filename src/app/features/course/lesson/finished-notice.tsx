import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { isReviewing } from './finished-lesson.js';
import { openLessonResult } from './open-lesson.js';
import { StartOver } from './start-over.js';
import type { StepProps } from './use-active-step.js';

/** Before the last step of a finished lesson, says why it shows saved answers, and offers the result or a new attempt. */
export function FinishedNotice({
  current: { lesson, progress },
  runDescription,
}: StepProps): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const isLastStep = progress.step === countLessonSteps(lesson) - 1;
  if (lesson.test || isLastStep || !isReviewing(raftarium.store.getState(), runDescription))
    return null;
  return (
    <div className="finished-notice">
      <p>
        {words.reviewing}{' '}
        <button
          type="button"
          className="quiet-link"
          onClick={() => openLessonResult(raftarium, runDescription)}
        >
          {words.introduction.toResult}
        </button>
      </p>
      <StartOver runDescription={runDescription} />
    </div>
  );
}
