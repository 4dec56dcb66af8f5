import type { NodeId } from '../../../../core/raft/node.js';
import type { World } from '../../../../core/simulation/world.js';

/** Returns each leader's read index, for the read that it has just confirmed or else for its oldest waiting read. */
export function shownReadIndexes({ servers, event }: World): Readonly<Record<NodeId, number>> {
  const confirmed = event.facts.filter((fact) => fact.kind === 'read-confirmed');
  return Object.fromEntries(
    servers.flatMap(({ id, node, status }) => {
      const read = confirmed.find((fact) => fact.node === id) ?? node.leadership?.beyond?.reads[0];
      return status === 'up' && read?.readIndex != null ? [[id, read.readIndex]] : [];
    }),
  );
}
