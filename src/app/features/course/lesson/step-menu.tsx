import { ChevronDown } from 'lucide-react';
import { Suspense, use } from 'react';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { canGoToPreviousStep, openLessonStep } from './lesson-runner.js';
import { furthestStepReached, lessonIdOf } from '../progress/progress-storage.js';
import {
  countEssentialSteps,
  loadShortPathLessons,
  SHORT_PATH_STEP_COUNT,
  shortPathStepNumber,
  type LessonPosition,
} from '../progress/short-path-progress.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import type { StepProps } from './use-active-step.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import './step-menu.css';

/**
 * The number of the step, within the short path or else within the lesson. Its menu returns to any step that the learner
 * has reached.
 */
export function LessonStepMenu({ current, runDescription }: StepProps): Markup {
  const words = useLessonWords();
  const { step } = current.progress;
  const numberOnPath = shortPathStepNumber({ runDescription, step });
  const number = numberOnPath ?? step + 1;
  const count = numberOnPath === null ? countLessonSteps(current.lesson) : SHORT_PATH_STEP_COUNT;
  return (
    <MenuButton
      className="step-number plain"
      label={words.steps}
      button={
        <>
          {words.step(number, count)}
          <ChevronDown size="1em" aria-hidden="true" />
        </>
      }
    >
      {(close) =>
        numberOnPath === null ? (
          <StepList
            steps={firstStepsOf(runDescription, count)}
            number={number}
            isLocked={!canGoToPreviousStep(current)}
            onChoose={close}
          />
        ) : (
          <Suspense>
            <ShortPathStepList number={number} onChoose={close} />
          </Suspense>
        )
      }
    </MenuButton>
  );
}

const firstStepsOf = (runDescription: RunDescription, count: number): readonly LessonPosition[] =>
  Array.from({ length: count }, (_, step) => ({ runDescription, step }));

interface StepListProps {
  readonly steps: readonly LessonPosition[];
  /** The number of the current step in the list, from 1. */
  readonly number: number;
  /** True if no step can be chosen. */
  readonly isLocked?: boolean;
  readonly onChoose: () => void;
}

/** The first step of each lesson can always be chosen, so that a learner can skip a topic. */
function ShortPathStepList(props: Pick<StepListProps, 'number' | 'onChoose'>): Markup {
  const lessons = use(loadShortPathLessons());
  return (
    <StepList
      {...props}
      steps={lessons.flatMap((one) => firstStepsOf(one, countEssentialSteps(one)))}
    />
  );
}

function StepList({ steps, number, isLocked = false, onChoose }: StepListProps): Markup {
  const words = useLessonWords();
  const { raftarium } = useApp();
  return (
    <ol className="step-list" aria-label={words.steps}>
      {steps.map(({ runDescription, step }, i) => (
        <li key={`${lessonIdOf(runDescription)} ${step}`}>
          <button
            type="button"
            aria-label={words.step(i + 1, steps.length)}
            aria-current={i + 1 === number ? 'step' : undefined}
            disabled={isLocked || step > furthestStepReached(runDescription)}
            onClick={() => {
              onChoose();
              openLessonStep(raftarium, runDescription, step);
            }}
          >
            {i + 1}
          </button>
        </li>
      ))}
    </ol>
  );
}
