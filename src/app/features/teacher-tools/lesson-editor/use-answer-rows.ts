import { deepEqual } from 'fast-equals';
import { useState } from 'react';
import type { LessonAnswer } from '../../../../teaching/scenarios/lesson-steps.js';

export const EMPTY_ANSWER: LessonAnswer = { say: '', right: false, reply: '' };

const isFilled = ({ say }: LessonAnswer): boolean => say !== '';

const textsOf = (list: readonly LessonAnswer[]): unknown => list.map(({ say }) => say);

/**
 * Returns the rows of a step's answers, and a function that changes them. An answer that the author has emptied leaves the
 * lesson, but keeps its row, with its id, tick and feedback, so that typing fills the same answer again.
 */
export function useAnswerRows(
  answers: readonly LessonAnswer[],
  save: (answers: readonly LessonAnswer[]) => void,
): readonly [readonly LessonAnswer[], (rows: readonly LessonAnswer[]) => void] {
  const [typed, setTyped] = useState<readonly LessonAnswer[]>([]);
  // The answers differ from the typed rows after Undo, or if these fields now show another step.
  const isCurrent = deepEqual(textsOf(typed.filter(isFilled)), textsOf(answers));
  const saved = [...answers];
  const rows = isCurrent ? typed.map((row) => (isFilled(row) ? saved.shift()! : row)) : answers;
  function setRows(changed: readonly LessonAnswer[]): void {
    setTyped(changed);
    save(changed.filter(isFilled));
  }
  return [rows, setRows];
}
