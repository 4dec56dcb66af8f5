import {
  INTRODUCTION_NAME,
  lessonNumberOf,
} from '../../../../teaching/scenarios/lesson-loaders.js';
import { isInClass } from '../../../store/modes/class-item.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import { findEarlierIntroductionPlace } from '../progress/earlier-introduction.js';
import { openLessonByName } from './resume-lesson.js';
import type { StepProps } from './use-active-step.js';
import './earlier-introduction-notice.css';

/** In the introduction's first step, tells a learner who began the earlier introduction where their progress is. */
export function EarlierIntroductionNotice({
  current: { lesson, progress },
}: Pick<StepProps, 'current'>): Markup {
  const { raftarium } = useApp();
  const { introduction: words, fullStop } = useLessonWords();
  const hasAudience = useAppState((state) => state.presenting || isInClass(state));
  if (lesson.name !== INTRODUCTION_NAME || progress.step > 0 || hasAudience) return null;
  const place = findEarlierIntroductionPlace();
  if (place === null) return null;
  if (place === 'finished') return <p className="earlier-introduction">{words.finishedEarlier}</p>;
  return (
    <p className="earlier-introduction">
      {words.stoppedEarlier}
      <button
        type="button"
        className="quiet-link"
        onClick={() => void openLessonByName(raftarium, place.lesson)}
      >
        {words.place(lessonNumberOf(place.lesson) ?? 0, place.step + 1)}
      </button>
      {fullStop}
    </p>
  );
}
