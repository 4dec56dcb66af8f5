import { Suspense } from 'react';
import { hasFixedMembers } from '../../../core/raft/node.js';
import { useSlice } from '../../ui/app-context.js';
import { fetched } from '../../ui/lazy-component.js';
import { Cluster } from './cluster.js';
import { layOut } from './lay-out.js';

const Plain = () => <Cluster arrange={layOut} />;

/** Fetched for the first cluster that goes beyond Figure 2. */
const Beyond = fetched(
  async () => (await import('../../features/capabilities/stage/stage.js')).StageBeyond,
  Plain,
);

export function Stage() {
  // A recorded run can have snapshots or changing members without naming capabilities.
  const isBeyond = useSlice(
    ({ moment: { world } }) =>
      world.capabilities.length > 0 ||
      world.servers.some(({ node }) => node.log.start > 0 || !hasFixedMembers(node)),
  );
  if (!isBeyond) return <Plain />;
  return (
    <Suspense fallback={<div className="stage" />}>
      <Beyond />
    </Suspense>
  );
}
