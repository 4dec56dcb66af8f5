import { Suspense, use } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { useApp, useSlice } from '../../ui/app-context.js';
import { once } from './once.js';
import { takeUp } from './open.js';
import { stepsIn } from './places.js';
import { nameOf } from './progress.js';
import { beside, courseOf } from './syllabus.js';
import { act, canGoBack, takeStep, type Here } from './lesson-runner.js';
import { useLessonWords, useWording } from './words.js';

/** The back button, and the button for the requested action or the next step. */
export function Footer({ here, subject }: { readonly here: Here; readonly subject: Subject }) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const say = useWording();
  const { step, taking, lesson, phase } = here;
  const isLast = taking.step === stepsIn(lesson) - 1;
  return (
    <footer>
      {taking.step > 0 && canGoBack(here) && (
        <button type="button" onClick={() => takeStep(raftarium, subject, taking.step - 1)}>
          {words.back}
        </button>
      )}
      {phase === 'acts' && step.do !== undefined && (
        <button type="button" className="primary" onClick={once(() => act(raftarium))}>
          {say(step.do)}
        </button>
      )}
      {phase === 'over' && !isLast && (
        <button
          type="button"
          className={step.bet === true ? 'onward' : 'primary'}
          onClick={once(() => takeStep(raftarium, subject, taking.step + 1))}
        >
          {words.next}
        </button>
      )}
      {phase === 'over' && isLast && (
        // The fallback keeps the footer, so that the step can scroll far enough to show it.
        <Suspense fallback={<span className="onward" />}>
          <NextLesson subject={subject} />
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
function NextLesson({ subject }: { readonly subject: Subject }) {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const say = useWording();
  const lecture = useSlice((state) => (state.presenting ? state.lecture : null));
  const course = use(courseOf());
  if (lecture !== null)
    return (
      <button type="button" className="primary" onClick={() => lecture.turn(1)}>
        {words.next}
      </button>
    );
  const next = beside(course, subject, 1);
  const isOwn = !course.some((one) => nameOf(one) === nameOf(subject));
  const goOn = () => (next === undefined ? raftarium.unfold('lessons') : takeUp(raftarium, next));
  return (
    <button type="button" className={isOwn ? 'onward' : 'primary'} onClick={goOn}>
      {next === undefined ? words.toList : words.toNext(say(next.title ?? ''))}
    </button>
  );
}
