import { ArrowRight } from 'lucide-react';
import { use } from 'react';
import { lessonNumberOf } from '../../../../teaching/scenarios/lesson-names.js';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { lessonIdOf } from '../progress/lesson-id.js';
import { findNextLesson, loadCourseLessons } from '../progress/syllabus.js';
import { openChosenLesson } from './open-lesson.js';

/** Offers the next lesson on the home page, until the course is finished. */
export function NextLessonOffer(): Markup {
  const next = findNextLesson(use(loadCourseLessons()));
  if (next === undefined) return null;
  return (
    <div className="headline-actions">
      <ContinueCourseButton next={next} isPrimary={false} />
    </div>
  );
}

export function ContinueCourseButton({
  next,
  isPrimary,
}: {
  readonly next: RunDescription;
  readonly isPrimary: boolean;
}): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords().introduction;
  const localize = useLocalizer();
  return (
    <button
      type="button"
      data-opens-lesson
      className={isPrimary ? 'primary' : undefined}
      title={localize(next.title ?? '')}
      onClick={() => {
        raftarium.updatePreferences({ newcomer: false });
        openChosenLesson(raftarium, next);
      }}
    >
      {words.continueWith(lessonNumberOf(lessonIdOf(next)) ?? 0)}{' '}
      <ArrowRight size="1em" aria-hidden="true" />
    </button>
  );
}
