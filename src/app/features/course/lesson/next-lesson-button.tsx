import { ArrowRight } from 'lucide-react';
import { use } from 'react';
import { INTRODUCTION_NAME } from '../../../../teaching/scenarios/lesson-names.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { isOnClassDetour, presentedClass } from '../../../store/modes/class-item.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { openLessonStep } from './lesson-runner.js';
import { openChosenLesson } from './open-lesson.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { lessonIdOf } from '../progress/lesson-id.js';
import {
  endsCourse,
  findNextLesson,
  findOpenTest,
  loadCourseLessons,
  loadCourseTests,
  omittedSplitLessonHalf,
} from '../progress/syllabus.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';

/**
 * A button that opens the next lesson. After the last lesson, it opens a test, or else the list. The button is
 * hidden in a custom lesson outside a class, so that students do not leave before they hand in their result.
 * An ending always leads on to the course.
 */
export function NextLessonButton({
  runDescription,
  isPrimary,
}: {
  readonly runDescription: RunDescription;
  readonly isPrimary: boolean;
}): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const activeClass = useAppState(presentedClass);
  const course = use(loadCourseLessons());
  const test = endsCourse(runDescription) ? findOpenTest(use(loadCourseTests())) : undefined;
  const next = test ?? findNextLesson(course, runDescription);
  const builtIn = builtInLessonOf(runDescription);
  const isCustomLesson = !course.some((one) => lessonIdOf(one) === builtIn);
  const hasEnding = runDescription.lesson?.ending !== undefined;
  if (isCustomLesson && !hasEnding && activeClass === null) return null;
  function openNext(): void {
    if (isOnClassDetour(raftarium.store.getState())) raftarium.returnToClassItem();
    else if (activeClass !== null) activeClass.stepToItem(1);
    else if (next === undefined) raftarium.toggleSheet('lessons');
    else openChosenLesson(raftarium, next);
  }
  const listLabel = hasEnding ? words.ending.course : words.toList;
  const nextLabel = builtIn === INTRODUCTION_NAME ? words.introduction.toNext : words.toNext;
  const courseLabel = next === undefined ? listLabel : next === test ? words.toTest : nextLabel;
  const secondPart =
    activeClass && omittedSplitLessonHalf(course, runDescription, activeClass.document.items);
  return (
    <>
      {secondPart && (
        <button
          type="button"
          data-opens-lesson
          onClick={() => openLessonStep(raftarium, secondPart, 0)}
        >
          {words.secondPart}
        </button>
      )}
      <button
        type="button"
        className={isPrimary ? 'next-lesson primary' : 'next-lesson'}
        data-opens-lesson
        onClick={openNext}
      >
        {activeClass === null ? courseLabel : words.goOn}{' '}
        <ArrowRight size="1em" aria-hidden="true" />
      </button>
    </>
  );
}
