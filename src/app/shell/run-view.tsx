import { Suspense } from 'react';
import { useSlice } from '../ui/app-context.js';
import { Stage } from '../diagrams/stage/stage.js';
import { fetched } from '../ui/lazy-component.js';

/** Fetched when the user first opens them. */
const SpaceTime = fetched(
  async () => (await import('../diagrams/space-time/space-time.js')).SpaceTime,
);
const Fold = fetched(async () => (await import('../features/state-machine/fold.js')).Fold);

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
