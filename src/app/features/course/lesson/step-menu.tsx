import { ChevronDown } from 'lucide-react';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { canGoToPreviousStep, openLessonStep } from './lesson-runner.js';
import { furthestStepReached } from '../progress/progress-storage.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import type { StepProps } from './use-active-step.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './step-menu.css';

/** The number of the step. Its menu returns to any step that the learner has reached. */
export function LessonStepMenu({ current, runDescription }: StepProps): Markup {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const stepCount = countLessonSteps(current.lesson);
  return (
    <MenuButton
      className="step-number plain"
      label={words.steps}
      button={
        <>
          {words.step(current.progress.step + 1, stepCount)}
          <ChevronDown size="1em" aria-hidden="true" />
        </>
      }
    >
      {(close) => {
        const furthestStep = furthestStepReached(runDescription);
        return (
          <ol className="step-list" aria-label={words.steps}>
            {Array.from({ length: stepCount }, (_, i) => (
              <li key={i}>
                <button
                  type="button"
                  aria-label={words.step(i + 1, stepCount)}
                  aria-current={i === current.progress.step ? 'step' : undefined}
                  disabled={i > furthestStep || !canGoToPreviousStep(current)}
                  onClick={() => {
                    close();
                    openLessonStep(raftarium, runDescription, i);
                  }}
                >
                  {i + 1}
                </button>
              </li>
            ))}
          </ol>
        );
      }}
    </MenuButton>
  );
}
