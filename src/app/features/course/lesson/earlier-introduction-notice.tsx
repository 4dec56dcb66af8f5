import { INTRODUCTION_NAME, lessonNumberOf } from '../../../../teaching/scenarios/lesson-names.js';
import { isInClass } from '../../../store/modes/class-item.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { builtInLessonOf } from '../progress/built-in-lesson.js';
import { findEarlierIntroduction } from '../progress/load-progress.js';
import { openLessonByName } from './resume-lesson.js';
import type { StepProps } from './use-active-step.js';
import './earlier-introduction-notice.css';

/** In the introduction's first step, tells a learner where their earlier answers are, and where to go on. */
export function EarlierIntroductionNotice({
  current: { progress },
  runDescription,
}: StepProps): Markup {
  const { raftarium } = useApp();
  const { introduction: words, fullStop } = useLessonWords();
  const { gap } = useWords().facts.grammar;
  const hasAudience = useAppState((state) => state.presenting || isInClass(state));
  const isIntroduction = builtInLessonOf(runDescription) === INTRODUCTION_NAME;
  if (!isIntroduction || progress.step > 0 || hasAudience) return null;
  const earlier = findEarlierIntroduction();
  if (earlier === null) return null;
  const { answered, next } = earlier;
  return (
    <p className="earlier-introduction">
      {words.earlierAnswers(answered.map((name) => String(lessonNumberOf(name))))}
      {gap}
      {next === null ? (
        words.earlierEnded
      ) : (
        <>
          {words.earlierContinues}
          <button
            type="button"
            className="quiet-link"
            data-opens-lesson
            onClick={() => void openLessonByName(raftarium, next)}
          >
            {words.place(lessonNumberOf(next) ?? 0)}
          </button>
          {fullStop}
        </>
      )}
    </p>
  );
}
