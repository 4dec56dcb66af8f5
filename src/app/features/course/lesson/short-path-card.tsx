import { ArrowRight } from 'lucide-react';
import type { RunDescription } from '../../../../teaching/scenarios/run-description.js';
import { useApp } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useLessonWords } from '../../../ui/use-lesson-words.js';
import {
  findShortPathPosition,
  SHORT_PATH_STEP_COUNT,
  shortPathStepNumber,
} from '../progress/short-path-progress.js';
import { openShortPath, restartShortPath } from './open-short-path.js';

/** The first thing in the list of lessons. It starts or continues the short path. */
export function ShortPathCard({
  lessons,
}: {
  readonly lessons: readonly RunDescription[];
}): Markup {
  const { raftarium } = useApp();
  const words = useLessonWords();
  const { title, about, finished, again, toSummary } = words.shortPath;
  const position = findShortPathPosition(lessons);
  const number = position === undefined ? null : shortPathStepNumber(position);
  const isNew = number === 1;
  const forward = isNew ? words.start : words.goOn;
  return (
    <section className="short-path-card row">
      <div className="stack">
        <h2 className="section-title">{title}</h2>
        <p className="muted">{about}</p>
        {!isNew && (
          <p>{number === null ? finished : words.stoppedAt(number, SHORT_PATH_STEP_COUNT)}</p>
        )}
      </div>
      <div className="row">
        {!isNew && (
          <button
            type="button"
            className="quiet-link"
            onClick={() => void restartShortPath(raftarium)}
          >
            {again}
          </button>
        )}
        <button type="button" className="primary" onClick={() => void openShortPath(raftarium)}>
          {number === null ? toSummary : forward} <ArrowRight size="1em" aria-hidden="true" />
        </button>
      </div>
    </section>
  );
}
