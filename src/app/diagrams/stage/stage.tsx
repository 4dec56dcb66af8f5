import { Suspense } from 'react';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { useAppState } from '../../ui/app-context.js';
import { ClusterDiagram } from './cluster-diagram.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';
import { useStageLayers } from './stage-layers.js';

export function Stage() {
  const { CapabilityStage } = useStageLayers();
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
