import { useApp, useAppState } from '../../ui/app-context.js';
import { canGoToPreviousStep, openLessonStep } from './lesson-runner.js';
import { furthestStepReached } from './progress-storage.js';
import { countLessonSteps } from './step-lookup.js';
import { useActiveStep } from './use-active-step.js';
import { useLessonWords } from './words.js';
import './step-track.css';

/** A lesson's steps as numbers. The learner can return to any step that they have reached. */
export function LessonStepTrack({ onOpen }: { readonly onOpen?: () => void }) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const runDescription = useAppState((state) => state.runDescription);
  const current = useActiveStep();
  if (runDescription === null || current === null) return null;
  const stepCount = countLessonSteps(current.lesson);
  const reached = furthestStepReached(runDescription);
  return (
    <ol className="step-track line" aria-label={words.steps}>
      {Array.from({ length: stepCount }, (_, i) => (
        <li className="line" key={i}>
          <button
            type="button"
            aria-label={words.step(i + 1, stepCount)}
            aria-current={i === current.progress.step ? 'step' : undefined}
            disabled={i > reached || !canGoToPreviousStep(current)}
            onClick={() => {
              onOpen?.();
              openLessonStep(raftarium, runDescription, i);
            }}
          >
            <span className="counter">{i + 1}</span>
          </button>
        </li>
      ))}
    </ol>
  );
}
