import type { SafetyViolation } from '../../../../core/safety/check-safety.js';
import { expectationsFromMetadata } from '../../../../teaching/scenarios/load-scenario.js';
import { useAppState } from '../../../ui/app-context.js';

/** The violation to show for a run: the one that its scenario or challenge is about, or else the first. */
export function usePrimaryViolation(
  violations: readonly SafetyViolation[],
): SafetyViolation | undefined {
  const runDescription = useAppState((state) => state.runDescription);
  if (runDescription === null || violations.length < 2) return violations[0];
  const goal = expectationsFromMetadata(runDescription).findLast(
    (one) => 'violation' in one && !('never' in one),
  );
  const goalProperty = goal !== undefined && 'violation' in goal ? goal.violation : null;
  return violations.find(({ property }) => property === goalProperty) ?? violations[0];
}
