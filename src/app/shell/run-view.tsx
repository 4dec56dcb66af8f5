import { Suspense } from 'react';
import { useSlice } from '../ui/app-context.js';
import { Stage } from '../diagrams/stage/stage.js';
import { SpaceTime } from '../diagrams/space-time/lazy.js';
import { Fold } from '../features/state-machine/lazy.js';

/** The run as a cluster, as a space-time diagram, or as logs beside their values. */
export function RunView() {
  const view = useSlice((state) => state.view);
  if (view === 'cluster') return <Stage />;
  return (
    <Suspense fallback={<div className="stage" />}>
      {view === 'fold' ? <Fold /> : <SpaceTime />}
    </Suspense>
  );
}
