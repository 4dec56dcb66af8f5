import type { FaultWords } from '../../../../i18n/en/fault-controls.js';
import type { NodeId } from '../../../../core/raft/node.js';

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
