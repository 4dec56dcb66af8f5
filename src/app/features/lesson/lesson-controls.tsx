import { ArrowRight } from 'lucide-react';
import { Suspense, use } from 'react';
import { isOnDetour } from '../../store/modes/detour.js';
import type { RunDescription } from '../../../teaching/scenarios/run-description.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { MenuButton } from '../../ui/menu.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import { continueOrRestartLesson, resumeLesson } from './open-lesson.js';
import { countLessonSteps } from './step-lookup.js';
import { lessonIdOf } from './progress-storage.js';
import { adjacentLesson, loadCourseLessons, omittedSplitLessonHalf } from './syllabus.js';
import {
  goToNextStep,
  performLessonAction,
  openLessonStep,
  type ActiveLessonStep,
} from './lesson-runner.js';
import { LessonStepTrack } from './step-track.js';
import { useActiveStep } from './use-active-step.js';
import { useLessonFocus } from './use-lesson-focus.js';
import { useLessonWords, useLocalizer } from './words.js';

/** Beside the headline: the number of the step, and the button for its action or for the next step. */
export function LessonControls() {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const runDescription = useAppState((state) => state.runDescription);
  const current = useActiveStep();
  const canExit = useAppState(isOnDetour);
  useLessonFocus();
  if (runDescription === null || canExit) return null;
  return (
    <div className="headline-actions lesson-controls">
      {current === null || current.phase === 'other-branch' ? (
        <button
          type="button"
          className="primary"
          onClick={() => resumeLesson(raftarium, runDescription)}
        >
          {words.resume}
        </button>
      ) : (
        <>
          <MenuButton
            className="step-number plain"
            label={words.steps}
            button={words.step(current.progress.step + 1, countLessonSteps(current.lesson))}
          >
            {(close) => <LessonStepTrack onOpen={close} />}
          </MenuButton>
          <ForwardButton current={current} runDescription={runDescription} />
        </>
      )}
    </div>
  );
}

function ForwardButton({
  current: { step, progress, lesson, phase },
  runDescription,
}: {
  readonly current: ActiveLessonStep;
  readonly runDescription: RunDescription;
}) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const localize = useLocalizer();
  if (phase === 'awaiting-action' && step.do !== undefined)
    return (
      <button
        type="button"
        className="primary"
        onClick={ignoreDoubleClick(() => performLessonAction(raftarium))}
      >
        {localize(step.do)}
      </button>
    );
  const isComplete = phase === 'complete';
  if (isComplete && progress.step === countLessonSteps(lesson) - 1)
    return (
      <Suspense>
        <NextLessonButton runDescription={runDescription} />
      </Suspense>
    );
  return (
    <button
      type="button"
      className={isComplete && step.bet !== true ? 'forward primary' : 'forward'}
      aria-disabled={!isComplete && phase !== 'running'}
      onClick={ignoreDoubleClick(() => goToNextStep(raftarium, runDescription))}
    >
      {words.next} <ArrowRight size="1em" aria-hidden="true" />
    </button>
  );
}

/**
 * A button that opens the next lesson. After the last lesson, it opens the list of lessons and tests. The button is
 * hidden in a custom lesson outside a lecture, so that students do not leave before they hand in their result.
 */
function NextLessonButton({ runDescription }: { readonly runDescription: RunDescription }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const lecture = useAppState((state) => (state.presenting ? state.lecture : null));
  const course = use(loadCourseLessons());
  const next = adjacentLesson(course, runDescription, 1);
  const isCustomLesson = !course.some((one) => lessonIdOf(one) === lessonIdOf(runDescription));
  if (isCustomLesson && lecture === null) return null;
  function openNext(): void {
    if (lecture !== null) lecture.stepToItem(1);
    else if (next === undefined) raftarium.toggleSheet('lessons');
    else continueOrRestartLesson(raftarium, next);
  }
  const courseLabel = next === undefined ? words.toList : words.toNext;
  const secondPart = lecture && omittedSplitLessonHalf(course, runDescription, lecture.items);
  return (
    <>
      {secondPart && (
        <button
          type="button"
          onClick={ignoreDoubleClick(() => openLessonStep(raftarium, secondPart, 0))}
        >
          {words.secondPart}
        </button>
      )}
      <button type="button" className="primary" onClick={ignoreDoubleClick(openNext)}>
        {lecture === null ? courseLabel : words.goOn} <ArrowRight size="1em" aria-hidden="true" />
      </button>
    </>
  );
}
