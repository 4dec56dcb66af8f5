import { useEffect, useState } from 'react';
import type { Violation } from '../../../core/safety/safety.js';
import type { Subject } from '../../../teaching/scenarios/document.js';
import type { Expectation } from '../../../teaching/scenarios/expectation.js';
import { useSlice } from '../../ui/app-context.js';

type ExpectedOf = (subject: Subject) => readonly Expectation[];

/** The violation to show for a run: the one that its scenario or challenge is about, or else the first. */
export function useChief(violations: readonly Violation[]): Violation | undefined {
  const subject = useSlice((state) => state.subject);
  const [library, load] = useState<{ readonly expectedOf: ExpectedOf } | null>(null);
  const isOpen = subject !== null && violations.length > 1;
  useEffect(() => {
    if (isOpen)
      void import('../../../teaching/scenarios/library.js').then(({ expectedOf }) =>
        load({ expectedOf }),
      );
  }, [isOpen]);
  const goal = (isOpen ? (library?.expectedOf(subject) ?? []) : []).findLast(
    (one) => 'violation' in one && !('never' in one),
  );
  const wanted = goal !== undefined && 'violation' in goal ? goal.violation : null;
  return violations.find(({ property }) => property === wanted) ?? violations[0];
}
