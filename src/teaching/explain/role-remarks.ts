import { configurationOf, isPreCandidate } from '../../core/raft/node.js';
import type { RaftServer } from '../../core/server/raft-server.js';
import { membershipRoleOf } from './members/displayed-configuration.js';

export type RoleRemark =
  | 'down'
  | 'unreachable'
  | 'paused'
  | 'preCandidate'
  | 'learner'
  | 'outsider';

/** Lists what the three roles of Figure 4 do not say about a server. */
export function roleRemarksOf({ id, status, node }: RaftServer): readonly RoleRemark[] {
  if (status === 'down' || status === 'unreachable') return [status];
  const remarks: RoleRemark[] = status === 'paused' ? [status] : [];
  if (isPreCandidate(node)) remarks.push('preCandidate');
  const membership = membershipRoleOf(configurationOf(node), id);
  if (membership !== 'voter') remarks.push(membership);
  return remarks;
}
