import type { FaultWords } from '../../../i18n/en/fault-controls.js';
import type { NodeId } from '../../../core/raft/node.js';
import { linkName, type World } from '../../../core/simulation/world.js';
import { formatMsRange } from '../../../i18n/format-ms.js';

export function describeLinkState(
  isCutForward: boolean,
  isCutBackward: boolean,
  a: NodeId,
  b: NodeId,
  { link: { states } }: FaultWords,
): string {
  if (isCutForward && isCutBackward) return states.cut;
  if (isCutForward) return states.oneWay(a, b);
  return isCutBackward ? states.oneWay(b, a) : states.open;
}

/** The link's own latency and loss in each direction; empty if it uses the network's. */
export function describeLinkQuality(world: World, a: NodeId, b: NodeId, words: FaultWords): string {
  const forward = describeDirection(world, a, b, words);
  const backward = describeDirection(world, b, a, words);
  if (forward === backward) return forward;
  return [forward && `→ ${b}: ${forward}`, backward && `→ ${a}: ${backward}`]
    .filter(Boolean)
    .join(' · ');
}

function describeDirection(
  { oddities, settings }: World,
  from: NodeId,
  to: NodeId,
  { link }: FaultWords,
): string {
  const override = oddities.links[linkName(from, to)];
  if (override === undefined) return '';
  const [min, max] = override.latency ?? settings.latency;
  return link.quality(
    `${formatMsRange([min, max])} ms`,
    Math.round(100 * (override.loss ?? settings.loss)),
  );
}
