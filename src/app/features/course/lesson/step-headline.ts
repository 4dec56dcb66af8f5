import type { LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';
import type { LocalizedText } from '../../../../teaching/scenarios/localized-text.js';
import { splitSentences } from '../../../diagrams/headline/headline-text.js';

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
