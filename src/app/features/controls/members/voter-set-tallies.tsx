import type { VoterSets } from '../../../../core/raft/configuration.js';
import type { NodeIds } from '../../../../teaching/explain/members/node-sets.js';
import { MajorityTallies } from '../../../diagrams/log/majority-tallies.js';
import { useMembershipChangeWords } from './hooks.js';

export function voterSetName(voters: VoterSets, i: number): 'only' | 'old' | 'new' {
  if (voters.length === 1) return 'only';
  return i === 0 ? 'old' : 'new';
}

/** The majority tallies, labelled in words that fit both votes and copies of an entry. */
export function VoterSetTallies({
  voters,
  ids,
}: {
  readonly voters: VoterSets;
  readonly ids: NodeIds;
}) {
  const { count, counts } = useMembershipChangeWords();
  return (
    <MajorityTallies
      voters={voters}
      counted={ids}
      singleSetLabel={count}
      ariaLabel={counts.inWords}
    />
  );
}
