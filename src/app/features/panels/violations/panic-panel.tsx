import { useMemo } from 'react';
import { activeBugsAt } from '../../../../core/history/corrected-rerun.js';
import { useApp, useAppState } from '../../../ui/app-context.js';
import { RootCause } from './violation-evidence.js';
import './violation-panel.css';

/** Shows the bugs or edited lines that were active when a server crashed, beside the correct lines. */
export function PanicPanel({ event }: { readonly event: number }) {
  const { raftarium } = useApp();
  const branch = useAppState((state) => state.branch.id);
  const moment = useMemo(() => raftarium.runSource().at(branch, event), [raftarium, branch, event]);
  if (activeBugsAt(moment).length === 0 && Object.keys(moment.world.edits).length === 0)
    return null;
  return (
    <div className="violation-panel">
      <div className="proof">
        <RootCause violationMoment={moment} />
      </div>
    </div>
  );
}
