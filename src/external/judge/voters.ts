import type { NodeId } from '../../core/raft/node.js';
import type { Rules } from '../../core/raft/rules.js';
import type { Voters } from '../traces/trace.js';
import type { Case } from './case.js';

/**
 * The voters that a server may have counted in a step: those after it, and those before if they changed. None if the
 * file names voters, but not this server's.
 */
export function votersIn({ before, is, now, tells }: Case): readonly Voters[] {
  if (is.voters === undefined) return tells.has('voters') ? [] : [[[now.id, ...now.peers]]];
  const { voters: earlier = is.voters } = before.state;
  return earlier === is.voters ? [is.voters] : [is.voters, earlier];
}

/** The first group without a majority among the nodes that agree; null if all have one. */
export function shortOf(
  groups: Voters,
  agreed: readonly NodeId[],
  rules: Rules,
): { readonly of: readonly NodeId[]; readonly needed: number } | null {
  for (const group of groups) {
    const of = agreed.filter((one) => group.includes(one));
    const needed = rules.majority(group.length);
    if (of.length < needed) return { of, needed };
  }
  return null;
}
