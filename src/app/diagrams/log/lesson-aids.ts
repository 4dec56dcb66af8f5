import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../teaching/scenarios/localized-text.js';
import type { LessonStep } from '../../../teaching/scenarios/lesson-steps.js';
import { stepsOfLesson } from '../../../teaching/scenarios/run-description.js';
import {
  currentLessonStep,
  partsHiddenByLesson,
  stepsOfOpenRun,
} from '../../store/modes/lesson-view.js';
import type { AppState } from '../../store/state/app-state.js';

/** What the logs draw differently in a lesson, so that the learner can find what the text mentions. */
export interface LessonAids {
  /** True if the logs and their indexes are labelled in place of the terms and votes, and empty slots are drawn. */
  readonly introducesLogs?: boolean;
  /** True if each row shows the values that its server has applied. */
  readonly showsValues?: boolean;
  readonly marksDisk?: boolean;
  /** These two are true if any step of the same run has that aid. Its room is kept where that fits, so that nothing moves. */
  readonly hasValueColumn?: boolean;
  readonly hasDiskRow?: boolean;
}

/** The number of slots that are drawn for an empty log while logs are introduced. */
export const INTRODUCED_SLOTS = 3;

/** Reads only the first language of each text, so that the picture is the same in all languages. */
const mentions = (topic: RegExp, texts: readonly (LocalizedText | undefined)[]): boolean =>
  texts.some((text = '') => topic.test(textInFirstLanguage(text)));

const TOPICS = { values: /appl(y|ie)|state machine|应用|状态机/i, disk: /disk|磁盘/i } as const;

/**
 * True if a lesson keeps the introduction's plain logs after it has shown the actions. A lesson with chapters does until
 * it shows `next`, in each run whose pictures choose no view and list their marks without the votes.
 */
function keepsPlainLogs(state: AppState): boolean {
  const lesson = state.runDescription?.lesson;
  const hasChapters =
    lesson !== undefined && stepsOfLesson(lesson).some(({ chapter }) => chapter !== undefined);
  const steps = stepsOfOpenRun(state).filter(({ figure }) => figure === undefined);
  return (
    hasChapters &&
    partsHiddenByLesson(state).includes('next') &&
    steps.length > 0 &&
    steps.every(
      ({ picture }) => picture?.view === undefined && picture?.marks?.includes('votes') === false,
    )
  );
}

export function lessonAidsOf(state: AppState): LessonAids {
  if (state.tool?.name !== 'lesson' || state.viewpoint !== null) return {};
  const textsOf = (step: LessonStep | undefined) => [
    state.runDescription?.title ?? undefined,
    step?.say,
    step?.ask,
    step?.seen,
  ];
  const ofStep = textsOf(currentLessonStep(state));
  const ofRun = [...ofStep, ...stepsOfOpenRun(state).flatMap(textsOf)];
  const hidesActions = partsHiddenByLesson(state).includes('acts');
  // A run that reveals the logs only later has already shown the values, in the servers' discs.
  const revealsLogs = stepsOfOpenRun(state).some(({ shows }, i) => i > 0 && shows === 'log');
  const startsWithValues = hidesActions && !revealsLogs;
  return {
    introducesLogs: hidesActions || keepsPlainLogs(state),
    showsValues: startsWithValues || mentions(TOPICS.values, ofStep),
    hasValueColumn: startsWithValues || mentions(TOPICS.values, ofRun),
    marksDisk: mentions(TOPICS.disk, ofStep),
    hasDiskRow: mentions(TOPICS.disk, ofRun),
  };
}
