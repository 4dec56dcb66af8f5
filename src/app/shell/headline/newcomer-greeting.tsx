import { ArrowRight } from 'lucide-react';
import { SHORT_PATH_NAME } from '../../../teaching/scenarios/short-path.js';
import { loadLesson } from '../../features/course/lesson/lazy.js';
import { useApp, useAppState, useWords } from '../../ui/app-context.js';
import { useHeadlineContent } from '../../diagrams/headline/use-headline-content.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';
import { suggestsFirstLesson } from './first-lesson-suggestion.js';

/**
 * The first-visit introduction. It explains what Raft is for and what to watch, asks the user to crash the leader, and
 * describes the outcome.
 */
export function NewcomerGreeting() {
  const { title, why } = useHeadlineContent();
  return <HeadlineText title={title} why={why} />;
}

export function FirstLessonOffer() {
  const { startLesson } = useWords().greeting;
  const { raftarium } = useApp();
  const isSuggested = useAppState(suggestsFirstLesson);
  async function start(): Promise<void> {
    raftarium.updatePreferences({ newcomer: false });
    await (await loadLesson()).openLessonByName(raftarium, SHORT_PATH_NAME);
  }
  return (
    <div className="headline-actions">
      <button
        type="button"
        className={isSuggested ? 'primary' : undefined}
        onClick={() => void start()}
      >
        {startLesson} <ArrowRight size="1.1em" aria-hidden="true" />
      </button>
    </div>
  );
}
