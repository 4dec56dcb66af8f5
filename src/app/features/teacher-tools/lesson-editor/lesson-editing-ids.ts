import { LESSON_LIMITS, type LessonStep } from '../../../../teaching/scenarios/lesson-steps.js';

/**
 * Gives a new id to each question and answer that has none, if its position is the id of another. A result would
 * otherwise confuse the two, and the editor does not show ids.
 */
export function withDistinctIds(steps: readonly LessonStep[]): readonly LessonStep[] {
  const questions = withFreeIds(steps.filter(({ answers }) => answers !== undefined)).values();
  return steps.map((step) =>
    step.answers === undefined
      ? step
      : { ...questions.next().value, answers: withFreeIds(step.answers) },
  );
}

function withFreeIds<Item extends { readonly id?: number }>(
  items: readonly Item[],
): readonly Item[] {
  const taken = new Set(items.map(({ id }, position) => id ?? position));
  return items.map((item, position) => {
    if (item.id !== undefined || items.every(({ id }) => id !== position)) return item;
    // Prefer an id above all others, because a gap may be the id of a deleted question.
    let id = Math.max(...taken);
    while (taken.has(id)) id = (id + 1) % (LESSON_LIMITS.id + 1);
    taken.add(id);
    return { id, ...item };
  });
}
