import type { SafetyViolation } from '../../../../core/safety/check-safety.js';
import { expectationsFromMetadata } from '../../../../teaching/scenarios/load-scenario.js';
import { useAppState } from '../../../ui/app-context.js';
import { primaryViolationOf } from './violation-notice.js';

export function usePrimaryViolation(
  violations: readonly SafetyViolation[],
): SafetyViolation | undefined {
  const runDescription = useAppState((state) => state.runDescription);
  if (runDescription === null || violations.length < 2) return violations[0];
  return primaryViolationOf(violations, expectationsFromMetadata(runDescription));
}
