import { useEffect, useRef, useState } from 'react';
import { scaleProgress } from '../../../../core/util/progress-generators.js';
import {
  compareSetups,
  compareUnderSeed,
  type RepeatObstacle,
  type SetupComparison,
} from '../../../../teaching/comparison/compare-setups.js';
import type { ComparisonPlan } from '../../../../teaching/comparison/comparison-plan.js';
import { isSameComparison } from '../../../store/modes/comparison-mode.js';
import type { ComparisonSubject } from '../../../store/state/app-state.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { useApp } from '../../../ui/app-context.js';
import { loadPairedRuns, preparedComparisonOf, type PairedRuns } from './paired-runs.js';

/** Both runs, the reason why there is no second one, or the percentage that has been played. */
type Loading = PairedRuns | RepeatObstacle | number;

/**
 * Plays both runs in time slices, for as long as the comparison is shown. If the user chooses another pair, the earlier
 * one stays until that is ready. The plan of the trials is known before the runs are drawn, and does not change with the pair.
 */
export function usePairedRuns(
  subject: ComparisonSubject,
): readonly [Loading, ComparisonPlan | null] {
  const { raftarium } = useApp();
  const [state, setState] = useState<{ subject: ComparisonSubject; loading: Loading }>();
  const [plan, setPlan] = useState<ComparisonPlan | null>(null);
  const ownPair = useRef<SetupComparison>(null);
  useEffect(() => {
    const known = ownPair.current;
    const isKnown = known !== null && isSameComparison(known.change, subject);
    let isShown = true;
    let percent = 0;
    function show(loading: Loading | null): boolean {
      if (isShown && loading !== null) setState({ subject, loading });
      return isShown;
    }
    function showProgress(fraction: number): boolean {
      if (isKnown || 100 * fraction < percent + 1) return isShown;
      percent = Math.floor(100 * fraction);
      return show(percent);
    }
    function* load(): Generator<number, Loading> {
      const { preferences } = raftarium.store.getState();
      if (typeof subject === 'string')
        return yield* loadPairedRuns(preparedComparisonOf(subject), preferences);
      const { seed, ...change } = subject;
      const branch = { run: raftarium.run(), branch: raftarium.branch().id };
      const own = isKnown ? known : yield* scaleProgress(compareSetups(branch, change), 0, 0.4);
      if (typeof own === 'string') return own;
      setPlan(own.plan);
      const chosen = yield* scaleProgress(compareUnderSeed(own, seed), 0.4, 0.5);
      if (typeof chosen === 'string') return chosen;
      const runs = yield* scaleProgress(loadPairedRuns(chosen, preferences), 0.5, 1);
      ownPair.current = own;
      return runs;
    }
    void runInTimeSlices(load(), showProgress).then(show);
    return () => {
      isShown = false;
    };
  }, [raftarium, subject]);
  const isCurrent = state !== undefined && isSameComparison(state.subject, subject);
  return [isCurrent ? state.loading : 0, plan];
}
