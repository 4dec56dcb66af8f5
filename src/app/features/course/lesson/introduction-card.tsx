import { ArrowRight } from 'lucide-react';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { loadLessonPlace } from '../progress/load-progress.js';
import { countLessonSteps } from '../progress/step-lookup.js';
import { openLessonStep } from './lesson-runner.js';
import { ContinueCourseButton } from './next-lesson-offer.js';
import { resumeLessonStep } from './open-lesson.js';

/** The first thing in the list of lessons. It starts or continues the introduction, and then offers the next lesson. */
export function IntroductionCard({
  runDescription,
  next,
}: {
  readonly runDescription: RunDescription;
  readonly next: RunDescription | undefined;
}): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const localize = useLocalizer();
  const { title, watch, lesson } = runDescription;
  const { finished, again, toResult } = words.introduction;
  const { step, reached } = loadLessonPlace(runDescription);
  const count = lesson === undefined ? 0 : countLessonSteps(lesson);
  const isAtEnd = step === count - 1;
  const hasResult = reached >= count - 1;
  const leadsOn = hasResult && next !== undefined;
  const forward = step === 0 ? words.start : words.goOn;
  return (
    <section className="introduction-card row">
      <div className="stack">
        <h2 className="section-title">{localize(title ?? '')}</h2>
        <p className="muted">{localize(watch ?? '')}</p>
        {step > 0 && <p>{isAtEnd ? finished : words.stoppedAt(step + 1, count)}</p>}
      </div>
      <div className="row">
        {step > 0 && (
          <button
            type="button"
            className="quiet-link"
            onClick={() => openLessonStep(raftarium, runDescription, 0)}
          >
            {again}
          </button>
        )}
        {hasResult && !isAtEnd && (
          <button
            type="button"
            className="quiet-link"
            onClick={() => openLessonStep(raftarium, runDescription, count - 1)}
          >
            {toResult}
          </button>
        )}
        <button
          type="button"
          className={leadsOn ? 'quiet-link' : 'primary'}
          onClick={() => resumeLessonStep(raftarium, runDescription)}
        >
          {isAtEnd ? toResult : forward} {!leadsOn && <ArrowRight size="1em" aria-hidden="true" />}
        </button>
        {leadsOn && <ContinueCourseButton next={next} isPrimary />}
      </div>
    </section>
  );
}
