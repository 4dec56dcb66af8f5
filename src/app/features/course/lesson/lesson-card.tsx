import type { ReactNode } from 'react';
import { headlineKindOf } from '../../../diagrams/headline/headline-source.js';
import { useApp, useAppState, useWords } from '../../../ui/app-context.js';
import type { Markup } from '../../../ui/jsx/jsx-runtime.js';
import { useAnnouncedRef } from '../../../ui/use-announced-ref.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import { LessonControls } from './lesson-controls.js';
import { LessonStepContent } from './lesson-step.js';
import { EarlierIntroductionNotice } from './earlier-introduction-notice.js';
import { LessonEndingContent } from './lesson-ending.js';
import { LessonStepMenu } from './step-menu.js';
import { useActiveStep } from './use-active-step.js';
import { followNewText } from './follow-new-text.js';
import { useLessonFocus } from './use-lesson-focus.js';
import { useLessonWords, useLocalizer } from '../../../ui/use-lesson-words.js';
import { lessonIdOf } from '../progress/lesson-id.js';
import { useProgressUpdates } from '../progress/use-progress-updates.js';
import { asksForName } from './lesson-audience.js';
import { StudentNameForm } from './student-name.js';
import './lesson.css';

interface Props {
  readonly headline: ReactNode;
  /** A button beside the number of the step. */
  readonly children: ReactNode;
}

/** The reading column. New text appears below what was read, and the buttons stay at its bottom. */
export function LessonCard({ headline, children }: Props): Markup {
  const runDescription = useAppState((state) => state.runDescription);
  const headlineKind = useAppState(headlineKindOf);
  const current = useActiveStep();
  const { modes } = useWords();
  const localize = useLocalizer();
  const { store } = useApp().raftarium;
  // Whether a name is needed depends on presenter mode and on what any tab has stored.
  useAppState((state) => state.presenting);
  useProgressUpdates();
  useLessonFocus();
  if (runDescription === null) return null;
  const title = localize(runDescription.title ?? '') || modes.lesson;
  if (asksForName(store.getState()))
    return (
      <section className="lesson-card" aria-label={title}>
        <StudentNameForm runDescription={runDescription} title={title} />
      </section>
    );
  const narration = headlineKind !== 'lesson' && headline;
  return (
    <section className="lesson-card" aria-label={title} tabIndex={-1}>
      {narration === false && <h1 className="in-words">{title}</h1>}
      {/* The key makes each step start at its top, and be announced in full. */}
      <div
        className="lesson-text scrolling"
        key={`${lessonIdOf(runDescription)} ${current?.progress.step}`}
        ref={followNewText}
      >
        <div className="stack">
          <div className="lesson-head">
            {current !== null && (
              <LessonStepMenu current={current} runDescription={runDescription} />
            )}
            {children}
          </div>
          {current === null || current.phase === 'other-branch' ? (
            <>
              {current === null ? <p>{localize(runDescription.watch ?? '')}</p> : <DetourNote />}
              {narration}
            </>
          ) : (
            <>
              <EarlierIntroductionNotice current={current} runDescription={runDescription} />
              <LessonStepContent
                current={current}
                runDescription={runDescription}
                narration={narration}
              />
              <LessonEndingContent current={current} runDescription={runDescription} />
            </>
          )}
        </div>
      </div>
      <LessonControls current={current} runDescription={runDescription} />
    </section>
  );
}

/** A note that replaces the lesson's step while the learner experiments on another branch of the run. */
function DetourNote(): Markup {
  const words = useLessonWords();
  const canExit = useAppState(isOnDetour);
  return (
    <p className="away" ref={useAnnouncedRef<HTMLParagraphElement>()}>
      {canExit ? words.away : words.otherBranch}
    </p>
  );
}
