import { useEffect, useMemo, useState } from 'react';
import type { SetupChange } from '../../../../core/simulation/world.js';
import type { RepeatObstacle } from '../../../../teaching/comparison/compare-setups.js';
import { findRepeatObstacle } from '../../../store/runs/repeat-obstacle.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { useApp, useAppState, useIsLive, useIsRecorded } from '../../../ui/app-context.js';
import { hasSameServers, setupChangeOf, type SetupDraft } from './setup-draft.js';

interface ComparisonOffer {
  readonly change: SetupChange;
  /** It is also null while the run is still being checked. The comparison itself then reports an obstacle. */
  readonly obstacle: RepeatObstacle | null;
}

/** Returns the comparison that Setup offers for a draft. Returns null if the user has not acted, or has changed nothing. */
export function useComparisonOffer(before: SetupDraft, draft: SetupDraft): ComparisonOffer | null {
  const { raftarium } = useApp();
  const hasActed = useAppState(
    ({ branch, runDescription }) =>
      branch.actions.length > 0 && runDescription?.lesson === undefined,
  );
  const isReal = [useIsLive(), useIsRecorded()].includes(true);
  const change = useMemo(
    () => (hasActed || isReal ? setupChangeOf(before, draft) : null),
    [hasActed, isReal, before, draft],
  );
  const [checked, setChecked] = useState<ComparisonOffer>();
  useEffect(() => {
    let isCurrent = true;
    if (change !== null)
      void runInTimeSlices(findRepeatObstacle(raftarium, change), () => isCurrent).then((found) => {
        if (isCurrent) setChecked({ change, obstacle: found === 'none' ? null : found });
      });
    return () => {
      isCurrent = false;
    };
  }, [raftarium, change]);
  if (change === null) return null;
  const found = checked?.change === change ? checked.obstacle : null;
  return { change, obstacle: isReal || hasSameServers(before, draft) ? found : 'other-servers' };
}
