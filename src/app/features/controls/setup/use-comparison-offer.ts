import { useEffect, useMemo, useState } from 'react';
import type { SetupChange } from '../../../../core/simulation/world.js';
import type { RepeatObstacle } from '../../../../teaching/comparison/compare-setups.js';
import { findRepeatObstacle } from '../../../store/runs/repeat-obstacle.js';
import type { AppState } from '../../../store/state/app-state.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { useApp, useAppState, useIsLive, useIsRecorded } from '../../../ui/app-context.js';
import { hasSameServers, setupChangeOf, type SetupDraft } from './setup-draft.js';

interface ComparisonOffer {
  readonly change: SetupChange;
  /** It is also null while the run is still being checked. The comparison itself then reports an obstacle. */
  readonly obstacle: RepeatObstacle | null;
}

/** A lesson is left out, because it is saved without the learner's run. */
export const hasActionsToRepeat = ({ branch, runDescription }: AppState): boolean =>
  branch.actions.length > 0 && runDescription?.lesson === undefined;

/** Returns the comparison that Setup offers for a draft. Returns null if the user has not acted, or has changed nothing. */
export function useComparisonOffer(before: SetupDraft, draft: SetupDraft): ComparisonOffer | null {
  const { raftarium } = useApp();
  const hasActed = useAppState(hasActionsToRepeat);
  const isReal = [useIsLive(), useIsRecorded()].includes(true);
  const change = useMemo(
    () => (hasActed || isReal ? setupChangeOf(before, draft) : null),
    [hasActed, isReal, before, draft],
  );
  const [checked, setChecked] = useState<ComparisonOffer>();
  useEffect(() => {
    let isCurrent = true;
    async function check(asked: SetupChange): Promise<void> {
      const found = await runInTimeSlices(findRepeatObstacle(raftarium, asked), () => isCurrent);
      if (isCurrent) setChecked({ change: asked, obstacle: found === 'none' ? null : found });
    }
    if (change !== null) void check(change);
    return () => {
      isCurrent = false;
    };
  }, [raftarium, change]);
  if (change === null) return null;
  const found = checked?.change === change ? checked.obstacle : null;
  return { change, obstacle: isReal || hasSameServers(before, draft) ? found : 'other-servers' };
}
