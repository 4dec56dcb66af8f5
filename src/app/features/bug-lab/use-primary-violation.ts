import { useEffect, useState } from 'react';
import type { SafetyViolation } from '../../../core/safety/check-safety.js';
import type { RunSubject } from '../../../teaching/scenarios/scenario-document.js';
import type { Expectation } from '../../../teaching/scenarios/expectation.js';
import { useAppState } from '../../ui/app-context.js';

type ExpectationLookup = (subject: RunSubject) => readonly Expectation[];

/** The violation to show for a run: the one that its scenario or challenge is about, or else the first. */
export function usePrimaryViolation(
  violations: readonly SafetyViolation[],
): SafetyViolation | undefined {
  const subject = useAppState((state) => state.subject);
  const [library, setLibrary] = useState<{ readonly expectedOf: ExpectationLookup } | null>(null);
  const isAmbiguous = subject !== null && violations.length > 1;
  useEffect(() => {
    if (isAmbiguous)
      void import('../../../teaching/scenarios/load-scenario.js').then(
        ({ expectationsFromMetadata }) => setLibrary({ expectedOf: expectationsFromMetadata }),
      );
  }, [isAmbiguous]);
  const goal = (isAmbiguous ? (library?.expectedOf(subject) ?? []) : []).findLast(
    (one) => 'violation' in one && !('never' in one),
  );
  const goalProperty = goal !== undefined && 'violation' in goal ? goal.violation : null;
  return violations.find(({ property }) => property === goalProperty) ?? violations[0];
}
