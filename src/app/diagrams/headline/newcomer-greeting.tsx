import { ArrowRight } from 'lucide-react';
import type { LessonName } from '../../../teaching/scenarios/lesson-loaders.js';
import { latestWriteStatus } from '../../../teaching/explain/latest-write-status.js';
import { greetingPhrases } from '../../../i18n/describe/greeting.js';
import { formatPhrases } from '../../../i18n/phrases.js';
import { findLeader } from '../../../core/simulation/world.js';
import { loadLesson } from '../../features/lesson/lazy.js';
import { useApp, useWords, useAppState } from '../../ui/app-context.js';
import { HeadlineText } from './headline-text.js';
import { headlineForMoment } from './headline-content.js';

const FIRST_LESSON: LessonName = 'one-two';

/** Explains the purpose of Raft and the present state of the cluster to a newcomer. */
export function NewcomerGreeting() {
  const words = useWords();
  const { title, now, invitation } = words.greeting;
  const moment = useAppState((state) => state.moment);
  const latestWrite = latestWriteStatus(moment.world);
  const describe = (isBrief?: boolean) =>
    latestWrite === null
      ? headlineForMoment(moment, words).title
      : formatPhrases(now, greetingPhrases(latestWrite, isBrief));
  const hasLeader = findLeader(moment.world) !== undefined;
  const separator = words.language === 'zh' ? '' : ' ';
  const why = hasLeader ? `${describe()}${separator}${invitation}` : describe();
  return (
    <>
      <HeadlineText title={title} why={why} brief={describe(true)} />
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
