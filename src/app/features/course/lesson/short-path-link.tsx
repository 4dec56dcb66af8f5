import { stepsOfLesson } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { countEssentialSteps } from '../progress/short-path-progress.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { estimateStepsMinutes } from './lesson-duration.js';
import { continueShortPath, openLessonStep } from './lesson-runner.js';
import type { StepProps } from './use-active-step.js';

/** After a lesson's last essential step, offers the rest of the lesson. During that rest, leads back to the short path. */
export function ShortPathLink({
  current: { lesson, progress, phase },
  runDescription,
}: StepProps): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().shortPath;
  const essentialCount = countEssentialSteps(runDescription);
  const isComplete = phase === 'complete';
  if (isComplete && progress.step === essentialCount - 1)
    return (
      <button
        type="button"
        className="quiet-link"
        onClick={() => openLessonStep(raftarium, runDescription, essentialCount)}
      >
        {words.restOfLesson(estimateStepsMinutes(stepsOfLesson(lesson).slice(essentialCount)))}
      </button>
    );
  const isInRest = essentialCount > 0 && progress.step >= essentialCount;
  // At the end of the lesson, the main button continues the path.
  if (!isInRest || !isComplete || progress.step === countLessonSteps(lesson) - 1) return null;
  return (
    <button
      type="button"
      className="quiet-link"
      onClick={() => void continueShortPath(raftarium, runDescription)}
    >
      {words.skipRest}
    </button>
  );
}
