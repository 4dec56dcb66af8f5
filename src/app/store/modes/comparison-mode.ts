import type { AppState, ComparisonSubject } from '../state/app-state.js';

/** Says what Setup can compare a change with. A lesson is left out, because it is saved without the learner's run. */
export function repeatableRunOf({ branch, runDescription }: AppState): 'own' | 'scenario' | null {
  if (runDescription === null) return branch.actions.length > 0 ? 'own' : null;
  if (runDescription.lesson !== undefined) return null;
  return branch.actions.length > 0 ? 'own' : 'scenario';
}

/** True if two subjects are one opened comparison, in which the user may have chosen another pair of runs. */
export function isSameComparison(
  one: ComparisonSubject | null | undefined,
  other: ComparisonSubject | null,
): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null)
    return one === other;
  return (['preset', 'capabilities', 'settings'] as const).every((key) => one[key] === other[key]);
}
