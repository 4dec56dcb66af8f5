import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { splitSentences } from '../../../diagrams/headline/headline-text.js';
import { lessonWords } from '../../../../i18n/catalogs/lesson-ui.js';
import { localizeText } from '../../../../i18n/localized-text.js';
import { isOnDetour } from '../../../store/modes/detour.js';
import type { AppState, LessonProgress } from '../../../store/state/app-state.js';
import type { LessonStepPhase, LocatedLessonStep } from '../progress/step-lookup.js';
import { ENDING_STEP, type Lesson } from '../../../../teaching/scenarios/run-description.js';

export interface StepHeadline {
  readonly title: string;
  readonly why: string;
}

/** Splits a text into a headline: the first sentence is the title, and the rest is the explanation. */
export function headlineOfText(text: string): StepHeadline {
  const [first = '', ...rest] = splitSentences(text);
  return { title: first.trim(), why: rest.join('') };
}

/**
 * Builds a step's headline. The title is its question, or else its first sentence. Returns null if the step has no
 * text.
 */
export function headlineOfStep(
  { ask, say, do: action }: LessonStep,
  localize: (text: LocalizedText) => string,
): StepHeadline | null {
  if (ask !== undefined) return { title: localize(ask), why: localize(say ?? '') };
  const text = say ?? action;
  return text === undefined ? null : headlineOfText(localize(text));
}

/** Returns the step's text, and later its result. */
export function headlineOfActiveStep(
  {
    lesson,
    phase,
    step,
    progress,
    range,
  }: LocatedLessonStep & {
    readonly lesson: Lesson;
    readonly phase: LessonStepPhase;
    readonly progress: LessonProgress;
  },
  state: AppState,
): StepHeadline | null {
  const { language } = state.preferences;
  const words = lessonWords[language];
  if (phase === 'other-branch')
    return headlineOfText(isOnDetour(state) ? words.away : words.otherBranch);
  if (step === ENDING_STEP) return headlineOfText(words.finished);
  // An answered question means that the test is over, because answering any earlier question opens the next step.
  if (lesson.test && progress.said[progress.step] !== undefined)
    return headlineOfText(words.testOver);
  if (phase === 'complete' && range.lacks === null && step.seen !== undefined)
    return headlineOfText(localizeText(step.seen, language));
  return headlineOfStep(step, (text) => localizeText(text, language));
}
