import { Suspense } from 'react';
import { useAppState } from '../ui/app-context.js';
import { Stage } from '../diagrams/stage/stage.js';
import { SpaceTimeDiagram } from '../diagrams/space-time/lazy.js';
import { StateMachineView } from '../features/state-machine/lazy.js';

/** The run as a cluster, as a space-time diagram, or as logs beside their values. */
export function MainView() {
  const view = useAppState((state) => state.view);
  if (view === 'cluster') return <Stage />;
  return (
    <Suspense fallback={<div className="stage" />}>
      {view === 'fold' ? <StateMachineView /> : <SpaceTimeDiagram />}
    </Suspense>
  );
}
