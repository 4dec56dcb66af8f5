import {
  textInFirstLanguage,
  type LocalizedText,
} from '../../../teaching/scenarios/localized-text.js';
import { currentLessonStep, partsHiddenByLesson } from '../../store/modes/lesson-view.js';
import type { AppState } from '../../store/state/app-state.js';

/** What the logs draw differently in a lesson, so that the learner can find what the text mentions. */
export interface LessonAids {
  /** True if the logs and their indexes are labelled in place of the terms and votes, and empty slots are drawn. */
  readonly introducesLogs?: boolean;
  /** True if each row shows the values that its server has applied. */
  readonly showsValues?: boolean;
  readonly marksDisk?: boolean;
}

/** The number of slots that are drawn for an empty log while logs are introduced. */
export const INTRODUCED_SLOTS = 3;

/** Reads only the first language of each text, so that the picture is the same in all languages. */
const mentions = (topic: RegExp, texts: readonly (LocalizedText | undefined)[]): boolean =>
  texts.some((text = '') => topic.test(textInFirstLanguage(text)));

export function lessonAidsOf(state: AppState): LessonAids {
  if (state.tool?.name !== 'lesson' || state.viewpoint !== null) return {};
  const { say, ask, seen } = currentLessonStep(state) ?? {};
  const texts = [state.runDescription?.title ?? undefined, say, ask, seen];
  const introducesLogs = partsHiddenByLesson(state).includes('acts');
  return {
    introducesLogs,
    showsValues: introducesLogs || mentions(/appl(y|ie)|state machine|应用|状态机/i, texts),
    marksDisk: mentions(/disk|磁盘/i, texts),
  };
}
