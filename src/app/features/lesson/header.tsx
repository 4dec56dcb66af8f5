import type { ReactNode } from 'react';
import type { Subject } from '../../../teaching/scenarios/document.js';
import { unexplainedIn, useApp, useSlice } from '../../ui/app-context.js';
import { isFramed } from '../../ui/is-embedded.js';
import { hasGrown, useInView } from './in-view.js';
import { leave } from './open.js';
import { stepsIn } from './places.js';
import { reachedIn } from './progress.js';
import { canGoBack, takeStep, type Here } from './lesson-runner.js';
import { useLessonWords } from './words.js';

/**
 * The title, and the steps drawn like a log: reached steps are filled, the current one is dashed, and the rest are
 * dots.
 */
export function Header({
  here,
  subject,
  title,
}: {
  readonly here: Here;
  readonly subject: Subject;
  readonly title: string;
}) {
  const words = useLessonWords();
  const { raftarium } = useApp();
  const count = stepsIn(here.lesson);
  const { step } = here.taking;
  const reached = reachedIn(subject);
  const hasBefore = useSlice(({ before }) => before !== null);
  return (
    <header ref={useInView(!hasGrown(here))}>
      <Title>{title}</Title>
      <ol aria-hidden="true">
        {Array.from({ length: count }, (_, i) => (
          <li key={i} className={i === step ? 'present' : i <= reached ? 'taken' : ''}>
            {i !== step && i <= reached && canGoBack(here) && (
              <button
                type="button"
                tabIndex={-1}
                aria-label={words.step(i + 1, count)}
                onClick={() => takeStep(raftarium, subject, i)}
              />
            )}
          </li>
        ))}
      </ol>
      <span className="note">{words.step(step + 1, count)}</span>
      {/* In a frame, there would be no way back to a custom lesson. */}
      {(!isFramed() || hasBefore) && (
        <button type="button" className="plain" onClick={() => leave(raftarium)}>
          {words.leave}
        </button>
      )}
    </header>
  );
}

/** The page's first heading while the run has no headline. */
function Title({ children }: { readonly children: ReactNode }) {
  const isFirst = useSlice((state) => unexplainedIn(state).includes('details'));
  return isFirst ? <h1>{children}</h1> : <h2>{children}</h2>;
}
