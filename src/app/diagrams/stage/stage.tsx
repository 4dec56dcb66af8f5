import { Suspense } from 'react';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { findMajorityOverlap } from '../../../teaching/annotations/majority-overlap.js';
import { useAppState } from '../../ui/app-context.js';
import { useDeepEqualSlice } from '../../ui/use-deep-equal-slice.js';
import { pictureNeedsOf } from '../subject/authored-subject.js';
import { ClusterDiagram } from './cluster-diagram.js';
import { currentLessonStep } from '../../store/modes/lesson-view.js';
import { MajorityOverlapStage } from './majority-overlap-stage.js';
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
  const overlap = useDeepEqualSlice((state) =>
    pictureNeedsOf(state).marks?.includes('majorities')
      ? findMajorityOverlap(state.moment.world)
      : null,
  );
  if (overlap !== null) return <MajorityOverlapStage {...overlap} />;
  if (!hasCapabilities && !picksServers) return <ClusterDiagram />;
  return (
    <Suspense fallback={<ClusterDiagram />}>
      <CapabilityStage />
    </Suspense>
  );
}
