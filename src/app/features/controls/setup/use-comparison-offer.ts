import { useEffect, useMemo, useState } from 'react';
import type { ComparisonChoice } from '../../../../core/simulation/world.js';
import type { RepeatObstacle } from '../../../../teaching/comparison/compare-setups.js';
import { repeatableRunOf } from '../../../store/modes/comparison-mode.js';
import { findRepeatObstacle } from '../../../store/runs/repeat-obstacle.js';
import { runInTimeSlices } from '../../../store/util/time-slicing.js';
import { useApp, useAppState, useIsLive, useIsRecorded } from '../../../ui/app-context.js';
import { hasSameServers, comparisonChoiceOf, type SetupDraft } from './setup-draft.js';

interface ComparisonOffer {
  readonly change: ComparisonChoice;
  /** It is also null while the run is still being checked. The comparison itself then reports an obstacle. */
  readonly obstacle: RepeatObstacle | null;
}

/** Returns the comparison that Setup offers for a draft. Returns null if there is nothing to repeat, or no change. */
export function useComparisonOffer(before: SetupDraft, draft: SetupDraft): ComparisonOffer | null {
  const { raftarium } = useApp();
  const isRepeatable = useAppState(repeatableRunOf) !== null;
  const isReal = [useIsLive(), useIsRecorded()].includes(true);
  const change = useMemo(
    () => (isRepeatable || isReal ? comparisonChoiceOf(before, draft) : null),
    [isRepeatable, isReal, before, draft],
  );
  const [checked, setChecked] = useState<ComparisonOffer>();
  useEffect(() => {
    let isCurrent = true;
    async function check(asked: ComparisonChoice): Promise<void> {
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
