import { range } from 'd3';
import { ChevronDown } from 'lucide-react';
import { chapterWords } from '../../../../i18n/catalogs/lesson-chapters.js';
import { stepsOfLesson } from '../../../../teaching/scenarios/run-description.js';
import { useApp, useLocalizedCatalog } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { MenuButton } from '../../../ui/menu.js';
import { ChapterBar } from './chapter-bar.js';
import { listChapters, type Chapter } from './chapters.js';
import { estimateStepsMinutes } from './lesson-duration.js';
import { canGoToPreviousStep, openLessonStep } from './lesson-runner.js';
import { furthestStepReached } from '../progress/progress-storage.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import type { StepProps } from './use-active-step.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import './step-menu.css';

/**
 * The learner's place in the lesson: a progress bar, the chapter or the number of the step, and the time left. Its
 * menu returns to a step that the learner has reached, or opens a chapter.
 */
export function LessonStepMenu(props: StepProps): Markup {
  const words = useLessonWords();
  const { heading, minutesLeft } = useLocalizedCatalog(chapterWords);
  const localize = useLocalizer();
  const { lesson, progress, phase } = props.current;
  const steps = stepsOfLesson(lesson);
  const chapters = listChapters(steps);
  const chapter = chapters.find(({ end }) => progress.step < end);
  const stepNumber = words.step(progress.step + 1, steps.length);
  const stepsDone = progress.step + (phase === 'complete' ? 1 : 0);
  return (
    <>
      <ChapterBar
        chapters={chapter ? chapters : [{ start: 0, end: steps.length }]}
        stepsDone={stepsDone}
      />
      <MenuButton
        className="step-number plain"
        label={words.steps}
        button={
          <>
            <span className={chapter && 'in-words'}>{stepNumber}</span>{' '}
            {chapter && (
              <span className="truncated">{heading(chapter.number, localize(chapter.name))}</span>
            )}
            <ChevronDown size="1em" aria-hidden="true" />
          </>
        }
      >
        {(close) =>
          chapter ? (
            <ChapterList {...props} chapters={chapters} open={chapter} onChoose={close} />
          ) : (
            <StepList {...props} steps={range(steps.length)} onChoose={close} />
          )
        }
      </MenuButton>
      {!lesson.test && stepsDone < steps.length && (
        <span className="minutes-left">
          {minutesLeft(estimateStepsMinutes(steps.slice(progress.step)))}
        </span>
      )}
    </>
  );
}

interface ListProps extends StepProps {
  readonly onChoose: () => void;
}

const canReturnTo = (step: number, { current, runDescription }: StepProps): boolean =>
  canGoToPreviousStep(current) && step <= furthestStepReached(runDescription);

/** Lists the chapters, and the steps of the open one. Except in a test, a learner can skip ahead to any chapter. */
function ChapterList({
  chapters,
  open,
  ...props
}: ListProps & { readonly chapters: readonly Chapter[]; readonly open: Chapter }): Markup {
  const words = useLocalizedCatalog(chapterWords);
  const localize = useLocalizer();
  const { raftarium } = useApp();
  return (
    <ol className="chapter-list" aria-label={words.chapters}>
      {chapters.map(({ number, name, start, end }) => (
        <li key={number}>
          <button
            type="button"
            className="menu-item text-button"
            aria-current={number === open.number || undefined}
            disabled={props.current.lesson.test && !canReturnTo(start, props)}
            onClick={() => {
              props.onChoose();
              openLessonStep(raftarium, props.runDescription, start);
            }}
          >
            {words.heading(number, localize(name))}
          </button>
          {number === open.number && <StepList {...props} steps={range(start, end)} />}
        </li>
      ))}
    </ol>
  );
}

function StepList({ steps, ...props }: ListProps & { readonly steps: readonly number[] }): Markup {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const { lesson, progress } = props.current;
  return (
    <ol className="step-list" aria-label={words.steps}>
      {steps.map((step) => (
        <li key={step}>
          <button
            type="button"
            aria-label={words.step(step + 1, countLessonSteps(lesson))}
            aria-current={step === progress.step ? 'step' : undefined}
            disabled={!canReturnTo(step, props)}
            onClick={() => {
              props.onChoose();
              openLessonStep(raftarium, props.runDescription, step);
            }}
          >
            {step + 1}
          </button>
        </li>
      ))}
    </ol>
  );
}
