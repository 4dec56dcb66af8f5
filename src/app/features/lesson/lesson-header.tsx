import type { ReactNode } from 'react';
import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import { partsHiddenByLesson, useApp, useAppState } from '../../ui/app-context.js';
import { isEmbedded } from '../../ui/is-embedded.js';
import { stepShowsFeedback, useScrollIntoViewRef } from './use-scroll-into-view.js';
import { leaveLesson } from './open-lesson.js';
import { countLessonSteps } from './step-lookup.js';
import { furthestStepReached } from './progress-storage.js';
import { canGoToPreviousStep, openLessonStep, type ActiveLessonStep } from './lesson-runner.js';
import { useLessonWords } from './words.js';

/**
 * The title, and the steps drawn like a log: reached steps are filled, the current one is dashed, and the rest are
 * dots.
 */
export function LessonHeader({
  current,
  subject,
  title,
}: {
  readonly current: ActiveLessonStep;
  readonly subject: RunSubject;
  readonly title: string;
}) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const stepCount = countLessonSteps(current.lesson);
  const { step } = current.taking;
  const reached = furthestStepReached(subject);
  const hasPreviousRun = useAppState(({ previousRun }) => previousRun !== null);
  return (
    <header ref={useScrollIntoViewRef(!stepShowsFeedback(current))}>
      <Title>{title}</Title>
      <ol aria-hidden="true">
        {Array.from({ length: stepCount }, (_, i) => (
          <li key={i} className={i === step ? 'present' : i <= reached ? 'taken' : ''}>
            {i !== step && i <= reached && canGoToPreviousStep(current) && (
              <button
                type="button"
                tabIndex={-1}
                aria-label={words.step(i + 1, stepCount)}
                onClick={() => openLessonStep(raftarium, subject, i)}
              />
            )}
          </li>
        ))}
      </ol>
      <span className="note">{words.step(step + 1, stepCount)}</span>
      {/* In a frame, there would be no way back to a custom lesson. */}
      {(!isEmbedded() || hasPreviousRun) && (
        <button type="button" className="plain" onClick={() => leaveLesson(raftarium)}>
          {words.leave}
        </button>
      )}
    </header>
  );
}

/** The page's first heading while the run has no headline. */
function Title({ children }: { readonly children: ReactNode }) {
  const isPageHeading = useAppState((state) => partsHiddenByLesson(state).includes('details'));
  return isPageHeading ? <h1>{children}</h1> : <h2>{children}</h2>;
}
