import type { NodeId } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { VoterSets } from '../traces/trace.js';
import type { StepComparison } from './step-comparison.js';

/**
 * Returns the voter sets that a server may have used in a step: the current sets, and the previous sets if they
 * changed. The result is empty if the trace records voters, but not for this server.
 */
export function possibleVoterSets(comparison: StepComparison): readonly VoterSets[] {
  const { before, recordedState, actual, recordedFields } = comparison;
  const { voters } = recordedState;
  if (voters === undefined)
    return recordedFields.has('voters') ? [] : [[[actual.id, ...actual.peers]]];
  const { voters: earlier = voters } = before.state;
  return earlier === voters ? [voters] : [voters, earlier];
}

/**
 * Finds the first voter set in which `agreed` is not a majority. Returns its agreeing members and the number needed, or
 * null.
 */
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
