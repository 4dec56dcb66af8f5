import { ArrowRight } from 'lucide-react';
import { Suspense, useState } from 'react';
import { INTRODUCTION_NAME } from '../../../teaching/scenarios/lesson-names.js';
import { readIntroductionStatus } from '../../features/course/progress/introduction-status.js';
import type { Markup } from '../../ui/jsx/jsx-runtime.js';
import { loadLesson, NextLessonOffer } from '../../features/course/lesson/lazy.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { useHeadlineContent } from '../../diagrams/headline/use-headline-content.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { PausedTag } from '../../diagrams/headline/paused-tag.js';
import { suggestsFirstLesson } from './first-lesson-suggestion.js';

/**
 * The greeting on a first visit. It explains what Raft is for and what to watch, asks the user to crash the leader, and
 * describes the outcome.
 */
export function NewcomerGreeting() {
  const { title, why } = useHeadlineContent();
  return (
    <HeadlineText title={title} why={why}>
      <PausedTag title={title} />
    </HeadlineText>
  );
}

/**
 * Offers the introduction on the home page, and the next lesson once the introduction is finished. While it is begun,
 * all free play offers to continue it.
 */
export function FirstLessonOffer(): Markup {
  const { startLesson, continueLesson } = useWords().greeting;
  const isHomePage = useAppState((state) => state.offersFirstLesson || state.showsGreeting);
  const [status] = useState(readIntroductionStatus);
  if (status !== 'begun' && !isHomePage) return null;
  if (status === 'finished')
    return (
      <Suspense>
        <NextLessonOffer />
      </Suspense>
    );
  return <FirstLessonButton label={status === 'begun' ? continueLesson : startLesson} />;
}

/** A component of its own, so that a hidden offer does not examine the run after each command of a program. */
function FirstLessonButton({ label }: { readonly label: string }): Markup {
  const { raftarium } = useApp();
  const isSuggested = useAppState(suggestsFirstLesson);
  async function start(): Promise<void> {
    raftarium.updatePreferences({ newcomer: false });
    await (await loadLesson()).openLessonByName(raftarium, INTRODUCTION_NAME);
  }
  return (
    <div className="headline-actions">
      <button
        type="button"
        data-opens-lesson
        className={isSuggested ? 'primary' : undefined}
        onClick={() => void start()}
      >
        {label} <ArrowRight size="1.1em" aria-hidden="true" />
      </button>
    </div>
  );
}
