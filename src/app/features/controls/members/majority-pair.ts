import { hasQuorum } from '../../../../core/raft/quorum.js';
import { withNodeToggled } from '../../../../teaching/explain/members/membership-plan.js';
import type { NodeIds } from '../../../../teaching/explain/members/node-sets.js';

/** Two majorities that a learner picks one after the other, to find that they overlap. */
export interface MajorityPair {
  readonly kind: 'majorities';
  readonly voters: NodeIds;
  readonly first: NodeIds;
  readonly second: NodeIds;
  readonly isRunning?: never;
}

export const createMajorityPair = (voters: NodeIds): MajorityPair => ({
  kind: 'majorities',
  voters,
  first: [],
  second: [],
});

/** Returns the group that a press changes. The second group begins once the first is a majority. */
export const openGroupOf = ({ voters, first }: MajorityPair): 'first' | 'second' =>
  hasQuorum([voters], first) ? 'second' : 'first';

export function withServerPicked(pair: MajorityPair, id: string): MajorityPair {
  const group = openGroupOf(pair);
  return pair.voters.includes(id) ? { ...pair, [group]: withNodeToggled(pair[group], id) } : pair;
}

export const sharedServersOf = ({ first, second }: MajorityPair): NodeIds =>
  first.filter((id) => second.includes(id));
