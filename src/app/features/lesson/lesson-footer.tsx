import { Suspense, use } from 'react';
import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import { useApp, useAppState } from '../../ui/app-context.js';
import { ignoreDoubleClick } from './ignore-double-click.js';
import { continueOrRestartLesson } from './open-lesson.js';
import { countLessonSteps } from './step-lookup.js';
import { lessonIdOf } from './progress-storage.js';
import { adjacentLesson, loadCourseLessons } from './syllabus.js';
import {
  performLessonAction,
  canGoToPreviousStep,
  openLessonStep,
  type ActiveLessonStep,
} from './lesson-runner.js';
import { useLessonWords, useLocalizer } from './words.js';

/** The back button, and the button for the requested action or the next step. */
export function LessonFooter({
  current,
  subject,
}: {
  readonly current: ActiveLessonStep;
  readonly subject: RunSubject;
}) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const localize = useLocalizer();
  const { step, taking, lesson, phase } = current;
  const isLast = taking.step === countLessonSteps(lesson) - 1;
  return (
    <footer>
      {taking.step > 0 && canGoToPreviousStep(current) && (
        <button type="button" onClick={() => openLessonStep(raftarium, subject, taking.step - 1)}>
          {words.back}
        </button>
      )}
      {phase === 'acts' && step.do !== undefined && (
        <button
          type="button"
          className="primary"
          onClick={ignoreDoubleClick(() => performLessonAction(raftarium))}
        >
          {localize(step.do)}
        </button>
      )}
      {phase === 'over' && !isLast && (
        <button
          type="button"
          className={step.bet === true ? 'onward' : 'primary'}
          onClick={ignoreDoubleClick(() => openLessonStep(raftarium, subject, taking.step + 1))}
        >
          {words.next}
        </button>
      )}
      {phase === 'over' && isLast && (
        // The fallback keeps the footer, so that the step can scroll far enough to show it.
        <Suspense fallback={<span className="onward" />}>
          <NextLessonButton subject={subject} />
        </Suspense>
      )}
      {phase === 'runs' && <p className="note">{words.runs}</p>}
    </footer>
  );
}

/**
 * Opens the next lesson or, after the last, the list with the tests. A custom lesson ends with its result, so there the
 * button is not the primary one.
 */
function NextLessonButton({ subject }: { readonly subject: RunSubject }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  const lecture = useAppState((state) => (state.presenting ? state.lecture : null));
  const course = use(loadCourseLessons());
  if (lecture !== null)
    return (
      <button type="button" className="primary" onClick={() => lecture.stepToItem(1)}>
        {words.next}
      </button>
    );
  const next = adjacentLesson(course, subject, 1);
  const isCustomLesson = !course.some((one) => lessonIdOf(one) === lessonIdOf(subject));
  const openNext = () =>
    next === undefined
      ? raftarium.toggleSheet('lessons')
      : continueOrRestartLesson(raftarium, next);
  return (
    <button type="button" className={isCustomLesson ? 'onward' : 'primary'} onClick={openNext}>
      {next === undefined ? words.toList : words.toNext(localize(next.title ?? ''))}
    </button>
  );
}
