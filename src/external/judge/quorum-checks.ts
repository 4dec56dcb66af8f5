import type { NodeId } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { VoterSets } from '../traces/trace.js';
import type { StepComparison } from './step-comparison.js';

/**
 * The voters that a server may have counted in a step: those after it, and those before if they changed. None if the
 * file names voters, but not this server's.
 */
export function possibleVoterSets(comparison: StepComparison): readonly VoterSets[] {
  const { before, recordedState, actual, recordedFields } = comparison;
  const { voters } = recordedState;
  if (voters === undefined)
    return recordedFields.has('voters') ? [] : [[[actual.id, ...actual.peers]]];
  const { voters: earlier = voters } = before.state;
  return earlier === voters ? [voters] : [voters, earlier];
}

/** The first group without a majority among the nodes that agree; null if all have one. */
export function findQuorumShortfall(
  groups: VoterSets,
  agreed: readonly NodeId[],
  rules: Rules,
): { readonly of: readonly NodeId[]; readonly needed: number } | null {
  for (const group of groups) {
    const of = agreed.filter((id) => group.includes(id));
    const needed = rules.majority(group.length);
    if (of.length < needed) return { of, needed };
  }
  return null;
}
