import { Suspense } from 'react';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { useAppState } from '../../ui/app-context.js';
import { ClusterDiagram } from './cluster-diagram.js';
import { useDiagramLayers } from '../diagram-layers.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';

export function Stage() {
  const { CapabilityStage } = useDiagramLayers();
  // A recorded run can have snapshots or changing members without naming capabilities.
  const hasCapabilities = useAppState(
    ({ moment: { world }, tool }) =>
      tool?.name === 'members' ||
      world.capabilities.length > 0 ||
      world.servers.some(({ node }) => node.log.start > 0 || !hasFixedMembers(node)),
  );
  const picksServers = useAppState((state) => currentLessonStep(state)?.bet === true);
  if (!hasCapabilities && !picksServers) return <ClusterDiagram />;
  return (
    <Suspense fallback={<ClusterDiagram />}>
      <CapabilityStage />
    </Suspense>
  );
}
