import { Suspense } from 'react';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { useSlice } from '../../ui/app-context.js';
import { Cluster } from './cluster.js';
import { layOut } from './lay-out.js';
import { StageBeyond } from '../../features/capabilities/lazy.js';

export function Stage() {
  // A recorded run can have snapshots or changing members without naming capabilities.
  const isBeyond = useSlice(
    ({ moment: { world } }) =>
      world.capabilities.length > 0 ||
      world.servers.some(({ node }) => node.log.start > 0 || !hasFixedMembers(node)),
  );
  if (!isBeyond) return <Cluster arrange={layOut} />;
  return (
    <Suspense fallback={<div className="stage" />}>
      <StageBeyond />
    </Suspense>
  );
}
