import type { NodeId } from '../../core/raft/node.js';
import type { World } from '../../core/simulation/world.js';
import type { Highlight, AnnotatedEvent } from './annotation-types.js';

/** Builds a highlight that only puts yellow spots on some servers or, given an index, on that slot in their logs. */
export function highlightOfServers(
  world: World,
  servers: readonly NodeId[],
  index?: number,
): Highlight {
  const highlightedServers = index === undefined ? servers : [];
  const latest: AnnotatedEvent = {
    fact: { kind: 'servers-named' },
    before: world,
    after: world,
    exchange: null,
    highlightedServers,
    annotations:
      index === undefined ? [] : servers.map((node) => ({ kind: 'spot', node, column: index })),
    isBug: false,
    durationMs: 0,
  };
  return {
    latest,
    events: [latest],
    highlightedServers,
    struckOutEntries: [],
  };
}
