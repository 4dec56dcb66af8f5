import { useEffect, useRef, useState } from 'react';
import type { Run } from '../../../../core/history/run.js';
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
  // Two items of a class can have equal changes, so the run tells their comparisons apart.
  const run = raftarium.run();
  const [state, setState] = useState<{ run: Run; subject: ComparisonSubject; loading: Loading }>();
  const [plan, setPlan] = useState<ComparisonPlan | null>(null);
  const lastLoaded = useRef<{ run: Run; own: SetupComparison }>(null);
  useEffect(() => {
    const known = lastLoaded.current;
    const isKnown = known?.run === run && isSameComparison(known.own.change, subject);
    let isShown = true;
    let percent = 0;
    function show(loading: Loading | null): boolean {
      if (isShown && loading !== null) setState({ run, subject, loading });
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
      const branch = { run, branch: raftarium.branch().id };
      const own = isKnown ? known.own : yield* scaleProgress(compareSetups(branch, change), 0, 0.4);
      if (typeof own === 'string') return own;
      setPlan(own.plan);
      const chosen = yield* scaleProgress(compareUnderSeed(own, seed), 0.4, 0.5);
      if (typeof chosen === 'string') return chosen;
      const runs = yield* scaleProgress(loadPairedRuns(chosen, preferences), 0.5, 1);
      lastLoaded.current = { run, own };
      return runs;
    }
    void runInTimeSlices(load(), showProgress).then(show);
    return () => {
      isShown = false;
    };
  }, [raftarium, run, subject]);
  const isCurrent = state?.run === run && isSameComparison(state.subject, subject);
  return [isCurrent ? state.loading : 0, typeof subject === 'string' ? null : plan];
}
