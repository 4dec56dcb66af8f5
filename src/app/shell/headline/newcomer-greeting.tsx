import { ArrowRight } from 'lucide-react';
import type { LessonName } from '../../../teaching/scenarios/lesson-loaders.js';
import { greetingStepIn } from '../../../teaching/explain/greeting-step.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import { formatHeadline } from '../../../i18n/phrases.js';
import { loadLesson } from '../../features/lesson/lazy.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { HeadlineText } from '../../diagrams/headline/headline-text.js';

const FIRST_LESSON: LessonName = 'one-two';

/** Tells a newcomer what Raft is for and what to watch, asks for a crash, and follows it to its outcome. */
export function NewcomerGreeting() {
  const { story, pressPlay } = useWords().greeting;
  const step = useDeepEqualSlice(({ moment }) => greetingStepIn(moment.world));
  const playing = useAppState((state) => state.playing);
  const { title, why = '' } = formatHeadline(story, greetingPhrases(step));
  const waitsForVisitor = step.kind === 'question' || step.kind === 'answer';
  return (
    <>
      <HeadlineText
        title={title}
        why={playing || waitsForVisitor ? why : `${pressPlay}${story.grammar.gap}${why}`}
        isAnnounced={waitsForVisitor}
      />
      <FirstLessonOffer />
    </>
  );
}

function FirstLessonOffer() {
  const { newToRaft, startLesson } = useWords().greeting;
  const { raftarium } = useApp();
  async function start(): Promise<void> {
    raftarium.updatePreferences({ newcomer: false });
    await (await loadLesson()).openLessonByName(raftarium, FIRST_LESSON);
  }
  return (
    <div className="headline-actions">
      <span>{newToRaft}</span>
      <button type="button" onClick={() => void start()}>
        {startLesson} <ArrowRight size="1.1em" aria-hidden="true" />
      </button>
    </div>
  );
}
